package io.jenkins.plugins.greyrelease.notify.chat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import hudson.Extension;
import io.jenkins.plugins.greyrelease.notify.Notice;
import io.jenkins.plugins.greyrelease.notify.NoticeForm;
import io.jenkins.plugins.greyrelease.notify.NoticeReceiver;
import io.jenkins.plugins.greyrelease.notify.NoticeRequest;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.time.Instant;
import java.util.Optional;

/**
 * A robot in a group of WeCom. It has no signature: who knows its key may write.
 *
 * @see <a href="https://developer.work.weixin.qq.com/document/path/91770">its documentation</a>
 */
@Extension
public final class WeComForm implements NoticeForm {
    /** Bytes of a text. */
    static final int LONGEST = 2048;

    @Override
    public String name() {
        return "wecom";
    }

    @Override
    public NoticeRequest write(Notice notice, NoticeReceiver receiver, Instant at) {
        ObjectNode body = Json.createObjectNode().put("msgtype", "text");
        body.putObject("text")
                .put("content", ChatMessage.of(notice).withoutTags().plain(LONGEST));
        return ChatHook.request(ChatHook.address(receiver, "?key="), body);
    }

    @Override
    public Optional<String> refusal(String answer) {
        return ChatHook.refusal(answer, "errcode", "errmsg");
    }
}
