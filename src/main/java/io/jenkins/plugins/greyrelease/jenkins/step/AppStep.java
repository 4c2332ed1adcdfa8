package io.jenkins.plugins.greyrelease.jenkins.step;

import org.kohsuke.stapler.DataBoundSetter;

/** Base class of the steps that can name an app. */
public abstract class AppStep extends NamespaceStep {

    public Object getApp() {
        return given("app");
    }

    @DataBoundSetter
    public void setApp(Object app) {
        set("app", app);
    }
}
