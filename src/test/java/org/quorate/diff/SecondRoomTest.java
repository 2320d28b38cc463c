package org.quorate.diff;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.cli.Answer;
import org.quorate.designfile.DesignText;
import org.quorate.finding.Severity;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

/// A rack moves to a new room, and two remote nodes become guest nodes.
class SecondRoomTest {

    private static final String STOP_ALL = "pcs cluster stop --all";

    private static String design(String name) throws Exception {
        return Files.readString(Path.of("src/test/resources/cases/second-room", name + ".yaml"));
    }

    private static Comparison compared(String before, String after) throws Exception {
        return Comparison.of(DesignText.parse("before.yaml", before).design(), DesignText.parse("after.yaml", after).design(),
                Optional.empty(), new Checker(RuleCatalogue.standard()));
    }

    private static String steps(String before, String after) throws Exception {
        return String.join("\n", compared(before, after).manualSteps());
    }

    /// Gives a host's name, addresses and node to another host.
    private static String replacing(String design, String host) {
        return design.replace("- name: " + host + "\n", "- name: %s\n      id: new-%1$s\n".formatted(host))
                .replaceFirst("(id: new-%s\n.*\n +cores:) \\d+".formatted(host), "$1 64")
                .replace("{node: %s}".formatted(host), "{node: %s, machine: new-%1$s}".formatted(host));
    }

    @Test
    void aHostIsEmptiedAndShutDownBeforeItsVmStarts() throws Exception {
        assertThat(steps(design("two-rooms"), design("guests"))).containsSubsequence("Add the VM wren. Keep it off the network",
                "pcs resource disable finch --wait", "Shut down the host finch", "pcs resource disable wren --wait",
                "data of the host wren to the VM wren", "Shut down the host wren, and keep it off",
                "build, push", "Remove the hosts finch and wren").doesNotContain("pcs resource enable");
    }

    @Test
    void aRackMoveIsNotSaidToInterruptNothing() {
        String folder = "src/test/resources/cases/second-room/";

        assertThat(Answer.to("diff", folder + "one-room.yaml", folder + "two-rooms.yaml").out())
                .contains("Hardware work takes kast3, strip3a, strip3b, egret and pipit")
                .doesNotContain("interrupts no service", "No risks found");
    }

    @Test
    void anAddressAloneNeedsTheShutdownToo() throws Exception {
        assertThat(steps(design("two-rooms"), design("guests").replace("wren", "robin")))
                .containsSubsequence("pcs resource disable wren --wait", "VM robin", "Shut down the host wren", "build, push");
    }

    @Test
    void aRemoteNodeOnAnUnknownMachineIsShutDownToo() throws Exception {
        String withoutHardware = design("two-rooms").replaceAll("(?s)goals:.*\ncluster:", "cluster:").replaceAll("(?s)  fencing:.*", "");

        assertThat(steps(withoutHardware, design("guests")))
                .containsSubsequence("pcs resource disable wren --wait", "Shut down the machine of wren", "build, push");
    }

    @Test
    void maintenanceEndsBeforeTheHostIsEmptied() throws Exception {
        String inMaintenance = design("two-rooms").replace("  resourceDefaults:",
                "  properties: {maintenance-mode: true}\n  resourceDefaults:");

        assertThat(steps(inMaintenance, design("guests"))).containsSubsequence("maintenance-mode", "pcs resource disable wren --wait");
    }

    @Test
    void aNodeReturnsOnItsNewHostAfterThePush() throws Exception {
        String before = design("one-room");

        assertThat(steps(before, replacing(before, "wren").replace("10.40.9.21,", "10.40.9.31,"))).containsSubsequence(
                "pcs resource disable wren --wait", "Shut down the host wren", "build, push", "pcs resource enable wren --wait");
        assertThat(steps(before, replacing(before, "ibis").replace("10.40.9.11,", "10.40.9.31,"))).containsSubsequence(
                "pcs cluster stop ibis", "Shut down the host ibis", "build, push", "pcs cluster start ibis --wait");
    }

    @Test
    void hostsThatQuorumNeedsAreNotReplacedTogether() throws Exception {
        String before = design("one-room");

        assertThat(steps(before, replacing(replacing(before, "ibis"), "heron"))).contains("Split this change")
                .doesNotContain("pcs cluster stop");
    }

    @Test
    void aRackMovesInOneStepWithItsCablesAndFeeds() throws Exception {
        List<String> steps = compared(design("one-room"), design("two-rooms")).manualSteps();

        assertThat(steps).filteredOn(step -> step.contains("pcs ") || step.contains("cable") || step.contains("the feed of"))
                .containsExactly(steps.getLast());
        assertThat(steps.getLast()).containsSubsequence("Move kast3 to zolder.", "spine1 to spine3", "feed-a-zolder")
                .containsOnlyOnce("pcs resource disable pipit").containsOnlyOnce("pcs cluster stop egret").doesNotContain("Unless",
                        STOP_ALL);
    }

    @Test
    void aRackThatQuorumNeedsMovesWhileTheClusterIsStopped() throws Exception {
        String inRack = "- name: heron\n      place: kast";

        assertThat(steps(design("one-room").replace(inRack + 2, inRack + 3), design("two-rooms").replace(inRack + 2, inRack + 3)))
                .containsOnlyOnce(STOP_ALL).doesNotContain("Unless the cluster", "pcs cluster stop egret");
    }

    @Test
    void anErrorIsNotNewBecauseAnotherFindingIsMergedWithIt() throws Exception {
        List<Consequence> worse =
                compared(design("one-room"), design("two-rooms")).consequences().stream().filter(Consequence::isRegression).toList();

        assertThat(worse).noneMatch(each -> each.severity().equals(Optional.of(Severity.ERROR)));
        assertThat(worse).anyMatch(each -> each.now().contains("If site zolder fails, egret and pipit cannot be fenced"));
    }

    @Test
    void rowsOfTheSummaryHaveDifferentTitles() throws Exception {
        String before = design("one-room").replace("  - {survive: [crash, host, rack]}", """
                  - {survive: [crash, rack], services: [hl7feed]}
                  - {survive: [host, rack], services: [labelprint]}
                  - {survive: [crash, host, rack], services: [analyser]}
                """.stripTrailing());

        assertThat(compared(before, before.replace("cores: 8", "cores: 9")).summary().orElseThrow().goals()).hasSize(2)
                .extracting(row -> row.topic() + row.detail()).doesNotHaveDuplicates();
    }
}
