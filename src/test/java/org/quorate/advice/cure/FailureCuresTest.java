package org.quorate.advice.cure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.simulate.goal.search.WeakDesigns.read;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.advice.Advise;
import org.quorate.analysis.hardware.Part;
import org.quorate.cli.GoalCases;
import org.quorate.finding.Finding;
import org.quorate.finding.Fix;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Topology;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.simulate.whatif.event.Event;

/// Cures of fencing, quorum and storage.
class FailureCuresTest {

    private static Trouble afterFailureOf(String name, Design design) {
        Part part = Part.of(design.topology().named(PhysicalElement.class, name).orElseThrow().id());
        return Advise.trouble(design, List.of(new Event.Fail(part)));
    }

    @Test
    void aClusterInOneRackIsSpreadWithItsRemoteNodes() throws IOException {
        Design after = DraftCase.finished(DraftCase.read("farm-in-one-rack", "host, network, power", "rack"));
        Topology topology = after.topology();

        assertThat(topology.all(Host.class).filter(host -> host.name().startsWith("head")).map(Host::place)).doesNotHaveDuplicates();
        assertThat(topology.all(Host.class).filter(host -> host.name().startsWith("gpu")).map(Host::place)).doesNotHaveDuplicates();
        assertThat(DraftCase.levels(after, "gpu2")).containsExactly(List.of("fence-gpu2"), List.of("fence-sbd"));
    }

    @Test
    void aNewQuorumDeviceEndsTheIgnoringOfQuorum() throws IOException {
        Topology after = DraftCase.finished(DraftCase.read("two-rooms-ignoring-quorum")).topology();

        assertThat(after.quorumDevice()).isPresent();
        assertThat(after.cluster().property("no-quorum-policy")).contains("stop");
    }

    @Test
    void anArrayWithOnlyAnSbdDiskCanBeAMirror() {
        Design design = GoalCases.parsed(
                """
                        quorate: 6
                        topology:
                          storage:
                            - {name: first, protocol: iSCSI, luns: [{name: data, device: /dev/mapper/data}]}
                            - {name: second, protocol: iSCSI, luns: [{name: sbd, device: /dev/disk/by-id/sbd}]}
                          hosts: [{name: n1..n2}]
                        cluster:
                          name: pair
                          sbd: {disks: [/dev/disk/by-id/sbd]}
                          nodes: [{node: n1..n2}]
                          resources:
                            - {primitive: fence, agent: "stonith:fence_sbd", parameters: {devices: /dev/disk/by-id/sbd}}
                            - {primitive: fs, agent: "ocf:heartbeat:Filesystem",
                               parameters: {device: /dev/mapper/data, directory: /srv, fstype: xfs}}
                        """);
        Trouble trouble = afterFailureOf("first", design);

        assertThat(trouble.facts().sbd().disks().value()).contains(List.of("/dev/disk/by-id/sbd"));
        assertThat(new MirrorStorage().against(trouble)).extracting(each -> each.edit().label()).contains("Mirror first to second");
    }

    @Test
    void unknownFenceDevicesAreNotMissing() {
        String design = """
                quorate: 6
                topology: {hosts: [{name: n1..n3}], feeds: [{name: spare}]}
                cluster: {name: trio, %s, nodes: [{node: n1..n3}]}
                """;
        Design known = GoalCases.parsed(design.formatted("resources: [{primitive: app, agent: 'systemd:app'}]"));
        Design withoutCib = GoalCases.parsed(design.formatted("unknown: [properties, resources, parameters]"));

        assertThat(afterFailureOf("spare", known).unfenced()).hasSize(3);
        assertThat(afterFailureOf("spare", withoutCib).unfenced()).isEmpty();
    }

    @Test
    void theFixOfADoubtKeepsItsAssumedValues() {
        Design design = read("base", "stonith-watchdog-timeout: 10s", "$0, startup-fencing: false");
        Trouble real = afterFailureOf("feed-a", design);
        Assumed value = new Assumed("outlet", "7");
        Fix fix = new Fix("Guess", Edit.of("Guess", same -> same).assuming(List.of(value)), false);
        String rule = real.unchanged().goals().cells().stream().flatMap(cell -> cell.finding().stream()).findFirst().orElseThrow().id()
                .rule();
        List<Finding> findings = List.of(new Finding(rule, Severity.ERROR, "A doubt.", List.of(), List.of(), List.of(fix)));
        InvocationHandler onlyFindings = (_, method, _) -> method.getName().equals("goals") ? real.unchanged().goals() : findings;
        CheckedDesign guessing =
                (CheckedDesign) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {CheckedDesign.class}, onlyFindings);

        assertThat(new FixDoubt(guessing).against(real)).singleElement()
                .satisfies(candidate -> assertThat(candidate.edit().assumed()).containsExactly(value));
    }
}
