package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Verdicts and fixes for a running cluster respect what its status and its operators say.
class FoundVerdictsTest {

    private static final Path NO_PRIMARY = Path.of("src/test/resources/cases/recovery/no-primary.xml");
    private static final String PROPERTIES = "<cluster_property_set id=\"cib-bootstrap-options\">";
    private static final String BAN = "<constraints><rsc_location id='never' rsc='db-ip'><rule id='r' score='-INFINITY'>"
            + "<expression id='e' attribute='#uname' operation='defined'/></rule></rsc_location>";

    @TempDir
    Path folder;

    private String written(String cib) throws IOException {
        return Files.writeString(folder.resolve("cib.xml"), cib).toString();
    }

    private String withProperty(String name, String value) throws IOException {
        String cib = Files.readString(NO_PRIMARY).replaceFirst("<nvpair [^>]*name=\"stonith-enabled\"[^>]*/>", "");
        return written(cib.replace(PROPERTIES, PROPERTIES + "<nvpair id='p' name='%s' value='%s'/>".formatted(name, value)));
    }

    private static String unwrapped(Answer answer) {
        return answer.out().replaceAll("\\s+", " ");
    }

    @Test
    void aPromotionWithoutAScoreInTheStatusIsAnAssumption() {
        Answer answer = Answer.to("simulate", NO_PRIMARY.toString(), "--now", "--fail", "cedar", "--then", "return:cedar");

        assertThat(unwrapped(answer)).contains("The status has no score that allows the promotion of db on cedar");
    }

    @Test
    void aServiceThatWasAlreadyStoppedIsNotReportedAsRunning() throws IOException {
        String cib = written(Files.readString(NO_PRIMARY).replace("-INFINITY", "5").replace("<constraints>", BAN));

        Answer answer = Answer.to("simulate", cib, "--now", "--fail", "cedar", "--then", "return:cedar");

        assertThat(unwrapped(answer)).contains("After 2 steps, only services that were already stopped stay stopped.");
    }

    @Test
    void anInstanceThatCannotStartIsPartOfTheVerdict() throws IOException {
        String cib = Files.readString(NO_PRIMARY.resolveSibling("not-installed.xml"));

        assertThat(unwrapped(Answer.to("simulate", written(cib), "--now"))).contains("not installed")
                .contains("Without any event, some instances of web stay stopped.");
    }

    @Test
    void maintenanceEndsOnlyOnRequest() throws IOException {
        String cib = withProperty("maintenance-mode", "true");

        assertThat(Answer.to("check", cib, "--format", "json").findings("OPS-01").getFirst().path("fixable").asBoolean(true)).isFalse();
        assertThat(Answer.to("fix", cib, "-o", "-").out()).contains("maintenance-mode");
        assertThat(Answer.to("fix", cib, "OPS-01", "-o", "-").out()).contains("db-clone").doesNotContain("maintenance-mode");
    }

    @Test
    void checkShowsAndCountsEachFixThatFixApplies() throws IOException {
        String cib = written(Files.readString(NO_PRIMARY).replace("</resources>", """
                <bundle id='shop'><podman image='httpd'/><network control-port='3122'/>
                <primitive id='web' class='ocf' provider='heartbeat' type='apache'/></bundle></resources>"""));

        assertThat(Answer.to("check", cib).out())
                .containsSubsequence("  Fix: Add a monitor", "  Fix: Set the timeouts of web", "Apply 2 automatic fixes");
        assertThat(Answer.to("fix", cib, "-o", "-").err()).contains("RES-24 Add a monitor", "RES-23 Set the timeouts");
    }

    @Test
    void checkCountsTheFixesThatItDoesNotRepeat() throws IOException {
        String job = """
                <primitive id='%1$s' class='ocf' provider='heartbeat' type='Dummy'>
                <meta_attributes id='%1$s-meta'><nvpair id='%1$s-typo' name='migration_threshold' value='3'/></meta_attributes>
                <operations><op id='%1$s-monitor' name='monitor' interval='10s' timeout='30s'/></operations></primitive>""";
        String jobs = job.formatted("job1") + job.formatted("job2");
        String cib = written(Files.readString(NO_PRIMARY).replace("</resources>", jobs + "</resources>"));

        assertThat(Answer.to("check", cib).out()).containsOnlyOnce("  Fix: ").contains("Apply 2 automatic fixes");
        assertThat(Answer.to("fix", cib, "-o", "-").err().lines()).filteredOn(line -> line.startsWith("OPS-11 Change")).hasSize(2);
    }

    @Test
    void theFirstFixOfAnIgnoredPropertyKeepsFencingEnabled() throws IOException {
        assertThat(unwrapped(Answer.to("check", withProperty("fencing-enabled", "false"))))
                .contains("Possible fix: Remove fencing-enabled. Or: Change fencing-enabled to stonith-enabled.");
    }
}
