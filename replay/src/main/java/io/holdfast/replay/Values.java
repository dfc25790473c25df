package io.holdfast.replay;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.holdfast.core.health.VmStatus;
import io.holdfast.core.passthrough.HostDevice;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.PVector;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;
import org.pcollections.TreePVector;

/**
 * The core's values as compact JSON, and back. A record is the list of its fields, so only a program with the same
 * {@link #shape} can read it. A reader makes only those types that the core's own declarations name.
 */
final class Values {
    private static final ClassValue<Layout> LAYOUTS = new ClassValue<>() {
        @Override
        protected Layout computeValue(Class<?> type) {
            return Layout.of(type);
        }
    };

    private record Field(Method accessor, Type type, boolean secret) {}

    private record Layout(List<Field> fields, Constructor<?> constructor) {
        static Layout of(Class<?> type) {
            List<RecordComponent> components = List.of(type.getRecordComponents());
            try {
                return new Layout(
                        components.stream()
                                .map(each -> new Field(each.getAccessor(), each.getGenericType(), Secrets.hides(each)))
                                .toList(),
                        type.getConstructor(components.stream()
                                .map(RecordComponent::getType)
                                .toArray(Class[]::new)));
            } catch (NoSuchMethodException hidden) {
                throw new IllegalStateException(type + " is not public", hidden);
            }
        }
    }

    private final Secrets secrets = new Secrets();

    /** Each report repeats the VMs and devices of its host. A repeated list is written as its number. */
    private final IdentityHashMap<Object, Integer> writtenLists = new IdentityHashMap<>();

    private final List<List<Object>> readLists = new ArrayList<>();

    void write(JsonGenerator out, Record value) throws IOException {
        write(out, value, value.getClass(), false);
    }

    private void write(JsonGenerator out, @Nullable Object value, Type type, boolean secret) throws IOException {
        switch (value) {
            case null -> out.writeNull();
            case String text -> out.writeString(secret ? secrets.standIn(text) : Secrets.plain(text));
            case Boolean flag -> out.writeBoolean(flag);
            case Double real -> out.writeString(real.toString());
            case Number whole -> out.writeNumber(whole.longValue());
            case Enum<?> constant -> out.writeString(constant.name());
            case Map<?, ?> map -> {
                out.writeStartArray();
                for (Map.Entry<?, ?> entry : map.entrySet()) {
                    write(out, entry.getKey(), argument(type, 0), false);
                    write(out, entry.getValue(), argument(type, 1), secret);
                }
                out.writeEndArray();
            }
            case List<?> all
            when isRepeated(all) && writtenLists.putIfAbsent(all, writtenLists.size()) instanceof Integer known ->
                out.writeNumber(known);
            case Collection<?> all -> {
                out.writeStartArray();
                Type element = argument(type, 0);
                for (Object each : all) {
                    write(out, each, element, secret);
                }
                out.writeEndArray();
            }
            default -> writeRecord(out, value, raw(type).isInterface());
        }
    }

    private static boolean isRepeated(List<?> all) {
        return !all.isEmpty() && (all.getFirst() instanceof HostDevice || all.getFirst() instanceof VmStatus);
    }

    private void writeRecord(JsonGenerator out, Object value, boolean named) throws IOException {
        out.writeStartArray();
        if (named) {
            out.writeString(value.getClass().getSimpleName());
        }
        for (Field field : LAYOUTS.get(value.getClass()).fields()) {
            try {
                write(out, field.accessor().invoke(value), field.type(), field.secret());
            } catch (ReflectiveOperationException hidden) {
                throw new IllegalStateException(field.accessor() + " can't be read", hidden);
            }
        }
        out.writeEndArray();
    }

    /** Reads the value that begins with the parser's present token. */
    <T> T read(JsonParser in, Class<T> type) throws IOException {
        return type.cast(readRecord(in, type));
    }

    private @Nullable Object value(JsonParser in, Type type) throws IOException {
        Class<?> raw = raw(type);
        if (in.currentToken() == JsonToken.VALUE_NULL) {
            return null;
        } else if (raw == String.class) {
            return in.getText();
        } else if (raw == long.class || raw == Long.class) {
            return in.getLongValue();
        } else if (raw == int.class || raw == Integer.class) {
            return in.getIntValue();
        } else if (raw == double.class || raw == Double.class) {
            return Double.valueOf(in.getText());
        } else if (raw == boolean.class || raw == Boolean.class) {
            return in.getBooleanValue();
        } else if (raw.isEnum()) {
            return constant(raw, in.getText());
        } else if (Map.class.isAssignableFrom(raw)) {
            return map(in, type);
        }
        return Collection.class.isAssignableFrom(raw) ? collection(in, type) : readRecord(in, raw);
    }

    private static Object constant(Class<?> type, String name) throws IOException {
        for (Object constant : type.getEnumConstants()) {
            if (((Enum<?>) constant).name().equals(name)) {
                return constant;
            }
        }
        throw new IOException("there is no " + type.getSimpleName() + " " + name);
    }

    @SuppressWarnings("unchecked") // The core sorts only what has a natural order.
    private static final Comparator<Object> NATURAL = (one, other) -> ((Comparable<Object>) one).compareTo(other);

    private Object map(JsonParser in, Type type) throws IOException {
        Map<Object, Object> map = new LinkedHashMap<>();
        while (more(in)) {
            Object key = requireNonNull(value(in, argument(type, 0)));
            in.nextToken();
            map.put(key, requireNonNull(value(in, argument(type, 1))));
        }
        return SortedMap.class.isAssignableFrom(raw(type)) ? TreePMap.from(NATURAL, map) : map;
    }

    private Object collection(JsonParser in, Type type) throws IOException {
        if (in.currentToken() == JsonToken.VALUE_NUMBER_INT) {
            int known = in.getIntValue();
            if (known < 0
                    || known >= readLists.size()
                    || readLists.get(known).getFirst().getClass() != argument(type, 0)) {
                throw new IOException("there is no list " + known);
            }
            return readLists.get(known);
        }
        List<Object> all = new ArrayList<>();
        while (more(in)) {
            all.add(requireNonNull(value(in, argument(type, 0))));
        }
        if (isRepeated(all)) {
            readLists.add(List.copyOf(all));
        }
        Class<?> raw = raw(type);
        if (SortedSet.class.isAssignableFrom(raw)) {
            return TreePSet.from(NATURAL, all);
        }
        return raw == PVector.class ? TreePVector.from(all) : raw == Set.class ? new LinkedHashSet<>(all) : all;
    }

    private static boolean more(JsonParser in) throws IOException {
        JsonToken next = in.nextToken();
        if (next == null) {
            throw new IOException("it ends within a list");
        }
        return next != JsonToken.END_ARRAY;
    }

    private Object readRecord(JsonParser in, Class<?> declared) throws IOException {
        Class<?> type = declared;
        if (declared.isInterface()) {
            String name = in.nextTextValue();
            type = kinds(declared)
                    .filter(kind -> kind.getSimpleName().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new IOException("there is no " + declared.getSimpleName() + " " + name));
        }
        Layout layout = LAYOUTS.get(type);
        @Nullable Object[] fields = new Object[layout.fields().size()];
        for (int at = 0; at < fields.length; at++) {
            in.nextToken();
            fields[at] = value(in, layout.fields().get(at).type());
        }
        try {
            if (more(in)) {
                throw new IOException("a " + type.getSimpleName() + " has too many fields");
            }
            return layout.constructor().newInstance(fields);
        } catch (ReflectiveOperationException refused) {
            throw new IOException("a " + type.getSimpleName() + " is not valid", refused);
        }
    }

    private static Stream<Class<?>> kinds(Class<?> type) {
        return type.isSealed() && !type.isEnum()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(Values::kinds)
                : Stream.of(type);
    }

    private static Class<?> raw(Type type) {
        return (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
    }

    private static Type argument(Type type, int index) {
        return ((ParameterizedType) type).getActualTypeArguments()[index];
    }

    /** The fields of each record that these can hold, by the record's name. */
    static SortedMap<String, List<RecordComponent>> shape(Class<?>... roots) {
        SortedMap<String, List<RecordComponent>> shape = new TreeMap<>();
        Stream.of(roots).forEach(root -> describe(root, shape));
        return shape;
    }

    private static void describe(Type type, Map<String, List<RecordComponent>> shape) {
        if (type instanceof ParameterizedType generic) {
            Stream.of(generic.getActualTypeArguments()).forEach(each -> describe(each, shape));
        }
        kinds(raw(type)).filter(Class::isRecord).forEach(record -> {
            List<RecordComponent> fields = List.of(record.getRecordComponents());
            if (shape.putIfAbsent(record.getName(), fields) == null) {
                fields.forEach(field -> describe(field.getGenericType(), shape));
            }
        });
    }
}
