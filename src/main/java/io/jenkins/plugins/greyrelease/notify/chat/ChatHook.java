package io.jenkins.plugins.greyrelease.notify.chat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.http.ServiceLogin;
import io.jenkins.plugins.greyrelease.notify.NoticeReceiver;
import io.jenkins.plugins.greyrelease.notify.NoticeRequest;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.net.URI;
import java.util.Map;
import java.util.Optional;

/**
 * What the webhooks of all chats have in common: whoever knows the whole address may write there, so its last part is
 * kept among the credentials.
 */
final class ChatHook {
    private ChatHook() {}

    /**
     * The configured address, then what is secret in it.
     *
     * @param between such as {@code ?key=}
     * @throws IllegalStateException with words for people, if there is no such credential
     */
    static String address(NoticeReceiver receiver, String between) {
        if (receiver.login() instanceof ServiceLogin.Bearer secret) {
            return receiver.url().toString().replaceAll("/+$", "") + between + secret.token();
        }
        throw new IllegalStateException("credentials: must be a secret text with what follows '" + between
                + "' in the address that the chat shows; 'url' is what stands before it");
    }

    static NoticeRequest request(String address, ObjectNode body) {
        try {
            return new NoticeRequest(
                    URI.create(address), Map.of("Content-Type", "application/json; charset=utf-8"), Json.bytes(body));

        } catch (IllegalArgumentException e) {
            // its message would have the address
            throw new IllegalStateException("credentials: with them the address is none; store them again");
        }
    }

    /**
     * Why a chat has not taken a message: those of Chinese makers answer 200 in any case.
     *
     * @param code the key of a number that is 0 if all went well
     * @param words the key of what is wrong otherwise
     */
    static Optional<String> refusal(String answer, String code, String words) {
        JsonNode said;
        try {
            said = Json.readTree(answer);
        } catch (JsonProcessingException e) {
            said = NullNode.getInstance();
        }
        if (!said.path(code).isInt()) {
            return Optional.of("the answer has no '" + code + "': is that the address of the chat?");
        }
        return said.path(code).intValue() == 0
                ? Optional.empty()
                : Optional.of(said.path(words).asText() + " (" + said.path(code) + ")");
    }
}
