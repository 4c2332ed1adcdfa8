package io.jenkins.plugins.greyrelease.jenkins.step;

import org.kohsuke.stapler.DataBoundSetter;

/** Base class of the steps that have an {@code app} parameter. */
public abstract class AppStep extends NamespaceStep {

    public Object getApp() {
        return given("app");
    }

    @DataBoundSetter
    public void setApp(Object app) {
        set("app", app);
    }
}
