package org.quorate.rules.network;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.votes.Totem;
import org.quorate.finding.Severity;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.FailureKind;
import org.quorate.model.Resource;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.RequirementRule;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.Requirements;
import org.quorate.simulate.goal.cause.GoalCause;

final class Net07TokenFitsGoal extends BuiltInRule implements RequirementRule {

    private static final int LONG = 10_000;

    /// Other kinds of failure cost a node only where redundancy is missing, which the simulation decides.
    private static final List<FailureKind> NODE_LOSSES = List.of(FailureKind.HOST, FailureKind.RACK, FailureKind.SITE, FailureKind.NODES);

    Net07TokenFitsGoal() {
        super(declare("NET-07").coverage(Coverage.NOT_NEEDED));
    }

    @Override
    public Stream<Problem> check(Facts facts, Requirements required) {
        Totem totem = facts.totem();
        Optional<Integer> goal = required.within(NODE_LOSSES, service -> waitsForCorosync(facts, service));
        if (goal.filter(seconds -> totem.detection() > seconds * 1000L).isPresent()) {
            return Stream.of(shortened(problem(totem, "Corosync takes %s to detect a node failure, but the failover goal is %d s."
                    .formatted(seconds(totem.detection()), goal.get())), facts, goal.get()).as(Severity.ERROR));
        }
        boolean isAsked = facts.platform().filter(platform -> totem.token() <= platform.token()).isPresent();
        return totem.effective() < LONG || isAsked || facts.nodes().clusterNodes().size() < 2 ? Stream.empty()
                : Stream.of(problem(totem, "Corosync takes %s to detect a node failure, which delays every failover."
                        .formatted(seconds(totem.detection()))));
    }

    @Override
    public boolean predicts(Facts facts, GoalCause missed) {
        GoalMiss miss = missed.example();
        return missed.isTooSlow() && NODE_LOSSES.contains(miss.kind()) && waitsForCorosync(facts, miss.service().name())
                && miss.requirement().within().orElseThrow() * 1000L < facts.totem().detection();
    }

    /// A plain clone continues on its other nodes, and Corosync does not watch remote nodes.
    private static boolean waitsForCorosync(Facts facts, String name) {
        Resource service = facts.resources().find(name).orElseThrow();
        boolean continues = service instanceof Bundle || (service instanceof Clone clone && !clone.isPromotable());
        return !continues && facts.locations().allowed(service).stream().anyMatch(node -> node.kind() != Node.Kind.REMOTE);
    }

    private static Problem problem(Totem totem, String message) {
        return Problem.of(message)
                .at("token").because("The token timeout is %s (%d ms, plus %d ms for each node beyond the second), and consensus adds %s."
                .formatted(seconds(totem.effective()), totem.token(), totem.coefficient(), seconds(totem.consensus())));
    }

    private static String seconds(long millis) {
        return String.format(Locale.ROOT, "%.1f s", millis / 1000.0);
    }

    /// offered where the token timeout without the coefficient, with consensus after it, meets the goal
    private static Problem shortened(Problem problem, Facts facts, int goal) {
        boolean enough = facts.totem().token() * 2.2 <= goal * 1000L && !facts.totem().consensusWritten();
        return enough ? problem.fix(Remedy.setTotemOption("token_coefficient", "0")) : problem;
    }
}
