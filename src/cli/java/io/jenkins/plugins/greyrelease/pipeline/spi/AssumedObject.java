package io.jenkins.plugins.greyrelease.pipeline.spi;

import java.util.LinkedHashMap;

/**
 * An object of a class that only a Jenkins has, or a shared library that is not at hand: stands for every such class.
 */
public final class AssumedObject extends AssumedValue {

    /** For scripts, whatever they construct it with. */
    public AssumedObject(Object... arguments) {
        super("object", new LinkedHashMap<>());
    }

    /** For Groovy, which asks for static methods that are not there by this name. */
    public static Object $static_methodMissing(String method, Object arguments) {
        return of(method + "()");
    }

    /** As above, for constants. */
    public static Object $static_propertyMissing(String property) {
        return new StaticMember(property);
    }

    /** For a call of a static method that is missing, Groovy first looks for a property of that name and calls it. */
    public static final class StaticMember extends AssumedValue {
        private StaticMember(String name) {
            super(name);
        }

        /** The result of the static method, whatever its arguments are. */
        public Object call(Object... arguments) {
            return of(this + "()");
        }
    }
}
