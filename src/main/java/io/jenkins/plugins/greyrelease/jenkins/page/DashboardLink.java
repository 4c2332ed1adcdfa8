package io.jenkins.plugins.greyrelease.jenkins.page;

import hudson.Extension;
import hudson.model.ManagementLink;
import hudson.security.Permission;
import io.jenkins.plugins.greyrelease.jenkins.reader.Language;
import jenkins.model.Jenkins;

/** Links to the dashboard from Manage Jenkins. */
@Extension
public class DashboardLink extends ManagementLink {
    @Override
    public String getIconFileName() {
        return "symbol-grey-release plugin-grey-release";
    }

    @Override
    public String getDisplayName() {
        return DashboardMarkup.title();
    }

    @Override
    public String getDescription() {
        return Language.current()
                .say(
                        "dashboard.description",
                        "See releases in progress, the version in each cluster, and past releases.");
    }

    /** Leaves {@code /manage/}, because the dashboard's links are relative to a top-level page. */
    @Override
    public String getUrlName() {
        return "../grey-releases/";
    }

    @Override
    public Permission getRequiredPermission() {
        return Jenkins.READ;
    }

    @Override
    public Category getCategory() {
        return Category.STATUS;
    }
}
