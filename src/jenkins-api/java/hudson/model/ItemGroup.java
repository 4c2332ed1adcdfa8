package hudson.model;

import hudson.model.Item;
import hudson.model.ModelObject;

import java.util.Collection;

public interface ItemGroup<T extends Item> extends ModelObject {
    String getFullName();

    String getUrl();

    Collection<T> getItems();

    default <T extends Item> Iterable<T> allItems(Class<T> type) {
        throw new UnsupportedOperationException();
    }
}
