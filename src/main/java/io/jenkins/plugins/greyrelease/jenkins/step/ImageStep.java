package io.jenkins.plugins.greyrelease.jenkins.step;

import org.kohsuke.stapler.DataBoundSetter;

/** Base class of the steps that build an image. */
public abstract class ImageStep extends GreyStep {

    public Object getType() {
        return given("type");
    }

    @DataBoundSetter
    public void setType(Object type) {
        set("type", type);
    }

    public Object getTag() {
        return given("tag");
    }

    @DataBoundSetter
    public void setTag(Object tag) {
        set("tag", tag);
    }

    public Object getRegistry() {
        return given("registry");
    }

    @DataBoundSetter
    public void setRegistry(Object registry) {
        set("registry", registry);
    }

    public Object getAllow() {
        return given("allow");
    }

    @DataBoundSetter
    public void setAllow(Object allow) {
        set("allow", allow);
    }

    public Object getSource() {
        return given("source");
    }

    @DataBoundSetter
    public void setSource(Object source) {
        set("source", source);
    }

    public Object getRevision() {
        return given("revision");
    }

    @DataBoundSetter
    public void setRevision(Object revision) {
        set("revision", revision);
    }

    public Object getCreated() {
        return given("created");
    }

    @DataBoundSetter
    public void setCreated(Object created) {
        set("created", created);
    }
}
