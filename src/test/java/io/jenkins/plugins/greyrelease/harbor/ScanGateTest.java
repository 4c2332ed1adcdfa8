package io.jenkins.plugins.greyrelease.harbor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jenkins.plugins.greyrelease.harbor.ScanGate.Verdict;
import io.jenkins.plugins.greyrelease.image.Digest;
import io.jenkins.plugins.greyrelease.simulator.registry.SampleImage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ScanGateTest {
    private final Two harbors = new Two();

    @Test
    void startsAScanAndWaitsForIt() {
        harbors.test.scans().finds(harbors.image.digest(), "Medium");

        assertThat(check(Severity.MEDIUM, Duration.ofMinutes(5)))
                .isEqualTo(new Verdict.Passed("scanned, at worst medium {Medium=1}"));
        assertThat(harbors.time.elapsed()).isGreaterThan(Duration.ofSeconds(25));
    }

    @Test
    void rejectsASeverityAboveTheLimit() {
        harbors.test.scans().finds(harbors.image.digest(), "High");

        assertThat(check(Severity.MEDIUM, Duration.ofMinutes(5)))
                .isEqualTo(new Verdict.Refused("its scan found at worst high {High=1}, and allowed is at most medium"));
    }

    /**
     * Harbor reports "None" for seven findings of unknown severity, and "Low" if there is also a low one
     * (src/pkg/scan/vuln/severity.go).
     */
    @Test
    void rejectsUnknownSeverityUnlessCriticalIsAllowed() {
        harbors.test.scans().finds(harbors.image.digest(), Map.of("CVE-2026-1", "Unknown", "CVE-2026-2", "Low"));

        assertThat(check(Severity.HIGH, Duration.ofMinutes(5)))
                .isEqualTo(new Verdict.Refused(
                        "its scan found vulnerabilities of which Harbor does not know how bad they are"
                                + " {Low=1, Unknown=1}, and allowed is at most high"));
        assertThat(check(Severity.CRITICAL, Duration.ofMinutes(5)))
                .isEqualTo(new Verdict.Passed("scanned, at worst of unknown severity {Low=1, Unknown=1}"));
    }

    /** Harbor reports "Success" for an index as soon as one of its images is scanned (src/pkg/scan/vuln/util.go). */
    @Test
    void waitsForTheScansOfAllPlatforms() {
        SampleImage list = SampleImage.index("list", List.of("amd64", "arm64"), 10);
        harbors.test.put(Two.REPOSITORY, "2.0", list);
        harbors.test
                .scans()
                .queue(platform(list, 1), Duration.ofMinutes(10))
                .finds(platform(list, 0), Map.of("CVE-2026-1", "Low"))
                .finds(platform(list, 1), Map.of("CVE-2026-2", "Critical"));

        assertThat(check(list.digest(), Severity.LOW, Duration.ofMinutes(30)))
                .isEqualTo(new Verdict.Refused(
                        "its scan found at worst critical {Critical=1, Low=1}, and allowed is at" + " most low"));
        assertThat(harbors.time.elapsed()).isGreaterThan(Duration.ofMinutes(10));
    }

    @Test
    void rejectsAnIndexWithAPlatformThatCannotBeScanned() {
        SampleImage list = SampleImage.index("list", List.of("amd64", "arm64"), 10);
        harbors.test.put(Two.REPOSITORY, "2.0", list);
        harbors.test.scans().fail(platform(list, 1));

        assertThat(check(list.digest(), Severity.LOW, Duration.ofMinutes(30)))
                .isEqualTo(new Verdict.Refused(
                        "its scan ended with 50 % of the image's platforms, twice; see the log of the scan in Harbor"));
    }

    /**
     * Harbor's own policy ignores allowlisted CVEs (src/server/middleware/vulnerable/vulnerable.go), but its summary
     * counts them.
     */
    @Test
    void ignoresAllowlistedCves() {
        harbors.test
                .scans()
                .finds(harbors.image.digest(), Map.of("CVE-2026-1", "Critical", "CVE-2026-2", "Low"))
                .exempt("CVE-2026-1");

        assertThat(check(Severity.LOW, Duration.ofMinutes(5)))
                .isEqualTo(new Verdict.Passed("scanned, at worst low {Low=1}"));
        assertThat(check(Severity.NONE, Duration.ofMinutes(5))).isInstanceOf(Verdict.Refused.class);
    }

    private static String platform(SampleImage list, int which) {
        return Digest.sha256(list.manifests().get(which).content()).toString();
    }

    @Test
    void retriesAFailedScanOnceAndHonoursTheTimeout() {
        harbors.test.scans().fail();

        assertThat(check(Severity.HIGH, Duration.ofMinutes(5)))
                .isEqualTo(new Verdict.Refused("its scan ended Error, twice; see the log of the scan in Harbor"));
        assertThat(check(Severity.HIGH, Duration.ofSeconds(3)))
                .isInstanceOfSatisfying(Verdict.Refused.class, refused -> assertThat(refused.reason())
                        .startsWith("the time is up, its scan says"));
    }

    @Test
    void reportsAMissingScanner() {
        harbors.test.scans().unavailable();

        assertThatThrownBy(() -> check(Severity.HIGH, Duration.ofMinutes(5)))
                .hasMessageContaining("412 PRECONDITION no available scanner");
    }

    private Verdict check(Severity worst, Duration limit) {
        return check(harbors.image.digest(), worst, limit);
    }

    private Verdict check(String digest, Severity worst, Duration limit) {
        return harbors.await(new ScanGate(harbors.from, Two.REPOSITORY, digest, worst, Two.IDS).check(limit));
    }
}
