package io.jenkins.plugins.greyrelease.release;

import io.jenkins.plugins.greyrelease.deploy.Deployer;
import io.jenkins.plugins.greyrelease.plan.Plan;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.StartedCheck;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Delegates every call to other hooks. Subclasses override the calls that they need to intercept. */
public abstract class ForwardingHooks implements ReleaseHooks {
    private final ReleaseHooks hooks;

    protected ForwardingHooks(ReleaseHooks hooks) {
        this.hooks = hooks;
    }

    @Override
    public List<String> objections(Plan plan, Map<String, RunningVersion> running) {
        return hooks.objections(plan, running);
    }

    @Override
    public CompletableFuture<Verdict> check(BatchReport batch) {
        return hooks.check(batch);
    }

    @Override
    public void event(ReleaseEvent event) {
        hooks.event(event);
    }

    @Override
    public String by() {
        return hooks.by();
    }

    @Override
    public boolean hasStarted() {
        return hooks.hasStarted();
    }

    @Override
    public Optional<StartedCheck> lastStartedCheck() {
        return hooks.lastStartedCheck();
    }

    @Override
    public boolean failsOnUnstable() {
        return hooks.failsOnUnstable();
    }

    @Override
    public CheckNotes notes() {
        return hooks.notes();
    }

    @Override
    public void changed() {
        hooks.changed();
    }

    @Override
    public List<String> denials(String namespace, List<String> clusters) {
        return hooks.denials(namespace, clusters);
    }

    @Override
    public Deployer deployer() {
        return hooks.deployer();
    }
}
