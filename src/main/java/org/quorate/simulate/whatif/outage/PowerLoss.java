package org.quorate.simulate.whatif.outage;

import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Outage;
import org.quorate.simulate.quorum.VoteState;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.FormerPrimary;

/// Creates the state in which the nodes boot after a total power loss. Nothing runs, and the votes and fail counts are forgotten.
///
/// Source: votequorum(5) (`wait_for_all`); lib/pengine/unpack.c (`handle_startup_fencing`)
record PowerLoss(Facts facts) {

    /// Failed parts stay down. So do nodes that were shut down or fenced, unless no node was left.
    Failures after(ClusterCondition before) {
        StartCircles circles = StartCircles.of(facts);
        Set<Part> failed = new LinkedHashSet<>(before.failed());
        circles.resources().forEach(resource -> failed.add(Part.of(resource.id())));
        Outage outage = FaultTree.of(facts).outage(failed, before.unreachable());

        Set<String> absent = new LinkedHashSet<>(before.up().isEmpty() ? Set.of() : before.down());
        facts.nodes().clusterNodes().stream().filter(node -> !outage.works(node) || circles.nodes().contains(node))
                .forEach(node -> absent.add(node.name()));
        Set<String> unseen = facts.fencing().fencesUnseenNodes() ? absent : Set.of();

        Set<String> all = facts.nodes().clusterNodes().stream().map(Node::name).collect(Collectors.toSet());
        ClusterState off = ClusterState.fresh(before.running().problem()).without(all).limitedBy(before.running().limits());
        Set<FormerPrimary> former = new LinkedHashSet<>(before.former());
        FormerPrimary.locked(facts, before.replication()).forEach(former::add);
        ClusterCondition booting = new ClusterCondition(failed, absent, before.standby(), before.maintenance(), before.tickets(),
                before.split(), unseen, Set.of(), VoteState.down(before.votes().rules()), off, Map.of(), Set.of(), Map.of(), former,
                before.replication().afterLossOf(all, off), before.unreachable(), before.paths());
        return Failures.of(booting, outage);
    }
}
