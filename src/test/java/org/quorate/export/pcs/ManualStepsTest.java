package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.designfile.DesignText;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.change.Differences;
import org.quorate.export.change.ObjectChange;
import org.quorate.finding.LeftOut;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;

class ManualStepsTest {

    private static final String BEFORE = "Before the script: ";
    private static final String BETWEEN = "Between the script's functions: ";
    private static final String AFTER = "After the script: ";
    private static final String ROOM = """
            topology:
              racks: [{name: rack-1}, {name: rack-2}]
              networks: [{name: lan, purpose: cluster}]
              switches: [{name: sw1}, {name: sw2}]
              pdus: [{name: pdu-a, address: 10.0.9.1}, {name: pdu-b}]
              storage: [{name: san, luns: [{name: data, size: 100}]}]
              hosts:
                - {name: ash, place: rack-1, memory: 4096, controller: {address: 10.0.9.11}, supplies: [{source: pdu-a}],
                   ports: [{network: lan, through: sw1, address: 10.0.0.11}]}
                - {name: birch, place: rack-2}
                - {name: dune, ports: [{network: lan, address: 10.0.0.21}]}
            """;
    private static final String NAMES = """
            topology:
              hosts: [{name: ash}, {name: birch}, {name: dune}]
            """;
    private static final String CLUSTER = """
            cluster:
              name: library
              nodes: [{node: n1, nodeId: 1, machine: ash, addresses: [10.0.0.11]},
                      {node: n2, nodeId: 2, machine: birch, addresses: [10.0.0.12]}]
              resources:
                - {primitive: r1, agent: "ocf:pacemaker:remote", machine: dune, parameters: {server: 10.0.0.21}}
                - {primitive: web, agent: "ocf:heartbeat:Dummy", parameters: {state: /one}}
                - {primitive: ipmi, agent: "stonith:fence_ipmilan", parameters: {ip: 10.0.9.11, pcmk_host_list: n1}}
            """;
    private static final String DESIGN = ROOM + CLUSTER;
    private static final String MIRRORED = DESIGN.replace("size: 100}]}", "size: 100, mirrors: [san-2]}]}, {name: san-2, place: rack-2}");
    private static final String WITH_SBD = DESIGN + "  sbd: {disks: [/dev/sdx]}\n";

    @Test
    void aTaskThatRepeatsAStepInOtherWordsIsOnlyCounted() throws UnusableFileException {
        String moved = ROOM.replace("{name: birch, place: rack-2}", "{name: birch, place: rack-1}");

        List<String> steps = steps(ROOM + CLUSTER, "design: {outside: [Carry birch over.]}\n" + moved + CLUSTER);

        assertThat(String.join("\n", steps)).contains("Read 1 new task", "birch to rack-1").doesNotContain("Carry");
    }

    @Test
    void aNewCordIsBeyondTheReachOfPduFencingUntilThePush() throws UnusableFileException {
        String device = "    - {primitive: apc, agent: 'stonith:fence_apc', parameters: {ip: 10.0.9.1, pcmk_host_map: 'n1:1'}}\n";
        String withCord = DESIGN.replace("[{source: pdu-a}]", "[{source: pdu-a}, {source: pdu-b}]");

        assertThat(steps(DESIGN + device, withCord + device)).last().asString().contains("fencing by apc switches only the old outlets");
        assertThat(steps(DESIGN, withCord)).hasSize(1);
    }

    @Test
    void whatOnlyDescribesExistingHardwareIsNoStep() throws UnusableFileException {
        String withoutHardware = CLUSTER.replaceAll(" machine: \\w+,", "");
        String inNewRack =
                DESIGN.replace("{name: rack-2}", "{name: rack-2}, {name: rack-3}").replace("{name: dune,", "{name: dune, place: rack-3,");

        assertThat(steps(NAMES + CLUSTER, DESIGN)).isEmpty();
        assertThat(steps(DESIGN, NAMES + CLUSTER)).isEmpty();
        assertThat(steps(withoutHardware, DESIGN)).isEmpty();
        assertThat(steps(DESIGN, withoutHardware)).isEmpty();
        assertThat(steps(DESIGN, inNewRack)).isEmpty();
        assertThat(steps(DESIGN, DESIGN.replace("lan, address: 10.0.0.21", "lan, through: sw2, address: 10.0.0.21"))).isEmpty();
    }

    @Test
    void hardwareThatDoesNotChangeIsNotListed() throws UnusableFileException {
        assertThat(steps(NAMES + CLUSTER, MIRRORED)).isEmpty();
        assertThat(script(NAMES + CLUSTER, MIRRORED).text()).doesNotContain("rack-2", "pdu-a", "sw1");
    }

    @Test
    void aMoreExactPlaceIsNoMove() throws UnusableFileException {
        String inRack = DESIGN.replace("  racks: [{name: rack-1}", "  sites: [{name: hall}]\n  racks: [{name: rack-1, site: hall}");
        String inSite = inRack.replace("place: rack-1", "place: hall");

        assertThat(steps(inSite, inRack)).isEmpty();
        assertThat(steps(inRack, inSite)).isEmpty();
    }

    @Test
    void sbdThatTheCibDoesNotReportIsCheckedBeforeFencingReliesOnIt() throws UnusableFileException {
        String before = DESIGN + "  sbd: {}\n  properties: {have-watchdog: false}\n";
        String after = before.replace("properties: {", "properties: {stonith-watchdog-timeout: 10, ");

        assertThat(steps(before, after)).anyMatch(step -> step.startsWith(BEFORE + "Check that sbd runs on n1 and n2"));
        assertThat(steps(before.replace("false", "true"), after.replace("false", "true"))).noneMatch(step -> step.contains(
                "sbd runs on n1"));
    }

    @Test
    void whatMayBeInPlaceAlreadyIsOneStep() throws UnusableFileException {
        String withoutStorage = DESIGN.replace("  storage: [{name: san, luns: [{name: data, size: 100}]}]\n", "");

        assertThat(steps(withoutStorage, DESIGN.replace("{name: sw2}", "{name: sw2, uplinks: [sw1]}"))).containsExactly(
                BEFORE + "Unless already done: Add the array san. Link sw2 to sw1. Create the volume data on san.");
    }

    @Test
    void oneStepNamesEveryVolumeToMirror() throws UnusableFileException {
        List<String> names = List.of("ash", "elm", "fir", "oak", "yew", "pine", "teak", "lime");
        String plain = String.join(", ", names.stream().map("{name: %s}"::formatted).toList());
        String mirrored = plain.replace("}", ", mirrors: [san-2]}");
        String before = MIRRORED.replace("{name: data, size: 100, mirrors: [san-2]}", plain);

        assertThat(steps(before, before.replace(plain, mirrored))).singleElement().asString().contains(names);
    }

    @Test
    void aNewMirrorOfAKnownArrayIsWork() throws UnusableFileException {
        List<String> work =
                List.of(BEFORE + "Add the array san-2 in rack-2.", BEFORE
                        + "Mirror the volume data of san to san-2. The copy must be synchronous and fail over automatically.");

        assertThat(steps(DESIGN, MIRRORED)).isEqualTo(work);
        assertThat(steps(DESIGN.replace(", luns: [{name: data, size: 100}]", ""), MIRRORED)).isEqualTo(work);
        assertThat(steps(MIRRORED, MIRRORED.replace("/one", "/two"))).isEmpty();
    }

    @Test
    void aRenameIsNoStep() throws UnusableFileException {
        String renamed = DESIGN;
        for (String name : List.of("rack-1", "ash", "birch", "pdu-a", "lan")) {
            assertThat(steps(DESIGN, DESIGN.replaceAll(": " + name + "\\b", ": other"))).as(name).isEmpty();
            renamed = renamed.replaceAll(": " + name + "\\b", ": new-" + name);
        }
        assertThat(steps(DESIGN, renamed)).isEmpty();
    }

    @Test
    void aHostThatIsReplacedIsNoRename() throws UnusableFileException {
        assertThat(steps(DESIGN, DESIGN.replace(": birch", ": cedar").replace("place: rack-2", "place: rack-1"))).zipSatisfy(
                List.of(BEFORE + "Add the host cedar in rack-1.", BEFORE + "Change the hardware of node n2: machine from birch to cedar.",
                        BEFORE + "Move the services off birch: pcs cluster stop n2", BEFORE + "Copy the current data of the host birch",
                        AFTER + "Start n2 on its new machine", AFTER + "Remove the host birch."),
                (step, start) -> assertThat(step).startsWith(start));
    }

    @Test
    void theVmOfANewResourceIsCreated() throws UnusableFileException {
        String after = NAMES + "  virtualMachines: [{name: stock}]\n" + CLUSTER
                + "    - {primitive: vm, agent: \"ocf:heartbeat:VirtualDomain\", machine: stock}\n";

        assertThat(steps(NAMES + CLUSTER, after)).containsExactly(BEFORE + "Add the VM stock.");
    }

    @Test
    void hardwareComesBeforeItsCablesAndGoesAfterThem() throws UnusableFileException {
        String second = DESIGN.replace("{name: pdu-b}", "{name: pdu-b}, {name: pdu-c}").replace("{source: pdu-a}",
                "{source: pdu-a}, {source: pdu-c, outlet: 3}");

        assertThat(steps(DESIGN, second)).containsExactly(BEFORE + "Add the PDU pdu-c.",
                BEFORE + "Connect a second power supply of ash to outlet 3 of pdu-c.");
        assertThat(steps(second, DESIGN)).containsExactly(AFTER + "Disconnect a power supply of ash from outlet 3 of pdu-c.", AFTER
                + "Remove the PDU pdu-c.");
    }

    @Test
    void aNodeIsStoppedForWorkThatWouldGetItFenced() throws UnusableFileException {
        String after = DESIGN.replace("place: rack-1", "place: rack-2").replace("through: sw1", "through: sw2")
                .replace("source: pdu-a", "source: pdu-b").replace("4096", "8192");

        assertThat(steps(DESIGN, after)).hasSize(2).allMatch(step -> step.contains("pcs cluster stop n1"))
                .anyMatch(step -> step.contains("Move ash to rack-2, powered by pdu-b, connected to sw2."));
    }

    @Test
    void alikeMovesAreOneStepWithTheCommandsForEachKindOfNode() throws UnusableFileException {
        String placed = DESIGN.replace("{name: dune,", "{name: dune, place: rack-1,").replace("place: rack-2", "place: rack-1");

        assertThat(steps(placed, placed.replace("place: rack-1", "place: rack-2"))).containsExactly(BEFORE
                + "Move ash, birch and dune to rack-2, one at a time. "
                + "For the remote node r1, run pcs resource disable r1 --wait first, and pcs resource enable r1 --wait afterwards. "
                + "For the cluster nodes n1 and n2, run pcs cluster stop NAME first, and pcs cluster start NAME --wait afterwards.");
    }

    @Test
    void theNodesInTheVmsOfAHostStopBeforeIt() throws UnusableFileException {
        String virtual = DESIGN.replace("machine: birch", "machine: v2").replace("cluster:\n", """
                  virtualMachines: [{name: v2, host: birch}, {name: wiki, host: birch}]
                cluster:
                """);

        assertThat(steps(virtual, virtual.replace("birch, place: rack-2", "birch, place: rack-1"))).containsExactly(BEFORE
                + "Move birch to rack-1. Run pcs cluster stop n2 first, and pcs cluster start n2 --wait afterwards. "
                + "Shut down or migrate the VMs v2 and wiki before the work on the host.");
    }

    @Test
    void aSwitchUnderAnotherIdMayBeANewOne() throws UnusableFileException {
        assertThat(steps(DESIGN, DESIGN.replace("sw1", "other"))).singleElement().asString()
                .startsWith(BEFORE + "Replace the switch sw1 with other, unless only its name changes.");
        assertThat(steps(DESIGN, DESIGN.replace("{name: sw1}", "{id: sw1, name: other}"))).isEmpty();
    }

    @Test
    void storageThatTheClusterStillUsesIsNotRemoved() throws UnusableFileException {
        String spare = WITH_SBD.replace("storage: [", "storage: [{name: spare, luns: [{name: x, device: /dev/sdy}]}, ");

        assertThat(steps(spare, WITH_SBD)).containsExactly(AFTER + "Remove the array spare.");
        assertThat(steps(spare.replace("sdy", "sdx"), WITH_SBD)).isEmpty();
    }

    @Test
    void aVolumeThatGrowsIsNotRemoved() throws UnusableFileException {
        assertThat(steps(DESIGN, DESIGN.replace("size: 100", "size: 200"))).singleElement().asString().startsWith(BEFORE + "Change");
    }

    @Test
    void theOldAddressOfARemoteNodeStaysUntilTheScriptHasFinished() throws UnusableFileException {
        String after = DESIGN.replace("10.0.0.21", "10.0.0.25");
        // A cluster's files get their hardware from the design.
        String files = after.replace("server: 10.0.0.25", "server: 10.0.0.21");

        for (String before : List.of(DESIGN, files)) {
            assertThat(addressSteps(before, after)).satisfiesExactly(
                    step -> assertThat(step).startsWith(BEFORE + "Add the address 10.0.0.25").contains("keep 10.0.0.21"),
                    step -> assertThat(step).startsWith(AFTER + "Remove the old address 10.0.0.21"));
        }
    }

    @Test
    void soDoThoseOfGuestNodesAndCorosync() throws UnusableFileException {
        String guest = DESIGN
                + "    - {primitive: vm, agent: \"ocf:heartbeat:VirtualDomain\", meta: {remote-node: elm, remote-addr: 10.0.0.31}}\n";

        assertThat(addressSteps(guest, guest.replace("10.0.0.31", "10.0.0.35").replace("10.0.0.12", "10.0.0.15"))).containsExactly(
                BEFORE + "Add the address 10.0.0.15 to n2, and keep 10.0.0.12 for now. A node that loses the address in use is fenced.",
                BEFORE + "Add the address 10.0.0.35 to elm, and keep 10.0.0.31 for now. A node that loses the address in use is fenced.",
                AFTER + "Make the new address of elm permanent, and restart its VM: pcs resource restart vm. "
                        + "This interrupts its services. Until then, Pacemaker stays connected to 10.0.0.31.",
                AFTER + "Remove the old address 10.0.0.12 from n2, but only when 'corosync-cfgtool -s' there no longer shows it."
                        + AddressSteps.KEEP_NEW_ADDRESS,
                AFTER + "Remove the old address 10.0.0.31 from elm, but only when 'ss -tn sport = :3121' there no longer shows it."
                        + AddressSteps.KEEP_NEW_ADDRESS);
    }

    @Test
    void anAddressThatMayStillBeInUseIsNotRemoved() throws UnusableFileException {
        String onlyPort = DESIGN.replace("address: 10.0.0.21", "address: 10.0.0.25");
        String swapped = DESIGN.replace("[10.0.0.12]", "[10.0.0.21]").replace("server: 10.0.0.21", "server: 10.0.0.12");

        assertThat(addressSteps(DESIGN, onlyPort)).noneMatch(step -> step.startsWith(AFTER));
        assertThat(addressSteps(DESIGN, DESIGN.replace("server: 10.0.0.21", "server: dune.example.org"))).singleElement().asString()
                .contains("reachable at dune.example.org");
        assertThat(addressSteps(DESIGN, swapped)).hasSize(2).allMatch(step -> step.contains("Split this change"));
    }

    @Test
    void theAddressOfABmcChangesLastAndItsDeviceIsCheckedFirst() throws UnusableFileException {
        String after = DESIGN.replace("10.0.9.11", "10.0.9.15").replace("10.0.0.12", "10.0.0.15");

        for (String before : List.of(DESIGN, DESIGN.replace("address: 10.0.9.11", "address: 10.0.9.15"))) {
            assertThat(steps(before, after)).satisfiesExactly(step -> assertThat(step).startsWith(BEFORE + "Add the address"),
                    step -> assertThat(step).startsWith(BETWEEN)
                            .contains("BMC of ash from 10.0.9.11 to 10.0.9.15", "ipmi cannot fence"),
                    step -> assertThat(step).startsWith(AFTER).endsWith("pcs stonith cleanup ipmi"),
                    step -> assertThat(step).startsWith(AFTER + "Remove the old address"));
        }
    }

    @Test
    void sbdComesBeforeTheScriptAndGoesAfterIt() throws UnusableFileException {
        assertThat(steps(DESIGN, WITH_SBD)).allMatch(step -> step.startsWith(BEFORE)).satisfiesExactly(
                step -> assertThat(step).contains("Install sbd"), step -> assertThat(step).contains("query-watchdog"),
                step -> assertThat(step).contains("sbd device setup"), step -> assertThat(step).contains("sbd enable"),
                step -> assertThat(step).contains("cluster stop --all"), step -> assertThat(step).contains("cluster start --all"));
        assertThat(steps(WITH_SBD.replace("/one", "/two"), DESIGN)).hasSize(3).allMatch(step -> step.startsWith(AFTER));
    }

    @Test
    void anEditOfCorosyncConfFollowsTheScriptsOwnAndPrecedesThePush() throws UnusableFileException {
        String renumbered = DESIGN.replace("nodeId: 2", "nodeId: 7");
        String withToken = renumbered + "  corosync: {totem: {token: 5000}}\n";

        assertThat(steps(DESIGN, renumbered.replace("/one", "/two"))).hasSize(4).allMatch(step -> step.startsWith(BEFORE));
        assertThat(steps(DESIGN, withToken)).hasSize(4).allMatch(step -> step.startsWith(AFTER));
        assertThat(steps(DESIGN, withToken.replace("/one", "/two"))).hasSize(4)
                .allMatch(step -> step.startsWith(BETWEEN));
    }

    @Test
    void theHeaderNumbersTheStepsBeforeAndAfterItsFunctions() throws UnusableFileException {
        assertThat(script(DESIGN, DESIGN.replace("10.0.0.12", "10.0.0.15")).text()).containsSubsequence("""
                #   1. Add the address 10.0.0.15 to n2, and keep 10.0.0.12 for now. A node that loses the address in use is fenced.
                """, "#   2. Run as root", "outage", "#   3. Remove the old address 10.0.0.12 from n2,", "promote_secondaries=1",
                "#   4. Run as root", "verify");
    }

    /// Leaves out the steps for the key and the daemons of remote nodes, which `RemoteNodeLifeTest` covers.
    private static List<String> addressSteps(String before, String after) throws UnusableFileException {
        return steps(before, after).stream().filter(step -> step.contains("address"))
                .filter(step -> !step.contains("pacemaker_remote") && !step.contains("pcsd")).toList();
    }

    private static List<String> steps(String before, String after) throws UnusableFileException {
        return script(before, after).leftOut().stream().map(LeftOut::message).toList();
    }

    private static ExportResult script(String earlier, String later) throws UnusableFileException {
        Design before = DesignText.parse("before.yaml", "quorate: 4\n" + earlier).design();
        Design after = DesignText.parse("after.yaml", "quorate: 4\n" + later).design();
        List<ObjectChange> changes = Differences.between(before, after);
        ExportResult script = ChangeScript.of(before, after, changes, ExportOptions.DEFAULT);
        assertThat(ChangeScript.steps(before, after, changes, Optional.empty()).manual()).as("the steps without the script").map(
                ManualStep::timedText)
                .isEqualTo(script.leftOut().stream().map(LeftOut::message).toList());
        return script;
    }
}
