package org.quorate.rules.nodes;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.finding.Severity;
import org.quorate.model.ClusterNode;
import org.quorate.model.Host;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.NearestName;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Nod07OneName extends BuiltInRule {

    Nod07OneName() {
        super(declare("NOD-07"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return Stream.concat(misspelt(facts), called(facts));
    }

    /// A node that runs nowhere, beside a host of almost the same name on which none runs.
    private static Stream<Problem> misspelt(Facts facts) {
        List<String> free = facts.topology().all(Host.class).filter(host -> facts.nodes().on(host.id()).isEmpty()).map(Host::name).toList();
        return facts.topology().all(ClusterNode.class).filter(node -> node.machine().isEmpty() && !free.contains(node.name()))
                .flatMap(node -> NearestName.of(node.name(), free).stream().map(host -> Problem
                        .of("No host has the name of node %s. Did you mean %s?"
                                .formatted(node.name(), host), node.id()).withCase("unknown-host")
                        // all that this node lacks comes with the right name
                        .meant(Remedy.remove(node))));
    }

    private static Stream<Problem> called(Facts facts) {
        return facts.topology().all(ClusterNode.class).filter(node -> !node.corosync().getOrDefault("name", node.name()).equals(node.name()))
                .map(node -> needed(facts, node).map(device -> problem(node).as(Severity.ERROR)
                        .because("Fence device %s knows only the CIB name, so it cannot fence the node."
                                .formatted(device.name()))).orElseGet(() -> problem(node)));
    }

    /// a fence device that knows the name in the CIB, and not the one that the node comes with
    private static Optional<FenceDevice> needed(Facts facts, ClusterNode node) {
        return facts.fencing().devices().stream().filter(device -> device.enabled() && device.reach(node.name()) == FenceDevice.Reach.YES
                && device.reach(node.corosync().getOrDefault("name", node.name())) == FenceDevice.Reach.NO).findFirst();
    }

    private static Problem problem(ClusterNode node) {
        return Problem.of("Node %s is named %s in corosync.conf.".formatted(node.name(), node.corosync().get("name")), node.id())
                .withCase("two-names")
                .because("Pacemaker uses the name from corosync.conf, so the CIB settings for %s do not apply to this node."
                        .formatted(node.name()))
                .fix(Remedy.change("Rename the node to %s in corosync.conf".formatted(node.name()), node.id(), ClusterNode.class,
                        each -> each.withCorosync(withoutName(each.corosync()))));
    }

    private static Map<String, String> withoutName(Map<String, String> options) {
        Map<String, String> rest = new LinkedHashMap<>(options);
        rest.remove("name");
        return rest;
    }
}
