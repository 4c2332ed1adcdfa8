package io.jenkins.plugins.greyrelease.jenkins.page;

import hudson.Extension;
import hudson.XmlFile;
import hudson.init.InitMilestone;
import hudson.model.Saveable;
import hudson.model.listeners.ItemListener;
import hudson.model.listeners.SaveableListener;
import io.jenkins.plugins.greyrelease.jenkins.config.GreyReleaseConfiguration;
import io.jenkins.plugins.greyrelease.jenkins.release.ReleaseManager;
import jenkins.model.Jenkins;

/** Queries the clusters ahead of the first visit to the dashboard, so that the page has data to show at once. */
public final class FleetPreload {
    private FleetPreload() {}

    private static void start() {
        ReleaseManager.get().scheduler().execute(() -> FleetPage.get().read());
    }

    /** Queries the clusters when Jenkins starts. */
    @Extension
    public static class OnStart extends ItemListener {
        @Override
        public void onLoaded() {
            start();
        }
    }

    /** Queries the clusters when the configuration has changed. */
    @Extension
    public static class OnSave extends SaveableListener {
        @Override
        public void onChange(Saveable saved, XmlFile file) {
            // During startup, Configuration as Code may save the clusters before their credentials.
            if (saved instanceof GreyReleaseConfiguration && Jenkins.get().getInitLevel() == InitMilestone.COMPLETED) {
                start();
            }
        }
    }
}
