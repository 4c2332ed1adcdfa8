package io.jenkins.plugins.greyrelease.simulator.apiserver;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.std.StdScalarDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.StdScalarSerializer;
import java.io.IOException;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.regex.Pattern;

/**
 * Serializes MicroTime timestamps, as used in Leases. The API server accepts and returns exactly six fractional digits.
 */
final class MicroTimes {

    static final String FORMAT = "2006-01-02T15:04:05.000000Z07:00";

    private static final DateTimeFormatter FORMATTER = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z'");
    private static final ZoneId UTC = ZoneId.of("UTC");
    private static final Pattern TEXT =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{6}(Z|[+-]\\d\\d:\\d\\d)");

    private MicroTimes() {}

    static boolean isValid(String text) {
        return TEXT.matcher(text).matches();
    }

    static SimpleModule module() {
        SimpleModule module = new SimpleModule();
        module.addSerializer(new StdScalarSerializer<>(ZonedDateTime.class) {
            private static final long serialVersionUID = 1L;

            @Override
            public void serialize(ZonedDateTime time, JsonGenerator out, SerializerProvider all) throws IOException {
                out.writeString(FORMATTER.format(time.withZoneSameInstant(UTC)));
            }
        });
        module.addDeserializer(ZonedDateTime.class, new StdScalarDeserializer<>(ZonedDateTime.class) {
            private static final long serialVersionUID = 1L;

            @Override
            public ZonedDateTime deserialize(JsonParser in, DeserializationContext all) throws IOException {
                return ZonedDateTime.parse(in.getText()).withZoneSameInstant(UTC);
            }
        });
        return module;
    }
}
