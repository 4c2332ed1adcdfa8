package io.jenkins.plugins.greyrelease.jenkins.step;

import org.kohsuke.stapler.DataBoundSetter;

/** Base class of the steps that compare two versions. It declares their shared arguments. */
public abstract class VersionGateStep extends GreyStep {

    public Object getMeasure() {
        return given("measure");
    }

    @DataBoundSetter
    public void setMeasure(Object measure) {
        set("measure", measure);
    }

    public Object getEvery() {
        return given("every");
    }

    @DataBoundSetter
    public void setEvery(Object every) {
        set("every", every);
    }

    public Object getTolerance() {
        return given("tolerance");
    }

    @DataBoundSetter
    public void setTolerance(Object tolerance) {
        set("tolerance", tolerance);
    }

    public Object getFalseAlarms() {
        return given("falseAlarms");
    }

    @DataBoundSetter
    public void setFalseAlarms(Object falseAlarms) {
        set("falseAlarms", falseAlarms);
    }

    public Object getOnWorse() {
        return given("onWorse");
    }

    @DataBoundSetter
    public void setOnWorse(Object onWorse) {
        set("onWorse", onWorse);
    }

    public Object getOnUnavailable() {
        return given("onUnavailable");
    }

    @DataBoundSetter
    public void setOnUnavailable(Object onUnavailable) {
        set("onUnavailable", onUnavailable);
    }

    public Object getDryRun() {
        return given("dryRun");
    }

    @DataBoundSetter
    public void setDryRun(Object dryRun) {
        set("dryRun", dryRun);
    }
}
