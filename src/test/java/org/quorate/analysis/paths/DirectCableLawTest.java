package org.quorate.analysis.paths;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.DirectCable;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.edit.DirectCables;

/// A node with direct cables reaches exactly the nodes to whose host one of them is intact, and nothing else in that network.
class DirectCableLawTest {

    private static final int HOSTS = 4;
    private static final String DESIGN = """
            quorate: 9
            topology:
              sites: [{name: s1..s4}]
              networks: [{name: ring, purpose: cluster, subnet: 10.0.0.0/24}, {name: lan, purpose: service, subnet: 10.0.1.0/24}]
              switches: [{name: sw}]
              hosts: [{name: h1..h4, place: "s{n}", ports: [{network: lan, through: sw}]}]
              virtualMachines: [{name: v1..v4, host: "h{n}", ports: [{network: ring}]}]
            cluster:
              corosync: {links: [{number: 0, network: ring}]}
              quorumDevices: [{name: qnetd, net: {host: 10.0.0.99}}]
              nodes: [{node: n1..n4, machine: "h{n}", addresses: ["10.0.0.{n}"]}]
            """;

    @Test
    void onlyAnIntactCableBetweenRunningHostsCarriesTraffic() throws UnusableFileException {
        List<String> wrong = new ArrayList<>();
        for (long seed : LongStream.range(0, 200).toArray()) {
            wrong.addAll(wrongPaths(new Random(seed)).stream().map(path -> "seed " + seed + ": " + path).toList());
        }
        assertThat(wrong).isEmpty();
    }

    private static List<String> wrongPaths(Random random) throws UnusableFileException {
        String text = random.nextBoolean() ? DESIGN : DESIGN.replace("machine: \"h", "machine: \"v");
        Design design = cabled(DesignText.parse("law", text).design(), random);
        Facts facts = Facts.of(design.topology());
        List<DirectCable> cables = DirectCable.all(facts.topology());
        List<Part> failed = FaultTree.of(facts).parts().stream().filter(part -> canFail(part, facts) && random.nextInt(6) == 0).toList();
        Outage outage = FaultTree.of(facts).outage(failed);
        List<String> wrong = new ArrayList<>();
        for (Node from : facts.nodes().clusterNodes()) {
            List<DirectCable> own = cables.stream().filter(cable -> endsAt(cable, from)).toList();
            if (own.isEmpty()) {
                continue;
            }
            if (Routes.of(facts).of(Flows.of(facts).quorumDevice(from).orElseThrow()).isOpen(outage)) {
                wrong.add(from.name() + " reaches qnetd");
            }
            for (Node to : facts.nodes().clusterNodes().stream().filter(node -> !node.equals(from)).toList()) {
                boolean isCabled = own.stream().anyMatch(cable -> endsAt(cable, to) && isIntact(cable, failed));
                Route.Status status = Routes.of(facts).of(Flows.of(facts).membership(to, from).getFirst()).state(outage).status();
                if (status != (isCabled ? Route.Status.WORKS : Route.Status.CUT)) {
                    wrong.add("%s to %s is %s after %s".formatted(to.name(), from.name(), status, failed));
                }
            }
        }
        return wrong;
    }

    private static Design cabled(Design uncabled, Random random) {
        List<Host> hosts = uncabled.topology().all(Host.class).toList();
        Design design = uncabled;
        for (int left = random.nextInt(1, 8); left > 0; left--) {
            int one = random.nextInt(HOSTS);
            int other = (one + random.nextInt(1, HOSTS)) % HOSTS;
            design = DirectCables.connect(hosts.get(one), hosts.get(other), ElementId.of("ring")).apply(design);
        }
        return design;
    }

    /// The switch, the hosts and their ports.
    private static boolean canFail(Part part, Facts facts) {
        boolean isOfHost = facts.topology().find(part.element(), Host.class).isPresent();
        return part.equals(Part.of(ElementId.of("sw"))) || (isOfHost && (part.aspect() == Part.Aspect.WHOLE || part.aspect()
                == Part.Aspect.PORT));
    }

    private static boolean endsAt(DirectCable cable, Node node) {
        return cable.ends().stream().anyMatch(end -> end.host().name().equals(node.name().replace('n', 'h')));
    }

    private static boolean isIntact(DirectCable cable, List<Part> failed) {
        return cable.ends().stream().noneMatch(end -> failed.contains(Part.port(end)) || failed.contains(Part.of(end.host().id())));
    }
}
