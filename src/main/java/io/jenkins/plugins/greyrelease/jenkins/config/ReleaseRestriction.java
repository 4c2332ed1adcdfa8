package io.jenkins.plugins.greyrelease.jenkins.config;

import com.cloudbees.hudson.plugins.folder.AbstractFolder;
import com.cloudbees.hudson.plugins.folder.AbstractFolderProperty;
import com.cloudbees.hudson.plugins.folder.AbstractFolderPropertyDescriptor;
import edu.umd.cs.findbugs.annotations.CheckForNull;
import hudson.Extension;
import hudson.model.Descriptor;
import hudson.util.FormValidation;
import io.jenkins.plugins.greyrelease.jenkins.reader.Language;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import jenkins.model.Jenkins;
import net.sf.json.JSONObject;
import org.jenkinsci.Symbol;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;
import org.kohsuke.stapler.QueryParameter;
import org.kohsuke.stapler.StaplerRequest2;
import org.kohsuke.stapler.verb.POST;

/**
 * What the jobs of a folder may do. Inner folders can only narrow it: all folders above a job must allow something.
 * Only administrators see the form; if anybody else saves the folder's page, the restriction stays as it is. It counts
 * only if {@link ApprovedRestrictions} contains it.
 */
public final class ReleaseRestriction extends AbstractFolderProperty<AbstractFolder<?>> {
    private final List<ReleaseRule> rules;
    private String registries;
    private String approvers;

    /**
     * Allows everything that at least one rule allows.
     *
     * @param rules none, or null: nothing is allowed
     */
    @DataBoundConstructor
    public ReleaseRestriction(@CheckForNull List<ReleaseRule> rules) {
        this.rules = rules == null ? new ArrayList<>() : new ArrayList<>(rules);
    }

    /** What it allows; none: nothing. */
    public List<ReleaseRule> getRules() {
        return FormTexts.present(rules);
    }

    /** Registries and their projects with commas between them; null: not restricted here. */
    public @CheckForNull String getRegistries() {
        return registries;
    }

    /** Sets where its jobs may push images. */
    @DataBoundSetter
    public void setRegistries(String registries) {
        this.registries = FormTexts.orNull(registries);
    }

    /** Users and groups with commas between them; null: not restricted here. */
    public @CheckForNull String getApprovers() {
        return approvers;
    }

    /** Sets whose votes count for its jobs. */
    @DataBoundSetter
    public void setApprovers(String approvers) {
        this.approvers = FormTexts.orNull(approvers);
    }

    /** The restriction in words. */
    public List<String> getWords() {
        return says().words();
    }

    Restricted says() {
        return new Restricted(
                getRules().stream().map(ReleaseRule::scope).toList(),
                new PushScope(FormTexts.words(registries)),
                FormTexts.names(approvers));
    }

    /** The one of a folder. */
    static Optional<ReleaseRestriction> of(AbstractFolder<?> folder) {
        return Optional.ofNullable(folder.getProperties().get(ReleaseRestriction.class));
    }

    /** Only an administrator changes it. */
    @Override
    public AbstractFolderProperty<?> reconfigure(StaplerRequest2 request, JSONObject form)
            throws Descriptor.FormException {
        if (!DescriptorImpl.mayConfigure()) {
            return this;
        }
        return form == null ? DescriptorImpl.saved(request, null) : super.reconfigure(request, form);
    }

    /** Its form. */
    @Extension
    @Symbol("greyReleaseRestriction")
    public static class DescriptorImpl extends AbstractFolderPropertyDescriptor {
        @Override
        public String getDisplayName() {
            return Language.current()
                    .say("page.restrict-where-jobs-may-release", "Grey Release: restrict where jobs may release to");
        }

        /** Whether the current user may change it. */
        public boolean isConfigurable() {
            return mayConfigure();
        }

        static boolean mayConfigure() {
            return Jenkins.get().hasPermission(Jenkins.ADMINISTER);
        }

        /** Null if the box is not ticked, or the user may not tick it. */
        @Override
        public @CheckForNull AbstractFolderProperty<?> newInstance(StaplerRequest2 request, JSONObject form)
                throws FormException {
            if (!mayConfigure()) {
                return null;
            }
            return saved(
                    request,
                    form.optBoolean("restricted") ? (ReleaseRestriction) super.newInstance(request, form) : null);
        }

        /** Approves what an administrator saves, also if that is no restriction. */
        private static ReleaseRestriction saved(StaplerRequest2 request, ReleaseRestriction restriction) {
            AbstractFolder<?> folder = request.findAncestorObject(AbstractFolder.class);
            if (folder != null) {
                ApprovedRestrictions.get().approve(folder.getFullName(), Optional.ofNullable(restriction));
            }
            return restriction;
        }

        /** Whether there are such registries. */
        @POST
        public FormValidation doCheckRegistries(@QueryParameter String value) {
            return ConfigForms.check(() -> ConfigForms.unknownRegistries(value));
        }
    }
}
