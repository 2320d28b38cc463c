package org.quorate.simulate.whatif;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Verb;
import org.quorate.analysis.Facts;
import org.quorate.analysis.replicas.ReplicaSet;
import org.quorate.analysis.unknown.Gap;
import org.quorate.model.Primitive;
import org.quorate.simulate.StartState;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.NodeScore;
import org.quorate.simulate.schedule.RecordedRun;
import org.quorate.simulate.whatif.ObjectGap.Subjects;
import org.quorate.simulate.whatif.event.Prose;
import org.quorate.simulate.whatif.placement.Course;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.ReplicaRisk;
import org.quorate.simulate.whatif.state.ReplicaScores;
import org.quorate.simulate.whatif.state.ReplicaState;
import org.quorate.simulate.whatif.state.Replication;
import org.quorate.simulate.whatif.state.Warning;
import org.quorate.text.Names;

/// Lists the warnings and assumptions of a prediction that concern replicated data.
public final class ReplicaCaveats {

    private ReplicaCaveats() {
    }

    /// @param start the cluster before any event
    static List<Warning> warnings(ClusterCondition start, Course course, ClusterCondition after) {
        return Stream.concat(
                course.before().replication().takeovers(course.before(), course.plan().situation(), after.replication())
                        .flatMap(each -> dataLoss(each, course.decision().promotedIn(), after.running()).stream()),
                after.replication().states().stream().flatMap(each -> endState(start, each, after.running()).stream())).toList();
    }

    /// Returns the resources whose primary confirms no commits.
    public static Stream<String> hanging(Outcome outcome) {
        return outcome.warnings().stream().filter(Warning.Replicas.class::isInstance).map(Warning.Replicas.class::cast)
                .filter(each -> each.risk() == ReplicaRisk.COMMITS_WAIT).map(Warning.Replicas::resource);
    }

    private static Optional<Warning> dataLoss(Replication.Takeover takeover, ClusterState promotedIn, ClusterState end) {
        ReplicaState before = takeover.before();
        String to = takeover.to();
        if (isStale(takeover, to)) {
            return warning(ReplicaRisk.STALE_REPLICA_PROMOTED, before, List.of(to));
        }
        return warning(ReplicaRisk.STALE_REPLICA_TIED, before, tiedStaleNodes(takeover, promotedIn))
                .or(() -> warning(ReplicaRisk.COMMITS_MAY_BE_LOST, before, List.of(to))
                        .filter(_ -> !takeover.isClean()
                                && candidates(takeover, end).allMatch(node -> before.set().mayLag(takeover.from(), node))));
    }

    /// Returns the nodes of which the new primary has at least the data.
    private static Stream<String> candidates(Replication.Takeover takeover, ClusterState end) {
        ReplicaState before = takeover.before();
        if (!before.set().agent().is(AgentTrait.ELECTS_REPLICA)) {
            return Stream.of(takeover.to());
        }
        return new ReplicaScores(before, end).running().stream()
                .filter(node -> before.current().contains(node) && !node.equals(takeover.from()));
    }

    private static boolean isStale(Replication.Takeover takeover, String node) {
        boolean hasCaughtUp = takeover.isClean() && takeover.wasServing() && takeover.before().areLinked(takeover.from(), node);
        return !takeover.before().current().contains(node) && !hasCaughtUp;
    }

    /// Between equal scores the instance numbers decide, and these depend on the cluster's history.
    private static List<String> tiedStaleNodes(Replication.Takeover takeover, ClusterState promotedIn) {
        if (takeover.before().members().stream().noneMatch(node -> isStale(takeover, node))) {
            return List.of();
        }
        List<NodeScore> scores = RecordedRun.of(promotedIn, takeover.before().resource()).promotion();
        List<OptionalInt> winning = scores.stream().filter(each -> each.node().equals(takeover.to())).map(NodeScore::total).toList();
        return scores.stream().filter(each -> winning.contains(each.total())).map(NodeScore::node).filter(node -> isStale(takeover, node))
                .toList();
    }

    private static Optional<Warning> endState(ClusterCondition start, ReplicaState replicas, ClusterState state) {
        ReplicaScores now = new ReplicaScores(replicas, state);
        Optional<Warning> waiting =
                now.running().isEmpty() ? Optional.empty() : warning(ReplicaRisk.WAITS_FOR_REPLICAS, replicas, replicas.missing(state));
        if (!replicas.set().hasKnownRules()) {
            return waiting;
        }
        if (now.promoted().isEmpty()) {
            return now.refusal().flatMap(risk -> warning(risk, replicas, List.copyOf(now.running()))).or(() -> waiting);
        }
        if (now.commitsWait()) {
            return warning(ReplicaRisk.COMMITS_WAIT, replicas, now.promoted().stream().toList());
        }
        if (!now.canFailOver() && start.replication().known(replicas.resource())
                .filter(first -> new ReplicaScores(first, start.running()).canFailOver()).isPresent()) {
            return warning(ReplicaRisk.NO_FAILOVER, replicas, now.promoted().stream().toList());
        }
        return warning(ReplicaRisk.REPLICA_STALE, replicas,
                now.running().stream().filter(node -> !replicas.current().contains(node)).toList());
    }

    private static Optional<Warning> warning(ReplicaRisk risk, ReplicaState replicas, List<String> nodes) {
        return nodes.isEmpty() ? Optional.empty() : Optional.of(new Warning.Replicas(risk, replicas.resource(), nodes));
    }

    /// Covers only the resources whose roles or replication the outcome affects.
    static Stream<ObjectGap> gaps(Facts facts, Outcome outcome) {
        Replication replication = outcome.after().replication();
        return Stream.of(outcome.fates().stream().filter(Fate::isPromotedAnew).map(Fate::resource),
                replication.links().stream().filter(Replication.Link::isCut).map(Replication.Link::resource),
                outcome.warnings().stream()
                        .flatMap(each -> each instanceof Warning.Replicas own ? Stream.of(own.resource()) : Stream.empty()))
                .flatMap(names -> names).distinct()
                .flatMap(name -> replication.known(name).map(each -> assumptions(each.set()))
                        .orElseGet(() -> isWaiting(outcome, name) ? Stream.empty() : unknownRules(facts, name)));
    }

    /// The status has no score for an instance that starts later, or only one that its agent will replace.
    static Stream<ObjectGap> ofScores(Facts facts, Outcome outcome) {
        StartState start = StartState.of(facts);
        List<ObjectGap> gaps = new ArrayList<>();
        for (Fate fate : outcome.fates()) {
            if (fate.isPromotedAnew() && start.isImported() && fate.to().isPresent()
                    && !start.recovery().orElseThrow().status().allowsPromotion(fate.instance(), fate.to().get())) {
                String node = fate.to().get();
                gaps.add(new ObjectGap(List.of("score", node), fate.resource(), names -> assumedScore(names, node)));
            }
        }
        return gaps.stream();
    }

    private static Gap assumedScore(Subjects resources, String node) {
        return new Gap("the promotion score of %s on %s".formatted(resources.all(), node), "the usual one",
                "The status has no score that allows the promotion of %s on %s: assuming that the agent sets one"
                        .formatted(resources.some(), node));
    }

    private static boolean isWaiting(Outcome outcome, String resource) {
        return outcome.after().replication().states().stream()
                .anyMatch(each -> each.resource().equals(resource) && !each.awaited().isEmpty());
    }

    private static Stream<ObjectGap> unknownRules(Facts facts, String name) {
        boolean hasData = facts.resources().find(name).orElse(null) instanceof Primitive primitive
                && !facts.agent(primitive).is(AgentTrait.SELF_CONTAINED);
        return Stream.of(new ObjectGap(List.of("promotion rules"), name, names -> new Gap("the promotion rules of " + names.all(),
                "any running replica can be promoted",
                "The promotion rules of %s are unknown: assuming that any running replica can be promoted. Data loss is not predicted"
                        .formatted(names.some())))).filter(_ -> hasData);
    }

    private static Stream<ObjectGap> assumptions(ReplicaSet set) {
        String name = set.resource().name();
        List<ObjectGap> gaps = new ArrayList<>();
        List<String> open = set.nodes().stream()
                .filter(node -> set.specifiedMode(node).isEmpty() && !set.isWorker(node) && !set.primary().equals(Optional.of(node)))
                .toList();
        if (!open.isEmpty()) {
            String mode = set.mode(open.getFirst()).name().toLowerCase(Locale.ROOT);
            gaps.add(new ObjectGap(List.of("mode", mode, open), name, names -> new Gap("the replication mode of " + names.all(), mode,
                    "The replication mode of %s on %s is not specified: assuming %s".formatted(names.some(), Names.listed(open, Prose.MOST),
                            mode))));
        }
        String setup = set.agent().value(Verb.REPLICATION, "assumes").orElse("");
        if (!setup.isEmpty()) {
            gaps.add(new ObjectGap(List.of("setup", setup), name, names -> new Gap("the replication setup of " + names.all(), setup,
                    "The replication setup of %s is unknown: assuming that %s".formatted(names.some(), setup))));
        }
        if (set.nodes().stream().anyMatch(set::isWorker)) {
            gaps.add(new ObjectGap(List.of("standby hosts"), name, names -> new Gap("the standby hosts of " + names.all(), "none",
                    "The standby hosts of %s are unknown: assuming that a site needs all of its nodes".formatted(names.some()))));
        } else if (set.score("worker").isPresent() && set.count(_ -> true) > 2) {
            gaps.add(new ObjectGap(List.of("sites"), name, names -> new Gap("the sites of " + names.all(), "one for each node",
                    "No nodes of %s are known to share a site: assuming that each node holds a whole replica".formatted(names.some()))));
        }
        return gaps.stream();
    }
}
