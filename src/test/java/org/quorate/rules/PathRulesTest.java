package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.analysis.paths.CabledDesigns.design;
import static org.quorate.rules.ExpectedProblem.on;

import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.quorate.finding.Severity;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;

/// Tests how rules of several concerns use addresses and paths.
class PathRulesTest {

    @Test
    void fencingFailsWithASiteLinkOrTheHostOfItsServer() {
        RuleVerdict.of("DOM-02", design("fence-over-cut-link")).finds(on("annex", "node.n3"), on("fibre", "node.n3"));
        RuleVerdict.of("DOM-02", design("vcenter-by-address"))
                .finds(on("esx1", "node.v1"), on("esx2", "node.v2"), on("esx3", "node.v3"));
        RuleVerdict.of("DOM-02", design("sbd-target-on-node")).finds(on("n1", "node.n1"));
        RuleVerdict.of("DOM-02", design("managed-server")).finds(on("n1", "node.n1"));
    }

    @Test
    void quorumFailsWithASiteLink() {
        RuleVerdict.of("DOM-01", design("fence-over-cut-link", "{node: n3}", "{node: n3, votes: 2}"))
                .finds(on("main").as(Severity.WARNING), on("annex").as(Severity.WARNING),
                        on("fibre").ofCase("network").as(Severity.WARNING));
    }

    @Test
    void theAddressLocatesTheQnetdHost() {
        RuleVerdict.of("QUO-20", design("qnetd-by-address")).finds(on("qdevice.qnetd", "n1").as(Severity.WARNING));
        RuleVerdict.of("QUO-20", design("managed-server", "name: demo", "name: demo\n  quorumDevices: [{name: q, net: {host: 10.0.0.50}}]"))
                .finds(on("qdevice.q").at("host").stating("server"));
        RuleVerdict.of("QUO-20", design("three-rooms", "name: demo", "name: demo\n  quorumDevices: [{name: q, net: {host: 192.0.2.80}}]"))
                .finds(on("qdevice.q").at("host").stating("vip"));
    }

    @Test
    void twoCandidatesForAnAddressNeedWiring() {
        RuleVerdict.of("NET-04", design("vcenter-by-address", "10.0.9.2,", "10.0.9.50,"))
                .finds(on("esx2", "vcenter").ofCase("ambiguous").as(Severity.WARNING));
        RuleVerdict.of("NET-04", design("vcenter-by-address", "10.0.9.2,", "10.0.9.50,", "fence-vc,", "fence-vc, wiring: {unit: vcenter},"))
                .findsNothing();
    }

    @Test
    void aFloatingAddressNeedsAPortOnEachEligibleNode() {
        RuleVerdict.of("NET-16", design("vip-not-cabled"))
                .finds(on("resource.vip", "public").ofCase("floating").as(Severity.WARNING).stating("n2", "n3"));
        RuleVerdict.of("NET-16", design("vip-not-cabled", ", {network: public, through: sw-public, address: 192.0.2.1}", ""))
                .findsNothing();
    }

    @Test
    void aClusterNodeUsesTheVmOfItsNameWithoutAChangeToTheDesign() {
        Design design = design("vm-same-name");
        RuleVerdict.of("DOM-08", design).finds(on("esx1", "node.v1", "node.v2"));
        assertThat(design.topology().all(ClusterNode.class)).allMatch(node -> node.machine().isEmpty() && node.addresses().isEmpty());
    }

    @Test
    void bothLinksShareAnUplink() {
        RuleVerdict.of("NET-06", design("fence-over-cut-link", "place: annex, networks", "place: annex, uplinks: [core], networks",
                "  switches:", "  switches:\n    - {name: core}")).finds(on("core", "node.n3").ofCase("shared"));
    }

    @Test
    void latencyAddsUpAlongTheLinksThatCorosyncUses() {
        RuleVerdict.of("NET-09", design("three-rooms", "name: oob-ab,", "name: oob-ab, roundTrip: 50,")).findsNothing();
        RuleVerdict.of("NET-09", design("fence-over-cut-link", "  sites:", "  sites:\n    - {name: hub}", "to: annex, roundTrip: 1}",
                "to: hub, roundTrip: 1}\n    - {name: onward, from: hub, to: annex, roundTrip: 2}"))
                .finds(on("fibre", "onward", "main", "annex").stating("3.0"));
    }

    @Test
    void fencingDependsOnAManagedVm() {
        RuleVerdict.of("FEN-63", design("managed-server")).finds(on("resource.fence", "resource.vm").ofCase("loop"));
        RuleVerdict
                .of("FEN-63",
                        design("managed-server", "name: demo", "name: demo\n  sbd: {}\n  properties: {stonith-watchdog-timeout: 10s}"))
                .findsNothing();
    }

    @Test
    void anSbdDiskIsOnAManagedVm() {
        RuleVerdict.of("FEN-39", design("managed-server", "name: demo", "name: demo\n  sbd: {disks: [/dev/disk/by-id/sbd]}"))
                .finds(on("resource.vm").ofCase("loop"));
    }

    @Test
    void aServerWaitsForItsOwnStorage() {
        RuleVerdict.of("RES-01", design("managed-server")).findsNothing();
        RuleVerdict.of("RES-01", design("managed-server", "  constraints:", "  constraints:\n    - {order: o, first: data, then: vm}"))
                .finds(on("resource.data", "resource.vm").ofCase("storage"));
        RuleVerdict.of("RES-01", design("managed-server", "name: server,", "name: server, storage: [target],"))
                .finds(on("resource.vm").ofCase("storage"));
    }

    @Test
    void mostClusterNodesBootFromStorageOfTheCluster() {
        RuleVerdict.of("RES-01", design("managed-server", "{name: n2}, {name: n3}", "{name: kvm}", "  virtualMachines:",
                "  virtualMachines:\n    - {name: n2, host: kvm, storage: [target]}\n    - {name: n3, host: kvm, storage: [target]}"))
                .finds(on("node.n2", "resource.vm").ofCase("storage"), on("node.n3", "resource.vm").ofCase("storage"));
    }

    @Test
    void aRemoteNodeIsFarAlongAChainOfLinks() {
        Design design = design("fence-over-cut-link", "  sites:", "  sites:\n    - {name: hub}", "to: annex, roundTrip: 1}",
                "to: hub, roundTrip: 6}\n    - {name: onward, from: hub, to: annex, roundTrip: 6}", "    - {node: n3}\n", "",
                "  resources:", "  resources:\n    - {primitive: n3, agent: 'ocf:pacemaker:remote'}");
        RuleVerdict.of("REM-27", design).finds(on("resource.n3", "fibre", "onward").stating("12"));
    }

    @Test
    void aMirrorKeepsSbdDisksOutsideASite() {
        Function<String, Design> withMirrors = mirrors -> design("three-rooms", "      place: c", "      place: b", "[array-b]}", mirrors
                + "}, {name: second, device: /dev/sdb}", "disks: [", "disks: [/dev/sdb, /dev/sdc, ");
        RuleVerdict.of("DOM-04", withMirrors.apply("[array-b]")).findsNothing();
        RuleVerdict.of("DOM-04", withMirrors.apply("[]")).finds(on("a"));
    }
}
