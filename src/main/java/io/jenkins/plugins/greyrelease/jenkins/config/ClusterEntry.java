package io.jenkins.plugins.greyrelease.jenkins.config;

import com.cloudbees.plugins.credentials.common.StandardCertificateCredentials;
import com.cloudbees.plugins.credentials.common.StandardCredentials;
import edu.umd.cs.findbugs.annotations.CheckForNull;
import hudson.Extension;
import hudson.model.Describable;
import hudson.model.Descriptor;
import hudson.util.FormValidation;
import hudson.util.ListBoxModel;
import io.jenkins.plugins.greyrelease.jenkins.reader.Language;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import jenkins.model.Jenkins;
import org.jenkinsci.plugins.plaincredentials.FileCredentials;
import org.jenkinsci.plugins.plaincredentials.StringCredentials;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;
import org.kohsuke.stapler.QueryParameter;
import org.kohsuke.stapler.StaplerRequest2;
import org.kohsuke.stapler.verb.POST;

/**
 * A cluster as entered on the system page. The values may be invalid. This class is not a record, because Jenkins
 * cannot deserialize records. Unset strings are null, even if the entry was saved by an older plugin version.
 */
public final class ClusterEntry implements Describable<ClusterEntry> {
    private static final String LIST = "clusters";

    private final String name;
    private String idc;
    private String labels;
    private List<String> namespaces;
    private List<String> manifestKinds;
    private String context;
    private String server;
    private String caCertificate;
    private String credentialsId;
    private boolean inCluster;
    private String execCommand;
    private List<String> execArgs;
    private List<String> execEnv;
    private List<String> execSecretEnv;
    private String execApiVersion;
    private EnvironmentsEntry testEnvironments;

    /** @param name the name by which releases refer to the cluster */
    @DataBoundConstructor
    public ClusterEntry(String name) {
        this.name = FormTexts.orNull(name);
    }

    public @CheckForNull String getName() {
        return name;
    }

    /** The data centre. */
    public @CheckForNull String getIdc() {
        return idc;
    }

    @DataBoundSetter
    public void setIdc(String idc) {
        this.idc = FormTexts.orNull(idc);
    }

    /** The labels for selecting the cluster: {@code key=value, key=value}. */
    public @CheckForNull String getLabels() {
        return labels;
    }

    @DataBoundSetter
    public void setLabels(String labels) {
        this.labels = FormTexts.orNull(labels);
    }

    /** The namespaces in which releases are allowed; if empty, all namespaces. */
    public List<String> getNamespaces() {
        return FormTexts.withoutNulls(namespaces);
    }

    /** Sets the allowed namespaces. Each string may list several, separated by commas. */
    @DataBoundSetter
    public void setNamespaces(List<String> namespaces) {
        List<String> words = FormTexts.split(namespaces);
        this.namespaces = words.isEmpty() ? null : new ArrayList<>(words);
    }

    /** The namespaces as one string, for the form. */
    public String getNamespacesText() {
        return String.join(", ", getNamespaces());
    }

    /** The resources that a release is allowed to apply in addition to the default ones. */
    public List<String> getManifestKinds() {
        return FormTexts.withoutNulls(manifestKinds);
    }

    /** Sets the additional resources. Each string may list several, separated by commas. */
    @DataBoundSetter
    public void setManifestKinds(List<String> manifestKinds) {
        List<String> words = FormTexts.split(manifestKinds);
        this.manifestKinds = words.isEmpty() ? null : new ArrayList<>(words);
    }

    /** The additional resources as one string, for the form. */
    public String getManifestKindsText() {
        return String.join(", ", getManifestKinds());
    }

    /** The kubeconfig context; null if the cluster is reached in another way. */
    public @CheckForNull String getContext() {
        return context;
    }

    @DataBoundSetter
    public void setContext(String context) {
        this.context = FormTexts.orNull(context);
    }

    /** The URL of the API server. */
    public @CheckForNull String getServer() {
        return server;
    }

    @DataBoundSetter
    public void setServer(String server) {
        this.server = FormTexts.address(server);
    }

    /** The CA certificate for verifying the server, in PEM format. */
    public @CheckForNull String getCaCertificate() {
        return caCertificate;
    }

    @DataBoundSetter
    public void setCaCertificate(String caCertificate) {
        this.caCertificate = FormTexts.orNull(caCertificate);
    }

    /** Id of a kubeconfig file, a token or a client certificate. */
    public @CheckForNull String getCredentialsId() {
        return credentialsId;
    }

    @DataBoundSetter
    public void setCredentialsId(String credentialsId) {
        this.credentialsId = FormTexts.orNull(credentialsId);
    }

    /** Whether Jenkins itself runs in this cluster. If so, Jenkins connects with the service account of its own pod. */
    public boolean isInCluster() {
        return inCluster;
    }

    @DataBoundSetter
    public void setInCluster(boolean inCluster) {
        this.inCluster = inCluster;
    }

    /** The program of the credential plugin, which runs on the controller. */
    public @CheckForNull String getExecCommand() {
        return execCommand;
    }

    @DataBoundSetter
    public void setExecCommand(String execCommand) {
        this.execCommand = FormTexts.orNull(execCommand);
    }

    /** The plugin's arguments. */
    public List<String> getExecArgs() {
        return FormTexts.withoutNulls(execArgs);
    }

    @DataBoundSetter
    public void setExecArgs(List<String> execArgs) {
        this.execArgs = FormTexts.linesOrNull(execArgs);
    }

    /** The plugin's variables: {@code NAME=value}, or {@code NAME} for the controller's own value. */
    public List<String> getExecEnv() {
        return FormTexts.withoutNulls(execEnv);
    }

    @DataBoundSetter
    public void setExecEnv(List<String> execEnv) {
        this.execEnv = FormTexts.linesOrNull(execEnv);
    }

    /** The plugin's variables whose values are stored as credentials: {@code NAME=credentials-id}. */
    public List<String> getExecSecretEnv() {
        return FormTexts.withoutNulls(execSecretEnv);
    }

    @DataBoundSetter
    public void setExecSecretEnv(List<String> execSecretEnv) {
        this.execSecretEnv = FormTexts.linesOrNull(execSecretEnv);
    }

    /** The plugin's API version; null for {@code v1beta1}. */
    public @CheckForNull String getExecApiVersion() {
        return execApiVersion;
    }

    @DataBoundSetter
    public void setExecApiVersion(String execApiVersion) {
        this.execApiVersion = FormTexts.orNull(execApiVersion);
    }

    /** Null if the cluster does not allow test environments. */
    public @CheckForNull EnvironmentsEntry getTestEnvironments() {
        return testEnvironments;
    }

    @DataBoundSetter
    public void setTestEnvironments(@CheckForNull EnvironmentsEntry testEnvironments) {
        this.testEnvironments = testEnvironments;
    }

    /** Joins a list for a text area of the form. */
    public String lines(List<String> list) {
        return String.join("\n", list);
    }

    /** The values in the format that {@link io.jenkins.plugins.greyrelease.kube.fleet.FleetReader#of} accepts. */
    Map<String, Object> values() {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("name", name);
        values.put("idc", idc);
        values.put("labels", labels);
        values.put("namespaces", getNamespaces());
        values.put("manifestKinds", getManifestKinds());
        values.put("context", context);
        values.put("server", server);
        values.put("caCertificate", caCertificate);
        values.put("credentialsId", credentialsId);
        values.put("inCluster", inCluster);
        values.put("execCommand", execCommand);
        values.put("execArgs", getExecArgs());
        values.put("execEnv", getExecEnv());
        values.put("execSecretEnv", getExecSecretEnv());
        values.put("execApiVersion", execApiVersion);
        values.put("testEnvironments", testEnvironments == null ? null : testEnvironments.values());
        return values;
    }

    /** Fills and validates the form. */
    @Extension
    public static class DescriptorImpl extends Descriptor<ClusterEntry> {
        private static final List<Class<? extends StandardCredentials>> KINDS =
                ConfigForms.kinds(FileCredentials.class, StringCredentials.class, StandardCertificateCredentials.class);

        @Override
        public String getDisplayName() {
            return Language.current().say("page.cluster", "Cluster");
        }

        /** Lists kubeconfig files, tokens and client certificates. */
        @POST
        public ListBoxModel doFillCredentialsIdItems(@QueryParameter String credentialsId) {
            return ConfigForms.credentials(credentialsId, KINDS);
        }

        /** Checks the name. Uniqueness is checked when the configuration is saved. */
        @POST
        public FormValidation doCheckName(
                @QueryParameter String name, @QueryParameter String context, @QueryParameter String server) {
            return ConfigForms.checkUnlessEmpty(() -> problems(new ClusterEntry(name), "name"), name, context, server);
        }

        @POST
        public FormValidation doCheckLabels(@QueryParameter String value) {
            ClusterEntry entry = new ClusterEntry(null);
            entry.setLabels(value);
            return ConfigForms.check(() -> problems(entry, "labels"));
        }

        @POST
        public FormValidation doCheckNamespaces(@QueryParameter String value) {
            ClusterEntry entry = new ClusterEntry(null);
            entry.setNamespaces(FormTexts.split(value));
            return ConfigForms.check(() -> problems(entry, "namespaces"));
        }

        @POST
        public FormValidation doCheckManifestKinds(@QueryParameter String value) {
            ClusterEntry entry = new ClusterEntry(null);
            entry.setManifestKinds(FormTexts.split(value));
            return ConfigForms.check(() -> problems(entry, "manifestKinds"));
        }

        /**
         * Checks that the server URL is valid, and that the entry does not also specify another way to reach the
         * cluster.
         */
        @POST
        public FormValidation doCheckServer(
                @QueryParameter String server,
                @QueryParameter String context,
                @QueryParameter boolean inCluster,
                @QueryParameter String execCommand) {
            ClusterEntry entry = withAccess(context, server, null, inCluster);
            entry.setExecCommand(execCommand);
            return ConfigForms.check(() -> problems(entry, "server"));
        }

        /** Checks that the certificate is valid, and that a server is set. */
        @POST
        public FormValidation doCheckCaCertificate(
                @QueryParameter String caCertificate,
                @QueryParameter String server,
                @QueryParameter boolean inCluster) {
            ClusterEntry entry = withAccess(null, server, null, inCluster);
            entry.setCaCertificate(caCertificate);
            return ConfigForms.check(() -> problems(entry, "caCertificate"));
        }

        /** Checks that there are credentials if they are needed. */
        @POST
        public FormValidation doCheckCredentialsId(
                @QueryParameter String name,
                @QueryParameter String credentialsId,
                @QueryParameter String context,
                @QueryParameter String server,
                @QueryParameter boolean inCluster,
                @QueryParameter String execCommand) {
            ClusterEntry entry = withAccess(context, server, credentialsId, inCluster);
            entry.setExecCommand(execCommand);
            return ConfigForms.checkUnlessEmpty(
                    () -> ConfigForms.credentialsProblems(credentialsId, problems(entry, "credentialsId")),
                    name,
                    context,
                    server,
                    credentialsId);
        }

        /** Checks the syntax of the command. Like the other checks, this does not run the command. */
        @POST
        public FormValidation doCheckExecCommand(@QueryParameter String value) {
            ClusterEntry entry = new ClusterEntry(null);
            entry.setExecCommand(value);
            return ConfigForms.check(() -> problems(entry, "execCommand"));
        }

        @POST
        public FormValidation doCheckExecEnv(@QueryParameter String value, @QueryParameter String execCommand) {
            ClusterEntry entry = new ClusterEntry(null);
            entry.setExecCommand(execCommand);
            entry.setExecEnv(Collections.singletonList(value));
            return ConfigForms.check(() -> problems(entry, "execEnv"));
        }

        @POST
        public FormValidation doCheckExecSecretEnv(@QueryParameter String value, @QueryParameter String execCommand) {
            ClusterEntry entry = new ClusterEntry(null);
            entry.setExecCommand(execCommand);
            entry.setExecSecretEnv(Collections.singletonList(value));
            return ConfigForms.check(() -> problems(entry, "execSecretEnv"));
        }

        @POST
        public FormValidation doCheckExecApiVersion(@QueryParameter String value, @QueryParameter String execCommand) {
            ClusterEntry entry = new ClusterEntry(null);
            entry.setExecCommand(execCommand);
            entry.setExecApiVersion(value);
            return ConfigForms.check(() -> problems(entry, "execApiVersion"));
        }

        /**
         * Tests whether the cluster is reachable, and whether the credentials have the permissions that releases need.
         * The test has a timeout. It runs the credential plugin, so it must remain restricted to administrators.
         */
        @POST
        public FormValidation doTestConnection(StaplerRequest2 request) {
            Jenkins.get().checkPermission(Jenkins.ADMINISTER);
            ClusterEntry entry = new ClusterEntry(request.getParameter("name"));
            entry.setNamespaces(FormTexts.split(request.getParameter("namespaces")));
            entry.setContext(request.getParameter("context"));
            entry.setServer(request.getParameter("server"));
            entry.setCaCertificate(request.getParameter("caCertificate"));
            entry.setCredentialsId(request.getParameter("credentialsId"));
            entry.setInCluster(Boolean.parseBoolean(request.getParameter("inCluster")));
            entry.setExecCommand(request.getParameter("execCommand"));
            entry.setExecArgs(Collections.singletonList(request.getParameter("execArgs")));
            entry.setExecEnv(Collections.singletonList(request.getParameter("execEnv")));
            entry.setExecSecretEnv(Collections.singletonList(request.getParameter("execSecretEnv")));
            entry.setExecApiVersion(request.getParameter("execApiVersion"));
            return ConfigForms.testConnection(entry);
        }

        private static ClusterEntry withAccess(String context, String server, String credentialsId, boolean inCluster) {
            ClusterEntry entry = new ClusterEntry(null);
            entry.setContext(context);
            entry.setServer(server);
            entry.setCredentialsId(credentialsId);
            entry.setInCluster(inCluster);
            return entry;
        }

        private static List<String> problems(ClusterEntry entry, String key) {
            return FieldChecks.entry(LIST, entry.values(), key);
        }
    }
}
