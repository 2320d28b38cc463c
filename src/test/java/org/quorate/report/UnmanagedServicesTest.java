package org.quorate.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.report.ClusterReviewTest.report;
import static org.quorate.report.ClusterReviewTest.section;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.cli.Answer;

/// A fresh start leaves out unmanaged services, which must not make a failure look harmless.
class UnmanagedServicesTest {

    private static String service(String name, String option, String value) {
        return """
                <primitive id='%s' class='ocf' provider='pacemaker' type='Dummy'>
                <meta_attributes id='%1$s-meta'><nvpair id='%1$s-option' name='%s' value='%s'/></meta_attributes></primitive>
                """.formatted(name, option, value);
    }

    private static String pair(Path folder, String resources) throws IOException {
        String cib = Files.readString(Path.of("src/test/resources/cases/recovery/quiet-pair.xml"));
        return Files.writeString(folder.resolve("cib.xml"), cib.replace("</resources>", resources + "</resources>")).toString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"maintenance", "is-managed"})
    void theReportNeitherToleratesNorTestsAFailure(String option, @TempDir Path folder) throws IOException {
        String report = report(pair(folder, service("app", option, String.valueOf(option.equals("maintenance")))));

        assertThat(report).contains("Not ready: 1 service is unmanaged", "unmanaged services may stay stopped")
                .doesNotContain("Ready for", "no service is interrupted", "Tolerated", "sysrq-trigger", "stonith fence", "Run the accept");
        assertThat(section(report, "Worst risks")).contains("Nothing recovers app after a failure");
    }

    @Test
    void aServiceOnANodeInMaintenanceIsUnmanaged(@TempDir Path folder) throws IOException {
        Path cib = Path.of(pair(folder, service("app", "target-role", "Started")));
        Files.writeString(cib, Files.readString(cib).replaceFirst("(<node_state [^>]*)/>", """
                $1><transient_attributes id='1'><instance_attributes id='s'><nvpair id='m' name='maintenance' value='true'/>
                </instance_attributes></transient_attributes><lrm><lrm_resources><lrm_resource id='app'><lrm_rsc_op id='app_last_0'
                 operation='start' call-id='2' rc-code='0' op-status='0' interval='0' transition-key='1:1:0:0'/></lrm_resource>
                </lrm_resources></lrm></node_state>"""));

        assertThat(report(cib.toString())).contains("Nothing recovers app").doesNotContain("Ready for", "sysrq-trigger");
    }

    @Test
    void sweepAndSimulateGiveNoAllClear(@TempDir Path folder) throws IOException {
        String cib = pair(folder, service("app", "is-managed", "false"));

        assertThat(Answer.to("sweep", cib).out()).contains("Nothing recovers app after a failure", "leave other services stopped")
                .doesNotContain("Stopped even without a failure");
        assertThat(Answer.to("simulate", cib, "--fail", "node1").out()).contains("fails, unmanaged services may stay stopped.");
        assertThat(Answer.to("sweep", cib, "--format", "json").out()).containsPattern("\"unmanaged\" ?: ?\\[\\s*\"app\"");
    }

    @Test
    void aDisabledResourceHeadsNoRisk(@TempDir Path folder) throws IOException {
        String others = Stream.of("web", "mail", "dns").map("<primitive id='%1$s' class='systemd' type='%1$s'/>"::formatted)
                .collect(Collectors.joining());
        String report = report(pair(folder, service("app", "target-role", "Stopped") + others));

        assertThat(section(report, "Worst risks")).contains("is not monitored").doesNotContain("app is not monitored");
    }
}
