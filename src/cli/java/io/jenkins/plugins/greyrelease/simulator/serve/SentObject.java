package io.jenkins.plugins.greyrelease.simulator.serve;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.simulator.apiserver.StrictDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * An object as somebody sent it.
 *
 * @param object what it says; of fields that came twice the last
 * @param problems fields that came twice, as the real server words it
 * @param validation what is done about those and about fields that the kind does not have: {@code Strict} refuses,
 *     {@code Ignore} says nothing, all else warns
 * @param warnings take what is to be said beside the answer
 */
record SentObject(ObjectNode object, List<String> problems, String validation, Consumer<String> warnings) {

    /** @throws IllegalArgumentException if it is no object of this kind, or one that is refused */
    <T extends HasMetadata> T as(Kind<T> kind) {
        StrictDecoder.Decoded<T> decoded;
        try {
            decoded = StrictDecoder.read(kind.type(), object);
        } catch (StrictDecoder.Misfit e) {
            throw new IllegalArgumentException(StrictDecoder.refusal(kind, e.getMessage()), e);
        }
        List<String> all = new ArrayList<>(problems);
        all.addAll(decoded.problems());
        if ("Strict".equals(validation) && !all.isEmpty()) {
            throw new IllegalArgumentException(StrictDecoder.refusal(kind, StrictDecoder.strict(all)));
        }
        if (!"Ignore".equals(validation)) {
            all.forEach(each -> warnings.accept("299 - \"" + each.replace("\"", "\\\"") + "\""));
        }
        return decoded.object();
    }
}
