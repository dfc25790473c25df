package io.holdfast.core.text;

import java.util.Locale;
import java.util.ResourceBundle;

/** The texts of an enum, by the names of its constants. They are loaded once. */
record Bundles(ResourceBundle english, ResourceBundle chinese) {
    private static final ClassValue<Bundles> BY_ENUM = new ClassValue<>() {
        @Override
        protected Bundles computeValue(Class<?> type) {
            return load(type.getName(), type.getClassLoader());
        }
    };

    static Bundles of(Class<?> type) {
        return BY_ENUM.get(type);
    }

    static Bundles named(String name) {
        return load(Bundles.class.getPackageName() + "." + name, Bundles.class.getClassLoader());
    }

    private static Bundles load(String base, ClassLoader loader) {
        return new Bundles(
                ResourceBundle.getBundle(base, Locale.ENGLISH, loader),
                ResourceBundle.getBundle(base, Locale.CHINESE, loader));
    }
}
