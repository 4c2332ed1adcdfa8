package io.jenkins.plugins.greyrelease.jenkins.step;

import org.kohsuke.stapler.DataBoundSetter;

/**
 * Base class of the steps that release a new version. It declares the arguments that these steps share, but that the
 * {@code rollback} step does not have.
 */
public abstract class NewVersionStep extends ReleaseStep {

    public Object getImage() {
        return given("image");
    }

    @DataBoundSetter
    public void setImage(Object image) {
        set("image", image);
    }

    public Object getManifest() {
        return given("manifest");
    }

    @DataBoundSetter
    public void setManifest(Object manifest) {
        set("manifest", manifest);
    }

    public Object getConfig() {
        return given("config");
    }

    @DataBoundSetter
    public void setConfig(Object config) {
        set("config", config);
    }

    public Object getPatch() {
        return given("patch");
    }

    @DataBoundSetter
    public void setPatch(Object patch) {
        set("patch", patch);
    }

    public Object getContainer() {
        return given("container");
    }

    @DataBoundSetter
    public void setContainer(Object container) {
        set("container", container);
    }

    public Object getTraffic() {
        return given("traffic");
    }

    @DataBoundSetter
    public void setTraffic(Object traffic) {
        set("traffic", traffic);
    }

    public Object getMaxSurge() {
        return given("maxSurge");
    }

    @DataBoundSetter
    public void setMaxSurge(Object maxSurge) {
        set("maxSurge", maxSurge);
    }

    public Object getMinReadySeconds() {
        return given("minReadySeconds");
    }

    @DataBoundSetter
    public void setMinReadySeconds(Object minReadySeconds) {
        set("minReadySeconds", minReadySeconds);
    }

    public Object getProgressDeadline() {
        return given("progressDeadline");
    }

    @DataBoundSetter
    public void setProgressDeadline(Object progressDeadline) {
        set("progressDeadline", progressDeadline);
    }

    public Object getOnFailure() {
        return given("onFailure");
    }

    @DataBoundSetter
    public void setOnFailure(Object onFailure) {
        set("onFailure", onFailure);
    }

    public Object getNoCheck() {
        return given("noCheck");
    }

    @DataBoundSetter
    public void setNoCheck(Object noCheck) {
        set("noCheck", noCheck);
    }

    public Object getFailOnUnstable() {
        return given("failOnUnstable");
    }

    @DataBoundSetter
    public void setFailOnUnstable(Object failOnUnstable) {
        set("failOnUnstable", failOnUnstable);
    }

    public Object getOnAbort() {
        return given("onAbort");
    }

    @DataBoundSetter
    public void setOnAbort(Object onAbort) {
        set("onAbort", onAbort);
    }

    public Object getMaxFailedClusters() {
        return given("maxFailedClusters");
    }

    @DataBoundSetter
    public void setMaxFailedClusters(Object maxFailedClusters) {
        set("maxFailedClusters", maxFailedClusters);
    }

    public Object getGitops() {
        return given("gitops");
    }

    @DataBoundSetter
    public void setGitops(Object gitops) {
        set("gitops", gitops);
    }
}
