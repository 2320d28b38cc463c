package org.quorate.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.RealTool;
import org.quorate.analysis.Facts;
import org.quorate.analysis.unknown.Gap;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Scenario;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.CrmSimulate;
import org.quorate.simulate.schedule.Reason;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.ScenarioRun;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.UnclearEventException;

/// In the status, remote node dune is fenced and waits for its `reconnect_interval`. Its service has moved to guest node elm on birch.
class RemoteStatusStartTest {

    private static final String SAVED = "execution-date=\"1798757797\"";
    private static final String EXPIRED = "execution-date=\"1798758100\"";

    private static String fenced() throws IOException {
        return Files.readString(Path.of("src/test/resources/cases/changes/remote-fenced.xml"));
    }

    private static Facts facts(String cib) throws UnusableFileException {
        List<NamedText> files = List.of(new NamedText("cib.xml", cib));
        return Facts.of(Importer.read(files, false).design().topology(), Status.of(Importer.status(files)));
    }

    /// Each event is a step.
    private static Outcome after(String cib, String... events) throws UnusableFileException, UnclearEventException {
        List<List<String>> steps = events.length == 0 ? List.of(List.of()) : List.of(events).stream().map(List::of).toList();
        return ScenarioRun.of(WhatIf.of(facts(cib)), new Scenario("", "", steps, Scenario.Expectation.NONE)).outcomes().getLast();
    }

    private static List<Gap> assumptions(String cib) throws UnusableFileException {
        return WhatIf.of(facts(cib)).gaps(List.of());
    }

    /// Adds a failed start on each cluster node.
    private static String failedEverywhere(String cib, String resource) {
        return cib.replaceAll("<instance_attributes id=\"status-(\\d)\">", """
                $0<nvpair id="count-$1" name="fail-count-%1$s#start_0" value="INFINITY"/>
                <nvpair id="last-$1" name="last-failure-%1$s#start_0" value="179875779$1"/>""".formatted(resource));
    }

    private static String withoutHistory(String cib, String resource) {
        return cib.replaceAll("(?s)<lrm_resource id=\"%s\".*?</lrm_resource>".formatted(resource), "");
    }

    @Test
    void aBlockedInstanceIsNamed() throws IOException, UnusableFileException {
        String cib = Files.readString(Path.of("src/test/resources/cases/changes/blocked-after-failed-stop.xml"));

        assertThat(assumptions(cib)).extracting(Gap::option).contains("whether db works");
    }

    @Test
    void theStartIsThatOfCrmSimulate(@TempDir Path folder) throws Exception {
        RealTool.require("crm_simulate");
        for (String cib : List.of(fenced(), fenced().replace(SAVED, EXPIRED))) {
            Assignment real = CrmSimulate.find(60).orElseThrow().ask(Files.writeString(folder.resolve("cib.xml"), cib));
            Placement start = Placement.estimate(facts(cib));

            assertThat(start.node("dune").isPresent()).isEqualTo(real.place("dune").runs());
            assertThat(start.node("catalog-app")).isEqualTo(real.place("catalog-app").runsOn());
        }
    }

    @Test
    void aFencedRemoteNodeStaysDown() throws Exception {
        assertThat(after(fenced()).after().placement()).containsEntry("catalog-app", "elm").doesNotContainKey("dune");
        assertThat(StartState.of(facts(fenced())).startup().assignment().place("dune").reason()).contains(Reason.KEPT_DOWN);
        assertThat(StartState.of(facts(fenced())).imported().orElseThrow().down()).containsExactly("dune");

        Outcome outcome = after(fenced(), "fail:birch");
        assertThat(outcome.downtimes()).containsKey("catalog-app");
        assertThat(outcome.after().placement()).doesNotContainKey("dune");
        assertThat(outcome.fenced()).extracting(each -> each.node()).containsExactly("birch");
    }

    @Test
    void anEventBringsItBack() throws Exception {
        assertThat(after(fenced(), "return:dune").after().placement()).containsEntry("catalog-app", "dune");
        assertThat(after(fenced(), "fail:dune", "return:dune").after().placement()).containsEntry("catalog-app", "dune");
    }

    @Test
    @Tag("wording")
    void theOutputSaysWhenPacemakerTriesAgain() throws Exception {
        assertThat(assumptions(fenced()).getFirst().text())
                .startsWith("dune is down. Pacemaker tries to reconnect at 2026-12-31 23:00:50 UTC");
        assertThat(assumptions(failedEverywhere(withoutHistory(fenced(), "dune"), "dune")).getFirst().text()).contains("23:01:31 UTC");
    }

    @Test
    void aReconnectionThatIsDueIsAnAssumption() throws Exception {
        String cib = fenced().replace(SAVED, EXPIRED);

        assertThat(after(cib).after().placement()).containsEntry("catalog-app", "dune");
        assertThat(assumptions(cib)).extracting(Gap::option).contains("whether dune will connect");
    }

    @Test
    void failedAttemptsDoNotExpireBeforeTheFirstEvent() throws Exception {
        assertThat(after(failedEverywhere(withoutHistory(fenced(), "dune"), "dune"), "fail:ash").after().placement())
                .doesNotContainKey("dune");
    }

    @Test
    void aGuestNodeWhoseVmHasFailedEverywhereStaysDown() throws Exception {
        String cib = failedEverywhere(fenced(), "vm-elm").replace("<meta_attributes id=\"vm-elm-meta_attributes\">",
                "<meta_attributes id='m'><nvpair id='expiry' name='failure-timeout' value='600s'/>");

        assertThat(after(cib).after().placement()).doesNotContainKeys("vm-elm", "wiki");
        assertThat(StartState.of(facts(cib)).imported().orElseThrow().down()).containsExactly("dune", "elm");
        assertThat(after(cib, "return:vm-elm").after().placement()).containsEntry("wiki", "elm");
    }

    @Test
    void onFailStopHolds() throws Exception {
        String cib = fenced().replaceAll("<op ([^>]*id=\"catalog-app-monitor)", "<op on-fail='stop' $1")
                .replaceAll("(id=\"catalog-app_monitor_10000\"[^>]*)rc-code=\"0\"", "$1rc-code=\"1\"");

        assertThat(after(cib).after().placement()).containsKey("catalog-ip").doesNotContainKey("catalog-app");
    }

    @Test
    void aRemoteNodeReturnsInStandby() throws Exception {
        String cib = fenced().replaceAll("<node_state remote_node=\"true\" id=\"dune\"[^>]*>", "").replace("</nodes>", """
                <node id="dune" uname="dune" type="remote"><instance_attributes id="a"><nvpair id="s" name="standby" value="on"/>
                </instance_attributes></node></nodes>""");
        Map<String, String> placement = after(cib, "return:dune").after().placement();

        assertThat(placement).containsKey("dune").containsEntry("catalog-app", "elm");
        assertThat(after(cib, "unstandby:dune", "return:dune").after().placement()).containsEntry("catalog-app", "dune");
        assertThat(Placement.estimate(facts(cib.replace(SAVED, EXPIRED))).node("catalog-app").orElseThrow()).isNotEqualTo("dune");
    }
}
