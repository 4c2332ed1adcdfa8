package io.jenkins.plugins.greyrelease.jenkins.config;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import hudson.Extension;
import hudson.model.Describable;
import hudson.util.FormValidation;
import io.jenkins.plugins.greyrelease.jenkins.reader.Language;
import java.util.LinkedHashMap;
import java.util.Map;
import jenkins.model.Jenkins;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;
import org.kohsuke.stapler.StaplerRequest2;
import org.kohsuke.stapler.verb.POST;

/** A registry as typed on the system page, valid or not; texts that are not set are null. */
public final class RegistryEntry implements Describable<RegistryEntry> {
    private final String name;
    private final String url;
    private String idc;
    private String credentialsId;
    private String upstream;
    private String caCertificate;

    /**
     * A registry that anybody may read.
     *
     * @param name as steps call it
     * @param url its address
     */
    @DataBoundConstructor
    public RegistryEntry(String name, String url) {
        this.name = FormTexts.orNull(name);
        this.url = FormTexts.address(url);
    }

    /** As steps call it. */
    public @CheckForNull String getName() {
        return name;
    }

    /** Its address. */
    public @CheckForNull String getUrl() {
        return url;
    }

    /** The data centre it serves. */
    public @CheckForNull String getIdc() {
        return idc;
    }

    /** Sets the data centre it serves. */
    @DataBoundSetter
    public void setIdc(String idc) {
        this.idc = FormTexts.orNull(idc);
    }

    /** Id of user and password. */
    public @CheckForNull String getCredentialsId() {
        return credentialsId;
    }

    /** Sets the id of user and password. */
    @DataBoundSetter
    public void setCredentialsId(String credentialsId) {
        this.credentialsId = FormTexts.orNull(credentialsId);
    }

    /** Name of the registry it gets its images from. */
    public @CheckForNull String getUpstream() {
        return upstream;
    }

    /** Sets the name of the registry it gets its images from. */
    @DataBoundSetter
    public void setUpstream(String upstream) {
        this.upstream = FormTexts.orNull(upstream);
    }

    /** What the registry's certificate is checked against, in PEM form. */
    public @CheckForNull String getCaCertificate() {
        return caCertificate;
    }

    /** Sets what the registry's certificate is checked against. */
    @DataBoundSetter
    public void setCaCertificate(String caCertificate) {
        this.caCertificate = FormTexts.orNull(caCertificate);
    }

    /** As {@link io.jenkins.plugins.greyrelease.kube.fleet.FleetReader#of} takes it. */
    Map<String, Object> values() {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("name", name);
        values.put("idc", idc);
        values.put("url", url);
        values.put("credentialsId", credentialsId);
        values.put("upstream", upstream);
        values.put("caCertificate", caCertificate);
        return values;
    }

    /** Its form: what it offers and checks. */
    @Extension
    public static class DescriptorImpl extends ServerDescriptor.Named<RegistryEntry> {
        @Override
        String list() {
            return "registries";
        }

        @Override
        public String getDisplayName() {
            return Language.current().say("page.registry", "Registry");
        }

        /** Tests whether the registry answers and accepts the credentials. Waits only for a limited time. */
        @POST
        public FormValidation doTestConnection(StaplerRequest2 request) {
            Jenkins.get().checkPermission(Jenkins.ADMINISTER);
            RegistryEntry entry = new RegistryEntry(request.getParameter("name"), request.getParameter("url"));
            entry.setCaCertificate(request.getParameter("caCertificate"));
            entry.setCredentialsId(request.getParameter("credentialsId"));
            return ConfigForms.tried(entry);
        }
    }
}
