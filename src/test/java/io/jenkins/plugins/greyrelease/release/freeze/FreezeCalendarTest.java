package io.jenkins.plugins.greyrelease.release.freeze;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FreezeCalendarTest {
    private static final String WEEKDAYS =
            "{'window': 'FREQ=WEEKLY;BYDAY=MO,TU,WE,TH;BYHOUR=9', 'windowLength': '8h', 'windowZone': 'Europe/Berlin'}";
    private static final String FRIDAY =
            "{'window': 'FREQ=WEEKLY;BYDAY=FR;BYHOUR=9', 'windowLength': '3h', 'windowZone': 'Europe/Berlin'}";
    private static final String SALE = "{'from': '2030-01-08T00:00:00Z', 'until': '2030-01-08T12:00:00Z'}";

    @ParameterizedTest
    @CsvSource({
        "2030-01-07T07:59:59Z, weekdays is closed until 2030-01-07T08:00:00Z",
        "2030-01-07T08:00:00Z, ''",
        "2030-01-07T16:00:00Z, weekdays is closed until 2030-01-08T08:00:00Z",
        "2030-01-08T11:59:59Z, freeze sale lasts until 2030-01-08T12:00:00Z",
        "2030-01-08T12:00:00Z, ''",
        "2030-01-11T10:59:00Z, ''",
        "2030-01-11T11:00:00Z, friday is closed until 2030-01-18T08:00:00Z",
        "2030-07-01T07:00:00Z, ''"
    })
    void oneOpenWindowIsEnoughUnlessAPeriodApplies(Instant now, String reason) {
        Optional<String> frozen = calendar(Map.of("weekdays", WEEKDAYS, "friday", FRIDAY, "sale", SALE), "")
                .frozen(now)
                .map(Message::text);
        assertThat(frozen.isEmpty()).isEqualTo(reason.isEmpty());
        assertThat(frozen.orElse("")).contains(reason);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[]",
                "until Monday",
                "{'until': 'Monday'}",
                "{'window': 'FREQ=DAILY'}",
                "{'window': 'daily', 'windowLength': '1h'}"
            })
    void anInvalidEntryFreezesTheCluster(String entry) {
        assertThat(calendar(Map.of("typo", entry), "")
                        .frozen(Instant.EPOCH)
                        .orElseThrow()
                        .text())
                .startsWith("freeze typo is invalid");
    }

    @Test
    void theNewestOverrideOfAnAppCountsAndNeedsAReason() {
        String line =
                "{'app': '%s', 'reason': '%s', 'by': 'bob', 'at': '2030-01-07T00:00:00Z', 'until': '2030-01-07T%s:00:00Z'}\n";
        FreezeCalendar calendar = calendar(
                Map.of(),
                line.formatted("shop/cart", "INC-1", "20")
                        + line.formatted("shop/cart", "INC-1 is over", "01")
                        + line.formatted("shop/pay", "", "20")
                        + "not JSON\n"
                        + line.formatted("shop/mail", "INC-2", "20"));

        assertThat(calendar.overridesAt(Instant.parse("2030-01-07T10:00:00Z")))
                .extracting(FreezeOverride::app)
                .containsExactly("shop/mail");
    }

    private static FreezeCalendar calendar(Map<String, String> entries, String overrides) {
        Map<String, String> json = new TreeMap<>(entries);
        json.replaceAll((name, text) -> text.replace('\'', '"'));
        return FreezeCalendar.parse(json, overrides.replace('\'', '"'));
    }
}
