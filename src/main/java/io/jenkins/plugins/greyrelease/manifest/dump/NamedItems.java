package io.jenkins.plugins.greyrelease.manifest.dump;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Changes the lists of a pod whose items have names. */
final class NamedItems {
    private NamedItems() {}

    /** Adds or replaces an item. An existing item keeps its position, because a new order would restart the pods. */
    static <T> List<T> with(List<T> items, Function<T, String> name, T item) {
        List<T> result = new ArrayList<>(items);
        int index = items.stream().map(name).toList().indexOf(name.apply(item));
        if (index < 0) {
            result.add(item);
        } else {
            result.set(index, item);
        }
        return result;
    }

    static <T> List<T> without(List<T> items, Function<T, String> name, String removed) {
        List<T> result = new ArrayList<>(items);
        result.removeIf(each -> name.apply(each).equals(removed));
        return result;
    }
}
