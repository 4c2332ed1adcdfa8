package hudson.model;

import hudson.model.ItemGroup;
import hudson.model.ModelObject;

import hudson.security.AccessControlled;
import hudson.security.Permission;

public interface Item extends ModelObject, AccessControlled {
    ItemGroup<? extends Item> getParent();

    String getFullName();

    String getUrl();

    String getShortUrl();

    Permission CONFIGURE = null;
    Permission READ = null;
    Permission EXTENDED_READ = null;
    Permission BUILD = null;
    Permission CANCEL = null;
}
