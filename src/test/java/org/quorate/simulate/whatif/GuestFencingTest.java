package org.quorate.simulate.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.FixedDesigns;
import org.quorate.RealTool;
import org.quorate.cib.XmlText;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.simulate.found.FoundState;
import org.quorate.simulate.schedule.StatusWriting;
import org.quorate.simulate.whatif.fencing.GuestFencing;
import org.quorate.simulate.whatif.timeline.TimelineStep;

/// Pacemaker fences a guest node by stopping its VM or container, or by fencing its host.
class GuestFencingTest {

    private static final Pattern FENCED_GUEST = Pattern.compile("Fence \\(\\w+\\) (\\S+) \\(resource: ");
    private static final String CIB = """
            <cib validate-with="pacemaker-3.7" epoch="1" num_updates="0" admin_epoch="0"><configuration>
              <crm_config><cluster_property_set id="options">
                <nvpair id="fencing" name="stonith-enabled" value="true"/>
              </cluster_property_set></crm_config>
              <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/><node id="3" uname="node3"/></nodes>
              <resources>
                <primitive id="power" class="stonith" type="fence_xvm"><instance_attributes id="power-p">
                  <nvpair id="targets" name="pcmk_host_list" value="node1 node2 node3"/>
                </instance_attributes></primitive>
                <primitive id="vm" class="ocf" provider="heartbeat" type="VirtualDomain">
                  <instance_attributes id="vm-p"><nvpair id="config" name="config" value="/etc/guest.xml"/></instance_attributes>
                  <meta_attributes id="vm-m">
                    <nvpair id="name" name="remote-node" value="guest"/><nvpair id="address" name="remote-addr" value="192.0.2.9"/>
                    <nvpair id="option" name="priority" value="0"/>
                  </meta_attributes>
                  <operations>
                    <op id="vm-monitor" name="monitor" interval="10s"/><op id="vm-stop" name="stop" interval="0" timeout="90s"/>
                  </operations>
                </primitive>
                <primitive id="db" class="ocf" provider="heartbeat" type="Dummy">
                  <operations><op id="db-monitor" name="monitor" interval="10s"/></operations>
                </primitive>
                <bundle id="box">
                  <podman image="web"/><network control-port="3122"/>
                  <primitive id="web" class="ocf" provider="heartbeat" type="Dummy">
                    <operations><op id="web-monitor" name="monitor" interval="10s"/></operations>
                  </primitive>
                </bundle>
              </resources>
              <constraints>
                <rsc_location id="vm-place" rsc="vm" node="node1" score="100"/>
                <rsc_location id="db-place" rsc="db" node="guest" score="INFINITY" resource-discovery="exclusive"/>
                <rsc_location id="box-place" rsc="box" node="node2" score="100"/>
              </constraints>
            </configuration></cib>
            """;

    enum Variant {
        PLAIN("", ""),
        NO_FENCING("stonith-enabled\" value=\"true", "stonith-enabled\" value=\"false"),
        NO_DEVICE("node1 node2 node3", "node2 node3"),
        STOP_BLOCKS("timeout=\"90s\"", "timeout=\"90s\" on-fail=\"block\""),
        REQUIRES_QUORUM("priority\" value=\"0", "requires\" value=\"quorum"),
        MONITOR_BLOCKS("id=\"vm-monitor\"", "id=\"vm-monitor\" on-fail=\"block\""),
        MONITOR_IGNORED("id=\"vm-monitor\"", "id=\"vm-monitor\" on-fail=\"ignore\""),
        ALL_IGNORED("</constraints>", """
                </constraints><op_defaults><meta_attributes id="all"><nvpair id="ignore" name="on-fail" value="ignore"/></meta_attributes>
                </op_defaults>"""),
        MONITOR_STOPS("id=\"vm-monitor\"", "id=\"vm-monitor\" on-fail=\"stop\""),
        MONITOR_FENCES("id=\"vm-monitor\"", "id=\"vm-monitor\" on-fail=\"fence\""),
        DB_MAY_LEAVE(" resource-discovery=\"exclusive\"", ""),
        BUNDLE_IN_GUEST("rsc=\"box\" node=\"node2\"", "rsc=\"box\" node=\"guest\"");

        private final String text;
        private final String replacement;

        Variant(String text, String replacement) {
            this.text = text;
            this.replacement = replacement;
        }

        Play play() throws UnusableFileException {
            return Play.on(Importer.read(List.of(new NamedText("cib.xml", CIB.replace(text, replacement))), true).design());
        }
    }

    /// crm_simulate injects each failure itself. It does not know whether a fencing succeeds, so it also lists those that fail.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PLAIN           | crash:vm               | vm_monitor_10000@node1=7    | guest STOP
            PLAIN           | fail:vm                | vm_monitor_10000@node1=7    | guest STOP
            PLAIN           | unreachable:192.0.2.9  | guest_monitor_30000@node1=1 | guest STOP
            PLAIN           | stop-fails:db          | db_stop_0@guest=1           | guest STOP
            PLAIN           | crash:db               | db_monitor_10000@guest=7    |
            PLAIN           | node1                  | node1                       | guest HOST_FENCING
            PLAIN           | node3                  | node3                       |
            PLAIN           | stop-fails:vm          | vm_stop_0@node1=1           | guest HOST_FENCING
            PLAIN           | node2                  | node2                       | box-0 HOST_FENCING
            PLAIN           | crash:web              | web_monitor_10000@box-0=7   |
            PLAIN           | stop-fails:web         | web_stop_0@box-0=1          | box-0 STOP
            NO_FENCING      | crash:vm               | vm_monitor_10000@node1=7    | guest STOP
            NO_FENCING      | node1                  | node1                       |
            NO_FENCING      | stop-fails:db          | db_stop_0@guest=1           |
            NO_FENCING      | stop-fails:vm          | vm_stop_0@node1=1           | guest STOP_BLOCKED
            NO_DEVICE       | node1                  | node1                       | guest HOST_UNFENCEABLE
            NO_DEVICE       | stop-fails:vm          | vm_stop_0@node1=1           | guest HOST_UNFENCEABLE
            STOP_BLOCKS     | crash:vm stop-fails:vm | vm_stop_0@node1=1           | guest STOP_BLOCKED
            REQUIRES_QUORUM | node1                  | node1                       | guest ASSUMED
            MONITOR_BLOCKS  | crash:vm               | vm_monitor_10000@node1=7    | guest STOP_BLOCKED
            MONITOR_IGNORED | crash:vm               | guest_monitor_30000@node1=1 | guest STOP
            ALL_IGNORED     | crash:vm               | guest_monitor_30000@node1=1 |
            MONITOR_STOPS   | crash:vm               | vm_monitor_10000@node1=7    | guest STOP
            MONITOR_FENCES  | crash:vm               | vm_monitor_10000@node1=7    | guest HOST_FENCING
            BUNDLE_IN_GUEST | crash:vm               | vm_monitor_10000@node1=7    | guest STOP, box-0 HOST_FENCING
            BUNDLE_IN_GUEST | node1                  | node1                       | guest HOST_FENCING, box-0 HOST_FENCING
            """)
    void fencesTheSameGuestsAsCrmSimulate(Variant variant, String events, String failure, @Nullable String expected, @TempDir Path folder)
            throws IOException, UnusableFileException {
        Play play = variant.play();
        Files.writeString(folder.resolve("cib.xml"), XmlText.of(StatusWriting.withProbes(play.condition().running())));
        String injection = (failure.contains("@") ? "--op-inject=" : "--node-fail=") + failure;
        RealTool.Outcome real = RealTool.require("crm_simulate").run(folder, "-x", "cib.xml", "-R", injection);

        List<GuestFencing> guests = play.then(events.split(" ")).fencedGuests();

        assertThat(real.exit()).as(real.said()).isZero();
        List<String> fenced = FENCED_GUEST.matcher(real.output()).results().map(match -> match.group(1)).toList();
        assertThat(guests).extracting(GuestFencing::node).as(real.output()).containsExactlyInAnyOrderElementsOf(fenced);
        assertThat(guests).extracting(guest -> guest.node() + " " + guest.method())
                .containsExactlyInAnyOrder(expected == null ? new String[0] : expected.split(", "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PLAIN | vm_monitor_10000@node1=7 | Pacemaker fences the node by stopping its VM or container.
            PLAIN | vm_stop_0@node1=1        | Cause: the host of the node must be fenced.
            """)
    void aClusterAsFoundSaysHowItsGuestIsFenced(Variant variant, String failure, String expected, @TempDir Path folder)
            throws IOException, UnusableFileException {
        Files.writeString(folder.resolve("cib.xml"), XmlText.of(StatusWriting.withProbes(variant.play().condition().running())));
        RealTool.require("crm_simulate").run(folder, "-x", "cib.xml", "-R", "--op-inject=" + failure, "--save-input=found.xml");
        List<NamedText> found = List.of(new NamedText("found.xml", Files.readString(folder.resolve("found.xml"))));

        assertThat(FoundState.of(Importer.read(found, true).design().topology(), Importer.status(found)).orElseThrow().entries())
                .filteredOn(entry -> entry.subjects().contains("guest"))
                .anySatisfy(entry -> assertThat(entry.detail()).contains(expected));
    }

    @Test
    void theStopOfACrashedVmIsAStepBeforeItsStart() throws UnusableFileException {
        Outcome outcome = Variant.PLAIN.play().then("crash:vm");

        assertThat(outcome.fenced()).isEmpty();
        assertThat(outcome.timeline()).extracting(TimelineStep::text).containsSubsequence(
                "The DC schedules these actions: fence guest; start vm and db.", "guest is fenced by stopping vm on node1.",
                "vm is running on node1.");
    }

    /// With Pacemaker 2.1.5, the connection failed 48 s after the crash, and the VM was then restarted.
    @Test
    void theConnectionDetectsACrashThatTheMonitorOfTheVmIgnores() throws UnusableFileException {
        Outcome outcome = Variant.MONITOR_IGNORED.play().then("crash:vm");

        assertThat(Play.changes(outcome)).contains("vm node1>node1 RESTARTED", "db guest>guest RESTARTED");
        assertThat(Play.times(outcome, TimelineStep.Kind.DETECTION)).isEqualTo("DETECTION 45.0");
    }

    @ParameterizedTest
    @CsvSource({"crash:vm, 0", "stop-fails:db, 10000", "unreachable:192.0.2.9, 10000"})
    void theStopOfAVmTakesTimeIfItStillRuns(String event, long millis) throws UnusableFileException {
        Outcome outcome = Variant.PLAIN.play().then(event);
        TimelineStep plan = outcome.timeline().stream().filter(step -> step.kind() == TimelineStep.Kind.PLAN).findFirst().orElseThrow();

        assertThat(fencingSteps(outcome).getFirst().typical() - plan.typical()).isEqualTo(millis);
    }

    @Test
    void aResourceLeavesAGuestOnlyAfterTheStopOfItsVm() throws UnusableFileException {
        Outcome outcome = Variant.DB_MAY_LEAVE.play().then("unreachable:192.0.2.9");

        assertThat(outcome.timeline()).filteredOn(step -> step.text().startsWith("db is running on node")).singleElement()
                .extracting(TimelineStep::begin).isEqualTo(fencingSteps(outcome).getFirst().typical());
    }

    @Test
    void aGuestIsFencedAtTheSameTimeAsItsHost() throws UnusableFileException {
        List<TimelineStep> steps = fencingSteps(Variant.PLAIN.play().then("node1"));

        assertThat(steps).extracting(step -> step.milestone().orElseThrow())
                .containsExactly("node1 is fenced", "guest is fenced together with its host node1");
        assertThat(steps.getLast().typical()).isEqualTo(steps.getFirst().typical());
    }

    @Test
    void theStepStaysOpenIfTheHostCannotBeFenced() throws UnusableFileException {
        TimelineStep step = fencingSteps(Variant.NO_DEVICE.play().then("node1")).getLast();

        assertThat(step.ending()).isEqualTo(TimelineStep.Ending.OPEN);
        assertThat(step.text()).isEqualTo("guest cannot be fenced: its host node1 cannot be fenced.");
    }

    @Test
    void noGuestIsFencedWithoutQuorumOrInPlannedWork() throws UnusableFileException {
        assertThat(Variant.PLAIN.play().then("node1", "node2").fencedGuests()).isEmpty();
        assertThat(Variant.PLAIN.play().then("standby:node1").fencedGuests()).isEmpty();
        assertThat(Variant.PLAIN.play().then("shutdown:node1").fencedGuests()).isEmpty();
        assertThat(Variant.PLAIN.play().then("cold-start").fencedGuests()).isEmpty();
    }

    @Test
    void aLaterEventDoesNotFenceTheGuestAgain() throws UnusableFileException {
        for (String first : List.of("crash:vm", "fail:vm", "node1")) {
            Play play = Variant.PLAIN.play();
            play.then(first);

            assertThat(play.then("crash:web").fencedGuests()).as(first).isEmpty();
        }
    }

    @Test
    void theGuestsOfOneHostShareAStep() {
        Outcome outcome = Play.on(FixedDesigns.named("scale-out-16-64-64")).then("host:node05");

        assertThat(outcome.fencedGuests()).hasSize(4);
        assertThat(fencingSteps(outcome)).filteredOn(TimelineStep::isGuestFencing).singleElement()
                .satisfies(step -> assertThat(step.text()).endsWith(" are fenced together with their host node05."));
    }

    private static List<TimelineStep> fencingSteps(Outcome outcome) {
        return outcome.timeline().stream().filter(step -> step.kind() == TimelineStep.Kind.FENCING).toList();
    }
}
