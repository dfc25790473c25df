package io.holdfast.simulator;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;

/** Falsified copies of the core's values. The core offers no way to make them. */
final class Copies {
    private Copies() {}

    @SuppressWarnings("unchecked")
    static <T> T with(T whole, String name, Object value) {
        try {
            Field replaced = whole.getClass().getDeclaredField(name);
            Field[] fields = Arrays.stream(whole.getClass().getDeclaredFields())
                    .filter(field -> !Modifier.isStatic(field.getModifiers()))
                    .toArray(Field[]::new);
            Object[] values = new Object[fields.length];
            for (int at = 0; at < fields.length; at++) {
                fields[at].setAccessible(true);
                values[at] = fields[at].equals(replaced) ? value : fields[at].get(whole);
            }
            Constructor<?> constructor = whole.getClass()
                    .getDeclaredConstructor(
                            Arrays.stream(fields).map(Field::getType).toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return (T) constructor.newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    whole.getClass() + " lacks the field " + name + ", or a constructor of its fields in order", e);
        }
    }
}
