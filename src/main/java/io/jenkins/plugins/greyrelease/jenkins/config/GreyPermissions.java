package io.jenkins.plugins.greyrelease.jenkins.config;

import hudson.model.Item;
import hudson.security.Permission;
import hudson.security.PermissionGroup;
import hudson.security.PermissionScope;
import jenkins.model.Jenkins;
import org.jvnet.localizer.Localizable;
import org.jvnet.localizer.ResourceBundleHolder;

/**
 * The plugin's permissions, which control access to a job's releases. Each permission is implied by a Jenkins
 * permission that already allows the equivalent action. The plugin therefore works without granting anything extra, and
 * installing it does not give any user new privileges.
 */
public final class GreyPermissions {
    /** The heading on the page where permissions are granted. */
    public static final PermissionGroup GROUP = new PermissionGroup(GreyPermissions.class, text("Title"));

    /** Allows viewing the state of a release: pods, batches and approvals. Implied by Job/Read. */
    public static final Permission VIEW = permission("View", Item.READ);

    /**
     * Allows viewing a release's pending approvals, and voting on approvals that list no approvers. Implied by
     * Job/Build, which also allows answering an input step.
     */
    public static final Permission APPROVE = permission("Approve", Item.BUILD);

    /**
     * Allows controlling a release: pausing it, resuming it, continuing with the next batch, promoting it, rolling it
     * back and aborting it. Implied by Job/Configure, because a user who can edit the pipeline could achieve the same
     * effects anyway.
     */
    public static final Permission CONTROL = permission("Control", Item.CONFIGURE);

    /**
     * Allows starting a run that executes commands in pods with {@code podExec}. Implied only by Overall/Administer.
     */
    public static final Permission EXEC = permission("Exec", Jenkins.ADMINISTER);

    /** Allows starting a run that overrides freezes with {@code freezeOverride}. Implied only by Overall/Administer. */
    public static final Permission OVERRIDE_FREEZE = permission("OverrideFreeze", Jenkins.ADMINISTER);

    private GreyPermissions() {}

    private static Permission permission(String name, Permission impliedBy) {
        return new Permission(GROUP, name, text(name), impliedBy, PermissionScope.ITEM);
    }

    private static Localizable text(String key) {
        return new Localizable(ResourceBundleHolder.get(GreyPermissions.class), key);
    }

    /** Registers the permissions. Jenkins lists only the permissions of loaded classes. */
    static void register() {
        // Nothing to do: loading this class has already registered the permissions.
    }
}
