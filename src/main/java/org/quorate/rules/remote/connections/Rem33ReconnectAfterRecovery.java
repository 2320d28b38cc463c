package org.quorate.rules.remote.connections;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.failover.Reconnection;
import org.quorate.analysis.fencing.availability.FencingTimes;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.values.Durations;
import org.quorate.fencing.ReconnectDefaults;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Group;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.ResourceRemedy;
import org.quorate.text.Ranges;

final class Rem33ReconnectAfterRecovery extends BuiltInRule {
    private static final String INTERVAL = Reconnection.INTERVAL;
    private static final String NONE = "none";

    /// @param interval in ms
    /// @param fencing in ms
    /// @param givesUp whether the node needs a cleanup after its attempts have failed
    private record EarlyAttempt(Primitive connection, long interval, long fencing, long round, boolean givesUp) {
    }

    Rem33ReconnectAfterRecovery() {
        super(declare("REM-33").warnsOfFailedRecovery().goalImpact(GoalImpact.SLOW_FENCING).caseImpact(GoalImpact.HARMLESS, NONE));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<EarlyAttempt> early = facts.nodes().of(Node.Kind.REMOTE).flatMap(node -> earlyAttempt(facts, node).stream()).toList();
        if (early.isEmpty() || !facts.fencing().isEnabled()) {
            return Stream.empty();
        }
        Set<String> nodes = nodesWithMovableResources(facts);
        List<EarlyAttempt> harmful = early.stream().filter(each -> each.givesUp() || nodes.contains(each.connection().name())).toList();
        return Problem.byCause(harmful, each -> each.interval() == 0 ? List.of(each.givesUp(), advised(each))
                : List.of(each.interval(), each.fencing(), advised(each)), Rem33ReconnectAfterRecovery::problem);
    }

    private static Optional<EarlyAttempt> earlyAttempt(Facts facts, Node remote) {
        // An interval has no effect on a monitor with on-fail.
        return Reconnection.of(facts, remote.name()).filter(each -> each.isWanted() && each.onLoss() == Reconnection.Response.DEFAULT)
                .map(each -> new EarlyAttempt(each.connection(), each.interval(), new FencingTimes(facts).untilLastResort(remote),
                        each.round(each.holders().size()), each.interval() == 0 && !each.returnsByItself()))
                .filter(each -> each.interval() <= each.fencing());
    }

    /// A standby node counts too, because it has the resource after one failover.
    private static Set<String> nodesWithMovableResources(Facts facts) {
        Set<String> nodes = new HashSet<>();
        for (Resource resource : facts.resources().topLevel().toList()) {
            boolean isMovable = (resource instanceof Group || resource instanceof Primitive)
                    && facts.resources().primitives(resource)
                            .noneMatch(each -> facts.isFenceDevice(each) || facts.isRemoteConnection(each));
            List<Node> places = isMovable ? facts.colocations().places(resource, facts.locations()) : List.of();
            if (places.size() > 1) {
                places.forEach(node -> nodes.add(node.name()));
            }
        }
        return nodes;
    }

    private static Problem problem(List<EarlyAttempt> alike) {
        EarlyAttempt first = alike.getFirst();
        List<Primitive> connections = alike.stream().map(EarlyAttempt::connection).toList();
        String names = Ranges.ifMany(connections.stream().map(Primitive::name).toList());
        String advised = advised(first);
        Edit fix = Edit.of("Set %s=%s on %s".formatted(INTERVAL, advised, names), design -> withInterval(design, connections, advised));
        List<ElementId> subjects = connections.stream().map(Primitive::id).toList();
        if (first.interval() == 0) {
            Problem problem = Problem
                    .of("%s of %s is not set, so Pacemaker reconnects right after fencing.".formatted(INTERVAL, names), subjects)
                    .withCase(NONE).at(INTERVAL).because("Resources can then wait for the attempts, instead of starting on another node.");
            return (first.givesUp() ? problem.because("A host that boots slowly stays out of the cluster until a cleanup.") : problem)
                    .fix(fix);
        }
        String text = "%s of %s is %s, but fencing can take %s."
                .formatted(INTERVAL, names, Durations.seconds(first.interval()), Durations.seconds(first.fencing()));
        return Problem.of(text, subjects).at(INTERVAL)
                .because("Resources can then wait for the lost node to reconnect, instead of starting on another node.")
                .fix(fix);
    }

    private static String advised(EarlyAttempt attempt) {
        return ReconnectDefaults.interval(attempt.round(), attempt.fencing());
    }

    private static Design withInterval(Design design, List<Primitive> connections, String interval) {
        Design changed = design;
        for (Primitive connection : connections) {
            changed = ResourceRemedy.setParameter(connection, INTERVAL, interval).apply(changed);
        }
        return changed;
    }
}
