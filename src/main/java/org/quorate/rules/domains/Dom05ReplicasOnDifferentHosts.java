package org.quorate.rules.domains;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Lazy;
import org.quorate.analysis.Node;
import org.quorate.model.Primitive;
import org.quorate.model.Score;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.rules.ResourceRemedy;
import org.quorate.rules.Rule;
import org.quorate.simulate.quorum.QuorumOutlook;

final class Dom05ReplicasOnDifferentHosts implements Rule {

    private static final Score RATHER_NOT = Score.of(-1000);

    @Override
    public String id() {
        return "DOM-05";
    }

    @Override
    public Coverage coverage() {
        return Coverage.NOT_NEEDED;
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Lazy<List<Set<Node>>> survivors = new Lazy<>(() -> survivors(facts));
        return Replicas.of(facts).filter(replicas -> !replicas.areInDifferentPlaces(facts))
                .filter(replicas -> mayMeet(facts, replicas.first(), replicas.second()))
                .map(replicas -> problem(replicas, replicas.machines().stream().allMatch(machine -> hasRoom(facts, machine, survivors.get()))));
    }

    /// The cluster nodes that go on after each single failure.
    private static List<Set<Node>> survivors(Facts facts) {
        QuorumOutlook outlook = QuorumOutlook.of(facts);
        List<Node> all = facts.nodes().clusterNodes();
        return Stream.concat(
                all.stream().filter(lost -> outlook.afterLossOf(List.of(lost.name())).isQuorate()).map(lost -> all.stream().filter(node -> node != lost)),
                facts.failureDomains().all().stream().map(facts.failureDomains()::outage).filter(outage -> outlook.after(outage).isQuorate())
                        .map(outage -> all.stream().filter(outage::works)))
                .map(left -> left.collect(Collectors.toSet())).distinct().toList();
    }

    /// Whether a machine that must keep away from one more still finds a host wherever it finds one now. Pacemaker places one
    /// resource after the other, so each that it must avoid may have taken another host.
    private static boolean hasRoom(Facts facts, Primitive machine, List<Set<Node>> survivors) {
        long avoided = facts.colocations().bonds(facts.resources().outermost(machine)).stream().filter(bond -> !bond.together()).count() + 1;
        List<Node> hosts = facts.locations().allowedClusterNodes(machine);
        return survivors.stream().map(left -> hosts.stream().filter(left::contains).count()).allMatch(left -> left == 0 || left > avoided);
    }

    private static boolean mayMeet(Facts facts, Primitive one, Primitive other) {
        List<Node> hosts = facts.locations().allowedClusterNodes(one);
        return facts.colocations().apart(one.name(), other.name()).isEmpty() && facts.locations().allowedClusterNodes(other).stream()
                .anyMatch(hosts::contains);
    }

    private static Problem problem(Replicas replicas, boolean mandatory) {
        return Problem.of("%s and %s hold %s, and may run on one host."
                .formatted(replicas.first().name(), replicas.second().name(), replicas.service()),
                        replicas.first().id(), replicas.second().id())
                .fix(ResourceRemedy.colocate("Keep %s and %s apart%s".formatted(replicas.second().name(), replicas.first().name(), mandatory ? "" : " while there are enough hosts"),
                        replicas.second().name(), replicas.first().name(), mandatory ? Score.MINUS_INFINITY : RATHER_NOT));
    }
}
