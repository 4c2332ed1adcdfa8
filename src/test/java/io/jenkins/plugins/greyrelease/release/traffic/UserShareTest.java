package io.jenkins.plugins.greyrelease.release.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.release.UserIds;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class UserShareTest {
    private static final int USERS = 10_000;
    private static final long SEED = 7;

    private static Pattern header(UserShare share) {
        return Pattern.compile(share.chosen().value());
    }

    private static String id(int number, UserIds ids, SplittableRandom random) {
        return ids == UserIds.HEXADECIMAL ? Long.toHexString(random.nextLong()) : String.valueOf(number);
    }

    @ParameterizedTest
    @EnumSource(names = {"DECIMAL", "HEXADECIMAL"})
    void usersStayOnTheNewVersionAsTheShareGrows(UserIds ids) {
        List<Pattern> shares = IntStream.rangeClosed(1, 100)
                .mapToObj(percent -> header(new UserShare("header", "X-User-Id", ids, percent)))
                .toList();
        int[] chosen = new int[100];
        SplittableRandom random = new SplittableRandom(SEED);
        for (int user = 0; user < USERS; user++) {
            String id = id(user, ids, random);
            boolean wasChosen = false;
            for (int i = 0; i < 100; i++) {
                boolean isChosen = shares.get(i).matcher(id).matches();
                assertThat(wasChosen && !isChosen)
                        .as("%s at %d %%, seed %d", id, i + 1, SEED)
                        .isFalse();
                wasChosen = isChosen;
                chosen[i] += isChosen ? 1 : 0;
            }
        }
        for (int i = 0; i < 100; i++) {
            assertThat(100.0 * chosen[i] / USERS).as("at %d %%", i + 1).isBetween(i - 1.0, i + 3.0);
        }
        assertThat(chosen[99]).isEqualTo(USERS);
    }

    @Test
    void readsTheIdOfOneCookieAmongOthers() {
        Pattern tenth = header(new UserShare("cookie", "uid", UserIds.DECIMAL, 10));
        assertThat(tenth.matcher("theme=dark; uid=12305; lang=zh").matches()).isTrue();
        assertThat(tenth.matcher("uid=12345; theme=05").matches()).isFalse();
        assertThat(tenth.matcher("myuid=05").matches()).isFalse();
    }
}
