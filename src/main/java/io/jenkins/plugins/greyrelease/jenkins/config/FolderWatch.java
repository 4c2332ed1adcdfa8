package io.jenkins.plugins.greyrelease.jenkins.config;

import hudson.Extension;
import hudson.init.InitMilestone;
import hudson.init.Initializer;
import hudson.model.Item;
import hudson.model.listeners.ItemListener;
import jenkins.model.Jenkins;

/** Updates approved restrictions when folders are renamed, moved or deleted. */
@Extension
public class FolderWatch extends ItemListener {

    @Override
    public void onLoaded() {
        ApprovedRestrictions.get().initialize();
    }

    /**
     * Jenkins does not call {@link #onLoaded} for a plugin that is installed without a restart. Without this
     * initializer, the first restriction that a user writes would be treated as predating the installation and need no
     * approval.
     */
    @Initializer(after = InitMilestone.JOB_CONFIG_ADAPTED)
    public static void installedWithoutRestart() {
        if (Jenkins.get().getInitLevel() == InitMilestone.COMPLETED) {
            ApprovedRestrictions.get().initialize();
        }
    }

    /** Called for the moved item first, and then for everything in it. */
    @Override
    public void onLocationChanged(Item item, String oldFullName, String newFullName) {
        ApprovedRestrictions.get().moved(oldFullName, newFullName, Jenkins.get().hasPermission(Jenkins.ADMINISTER));
    }

    @Override
    public void onDeleted(Item item) {
        ApprovedRestrictions.get().deleted(item.getFullName());
    }
}
