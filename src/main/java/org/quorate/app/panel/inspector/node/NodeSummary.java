package org.quorate.app.panel.inspector.node;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.quorate.address.IpAddress;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.app.document.Meaning;
import org.quorate.app.document.UsualFailure;
import org.quorate.compose.fencing.FencingMethod;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Primitive;
import org.quorate.simulate.StartState;
import org.quorate.simulate.found.FoundEntry;
import org.quorate.simulate.found.FoundState;
import org.quorate.simulate.found.NodeCondition;
import org.quorate.simulate.quorum.state.QuorumState;
import org.quorate.simulate.sizing.Connection;
import org.quorate.simulate.sizing.Connections;
import org.quorate.simulate.sweep.Assurance;
import org.quorate.simulate.sweep.NodeFenceability;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.Predictions;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.impact.ServiceImpact;
import org.quorate.simulate.whatif.membership.PartitionOutcome;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// The content of a node's sections. Computing it runs the scheduler.
///
/// @param note the number of connections and the origin of their placement
/// @param found what is wrong with the node in the state as found
record NodeSummary(String name, String note, List<Peer> peers, List<Level> levels, String fencing, List<Effect> effects,
        List<FoundEntry> found) {

    /// The node at the other end of a connection.
    record Peer(String name, ElementId element, String detail) {
    }

    record Level(String index, String method, String devices, Verdict verdict) {
    }

    record Effect(String icon, String text) {
    }

    static NodeSummary of(Meaning meaning, Node node) {
        Facts facts = meaning.facts();
        Connections connections = Connections.of(facts);
        List<Peer> peers = peers(facts, connections, node);
        String source = connections.source() == Connections.Source.IMPORTED ? "as found" : "predicted";
        String count = node.isClusterNode() ? peers.size() + ", " : peers.isEmpty() ? "not connected, " : "";
        NodeFenceability fencing = NodeFenceability.of(facts, node);
        return new NodeSummary(node.name(), facts.origins().cib() ? count + source : "Unknown", peers,
                fencing.levels().stream().map(way -> level(facts, way)).toList(), fencing(fencing),
                effects(facts, WhatIf.of(facts), node),
                FoundState.shown(facts).stream().flatMap(state -> state.entries().stream())
                        .filter(entry -> entry.kind().isAboutNodes() && entry.subjects().contains(node.name()))
                        .map(entry -> new FoundEntry(entry.kind(), List.of(node.name()), entry.detail())).toList());
    }

    private static String fencing(NodeFenceability answer) {
        String name = answer.node().name();
        if (!answer.isNeeded()) {
            return name + " needs no fencing, because the cluster has only one cluster node.";
        }
        if (!(answer.row() instanceof FencingMatrix.WithHost guest)
                || (answer.isImpossible() && !answer.verdict().has(Verdict.Cause.HOST_NOT_FENCEABLE))) {
            return (answer.assurance() == Assurance.UNKNOWN ? "%s has unconfirmed fencing (%s)." : "%s %s.").formatted(name, answer
                    .brief());
        }
        List<String> hosts = guest.hosts().stream().filter(host -> !host.verdict().isPossible()).map(host -> host.node().name()).toList();
        return hosts.isEmpty() ? "Fenced by stopping %s.".formatted(guest.vm())
                : "Cannot be fenced while %s runs on a host that cannot be fenced: %s.".formatted(guest.vm(), Names.listed(hosts, 3));
    }

    private static List<Peer> peers(Facts facts, Connections connections, Node node) {
        if (!node.isClusterNode()) {
            return connections.find(node.name()).flatMap(Connection::holder).flatMap(facts.nodes()::find)
                    .map(holder -> new Peer(holder.name(), holder.element(), "holds the connection")).stream().toList();
        }
        Map<String, String> addresses = new HashMap<>();
        facts.remotes().forEach(remote -> {
            String host = remote.writtenAddress().orElse(remote.node().name());
            addresses.put(remote.node().name(), (IpAddress.isV6(host) ? "[" + host + "]" : host) + ":" + remote.port());
        });
        return connections.heldBy(node.name()).stream()
                .map(each -> new Peer(each.node(), each.element(), addresses.getOrDefault(each.node(), "bundle replica"))).toList();
    }

    private static Level level(Facts facts, FencingMatrix.Way way) {
        List<String> devices = way.cells().stream().map(FencingMatrix.Cell::device).toList();
        List<FencingMethod> methods = devices.stream().map(name -> facts.resources().find(name).orElse(null) instanceof Primitive device
                ? FencingMethod.of(facts.agent(device)) : name.equals(Fencing.WATCHDOG) ? FencingMethod.WATCHDOG : FencingMethod.OTHER)
                .distinct().toList();
        return new Level(way.level().map(FencingLevel::index).orElse("–"),
                (methods.size() == 1 ? methods.getFirst() : FencingMethod.OTHER).title(),
                String.join(", ", devices), way.verdict());
    }

    private static List<Effect> effects(Facts facts, WhatIf whatIf, Node node) {
        if (whatIf.refusal().isPresent()) {
            return List.of(new Effect("mdi2a-alert-octagon", whatIf.refusal().get() + "."));
        }
        Optional<NodeCondition> out = FoundState.shown(facts).flatMap(found -> found.condition(node.name()))
                .filter(condition -> condition == NodeCondition.UNCLEAN || condition == NodeCondition.OFFLINE);
        if (out.isPresent()) {
            return List.of(new Effect("mdi2i-information-outline",
                    "%s is already %s. Choose %s to predict its failure.".formatted(node.name(), out.get().word(),
                            StartState.ALL_NODES_UP)));
        }
        Outcome outcome =
                Predictions.of(whatIf).next(whatIf.running(),
                        List.of(UsualFailure.of(facts, Part.of(node.machine().orElse(node.element())))));
        List<Effect> effects = new ArrayList<>();
        if (node.isClusterNode()) {
            effects.add(new Effect("mdi2s-scale-balance", quorum(facts, outcome)));
        }
        if (!facts.origins().cib()) {
            effects.add(new Effect("mdi2h-help-circle-outline", "The impact on resources is unknown without the CIB."));
            return effects;
        }
        outcome.fenced().stream().filter(each -> !each.possible() && each.node().equals(node.name()))
                .forEach(each -> effects.add(new Effect("mdi2a-alert-octagon", each.node() + " cannot be fenced.")));
        Connections after = Connections.in(facts, outcome.after());
        List<Connection> held = Connections.in(facts, whatIf.running()).heldBy(node.name()).stream()
                .flatMap(each -> after.find(each.node()).stream()).toList();
        effect(held, each -> each.holder().isPresent() && each.kind() != Connection.Kind.REMOTE, "mdi2r-restart",
                "restarts on another node.", "guest nodes restart on other nodes.").ifPresent(effects::add);
        effect(held, each -> each.holder().isPresent() && each.kind() == Connection.Kind.REMOTE, "mdi2s-swap-horizontal",
                "reconnects to another node.", "remote nodes reconnect to other nodes.").ifPresent(effects::add);
        effect(held, each -> each.holder().isEmpty(), "mdi2a-alert-octagon", "stays unconnected.", "nodes stay unconnected.")
                .ifPresent(effects::add);
        effects.add(new Effect("mdi2c-cog-outline", "Impact: " + ServiceImpact.of(whatIf, outcome).result() + "."));
        return effects;
    }

    private static String quorum(Facts facts, Outcome outcome) {
        int votes = outcome.partitions().stream().mapToInt(PartitionOutcome::votes).max().orElse(0);
        QuorumState quorum = QuorumState.of(facts);
        return "Quorum is %s: %d of %s%s.".formatted(outcome.isQuorate() ? "kept" : "lost", votes, Count.of(quorum.total(), "vote"),
                quorum.assumedMark());
    }

    private static Optional<Effect> effect(List<Connection> held, Predicate<Connection> which, String icon, String one, String many) {
        List<Connection> some = held.stream().filter(which).toList();
        return some.stream().findFirst()
                .map(first -> new Effect(icon, some.size() == 1 ? first.node() + " " + one : some.size() + " " + many));
    }
}
