package io.jenkins.plugins.greyrelease.simulator.validation;

import io.fabric8.kubernetes.api.model.ConfigMapProjection;
import io.fabric8.kubernetes.api.model.ConfigMapVolumeSource;
import io.fabric8.kubernetes.api.model.DownwardAPIVolumeFile;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.ProjectedVolumeSource;
import io.fabric8.kubernetes.api.model.SecretProjection;
import io.fabric8.kubernetes.api.model.SecretVolumeSource;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import io.jenkins.plugins.greyrelease.manifest.ObjectShape;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Validates the volumes of a pod. */
final class VolumeRules {

    private static final int MAX_FILE_MODE = 0777;

    private final ObjectProblems problems;

    private VolumeRules(ObjectProblems problems) {
        this.problems = problems;
    }

    /** @return the names of the volumes */
    static Set<String> check(ObjectProblems problems, String field, List<Volume> volumes) {
        VolumeRules rules = new VolumeRules(problems);
        Set<String> names = new HashSet<>();
        for (int i = 0; i < volumes.size(); i++) {
            String path = field + "[" + i + "]";
            rules.volume(path, volumes.get(i));
            String name = volumes.get(i).getName();
            if (problems.label(path + ".name", name) && !names.add(name)) {
                problems.duplicate(path + ".name", name);
            }
        }
        return names;
    }

    private void volume(String path, Volume volume) {
        Set<String> types = new TreeSet<>(ObjectShape.fields(Volume.class));
        types.removeIf(each ->
                each.equals("name") || each.equals("additionalProperties") || ObjectShape.get(volume, each) == null);
        if (types.size() > 1) {
            problems.add(path + "." + List.copyOf(types).get(1), "Forbidden: may not specify more than 1 volume type");
        }
        if (volume.getSecret() != null) {
            secret(path + ".secret", volume.getSecret());
        }
        if (volume.getConfigMap() != null) {
            configMap(path + ".configMap", volume.getConfigMap());
        }
        if (volume.getDownwardAPI() != null) {
            mode(path + ".downwardAPI.defaultMode", volume.getDownwardAPI().getDefaultMode());
            files(path + ".downwardAPI", volume.getDownwardAPI().getItems());
        }
        if (volume.getProjected() != null) {
            projected(path + ".projected", volume.getProjected());
        }
        if (volume.getHostPath() != null) {
            problems.present(path + ".hostPath.path", volume.getHostPath().getPath());
        }
        if (volume.getPersistentVolumeClaim() != null) {
            problems.present(
                    path + ".persistentVolumeClaim.claimName",
                    volume.getPersistentVolumeClaim().getClaimName());
        }
    }

    private void secret(String path, SecretVolumeSource secret) {
        problems.present(path + ".secretName", secret.getSecretName());
        mode(path + ".defaultMode", secret.getDefaultMode());
        items(path, secret.getItems());
    }

    private void configMap(String path, ConfigMapVolumeSource map) {
        problems.present(path + ".name", map.getName());
        mode(path + ".defaultMode", map.getDefaultMode());
        items(path, map.getItems());
    }

    private void projected(String path, ProjectedVolumeSource projected) {
        mode(path + ".defaultMode", projected.getDefaultMode());
        for (int i = 0; i < projected.getSources().size(); i++) {
            VolumeProjection source = projected.getSources().get(i);
            String at = path + ".sources[" + i + "]";
            SecretProjection secret = source.getSecret();
            if (secret != null) {
                problems.present(at + ".secret.name", secret.getName());
                items(at + ".secret", secret.getItems());
            }
            ConfigMapProjection map = source.getConfigMap();
            if (map != null) {
                problems.present(at + ".configMap.name", map.getName());
                items(at + ".configMap", map.getItems());
            }
            if (source.getDownwardAPI() != null) {
                files(at + ".downwardAPI", source.getDownwardAPI().getItems());
            }
        }
    }

    private void items(String path, List<KeyToPath> items) {
        for (int i = 0; i < items.size(); i++) {
            String at = path + ".items[" + i + "]";
            problems.present(at + ".key", items.get(i).getKey());
            path(at + ".path", items.get(i).getPath());
            mode(at + ".mode", items.get(i).getMode());
        }
    }

    private void files(String path, List<DownwardAPIVolumeFile> files) {
        for (DownwardAPIVolumeFile each : files) {
            path(path + ".path", each.getPath());
            mode(path + ".mode", each.getMode());
        }
    }

    private void path(String field, String path) {
        if (problems.present(field, path)) {
            if (path.startsWith("/")) {
                problems.invalid(field, path, "must be a relative path");
            }
            if (List.of(path.split("/")).contains("..")) {
                problems.invalid(field, path, "must not contain '..'");
            }
        }
    }

    private void mode(String field, Integer mode) {
        if (mode != null && (mode < 0 || mode > MAX_FILE_MODE)) {
            problems.invalid(field, mode, "must be a number between 0 and 0777 (octal), both inclusive");
        }
    }
}
