package io.jenkins.plugins.greyrelease.jenkins.config;

import hudson.ExtensionList;
import io.jenkins.plugins.greyrelease.extension.Extensions;
import io.jenkins.plugins.greyrelease.extension.NamedExtension;
import java.util.List;

/** Looks up the extensions of this and other plugins in Jenkins, including plugins installed since startup. */
public final class InstalledExtensions implements Extensions {
    @Override
    public <T extends NamedExtension> List<T> all(Class<T> point) {
        return List.copyOf(ExtensionList.lookup(point));
    }
}
