package io.jenkins.plugins.greyrelease.simulator.apiserver;

import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.ResourceQuotaStatus;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.ObjectShape;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** Updates {@code status.used} of ResourceQuotas shortly after objects are created or deleted. */
final class QuotaStatus {

    private static final String WHO = "resourcequota-controller";
    private static final Duration DELAY = Duration.ofMillis(100);

    private final SimulatedApi api;
    private final ObjectStore store;
    private final Scheduler time;
    private final Quotas quotas;
    private final Set<String> scheduled = new LinkedHashSet<>();

    QuotaStatus(SimulatedApi api, ChangeLog changeLog, Scheduler time) {
        this.api = api;
        this.store = changeLog.store();
        this.time = time;
        this.quotas = new Quotas(changeLog);
        changeLog.observe(this::stored);
    }

    private void stored(StoredChange<?> change) {
        boolean counts = change.kind().equals(Kind.POD)
                || change.kind().equals(Kind.RESOURCE_QUOTA)
                || change.before() == null
                || change.after() == null;
        if (!counts || !change.kind().namespaced() || change.who().equals(WHO)) {
            return;
        }
        String namespace = change.object().getMetadata().getNamespace();
        if (!store.list(Kind.RESOURCE_QUOTA, namespace).isEmpty() && scheduled.add(namespace)) {
            time.after(DELAY, () -> {
                scheduled.remove(namespace);
                store.list(Kind.RESOURCE_QUOTA, namespace).forEach(this::write);
            });
        }
    }

    private void write(ResourceQuota quota) {
        Map<String, Quantity> hard = Quotas.hard(quota);
        Map<String, Quantity> used = new LinkedHashMap<>();
        quotas.used(quota)
                .forEach((resource, amount) -> used.put(resource, new Quantity(Quotas.text(resource, amount))));
        api.updateStatus(
                WHO, Kind.RESOURCE_QUOTA, ObjectShape.with(quota, "status", new ResourceQuotaStatus(hard, used)));
    }
}
