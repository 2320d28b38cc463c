package org.quorate.rules.operation;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.failover.Drift;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.resources.Actions;
import org.quorate.finding.Severity;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.FixExemption;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.RequiredInputs;
import org.quorate.simulate.trial.PlacementTrials;

final class Ops03NoMovesLeft extends BuiltInRule {

    Ops03NoMovesLeft() {
        super(declare("OPS-03").inputs(RequiredInputs.CIB.only()).coverage(Coverage.PLACEMENT)
                .fixExemption(FixExemption.LIFTS_LEFTOVER_BAN));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        PlacementTrials trials = PlacementTrials.of(facts);
        return facts.topology().all(LocationConstraint.class)
                .filter(each -> each.name().startsWith("cli-ban-") || each.name().startsWith("cli-prefer-"))
                .map(each -> problem(facts, trials, each).fix(Remedy.remove(each)));
    }

    private static Problem problem(Facts facts, PlacementTrials trials, LocationConstraint left) {
        Facts without = Facts.of(facts.topology().withElements(facts.topology().elements().without(List.of(left.id()))));
        Problem problem = stranded(facts, without, left).orElseGet(() -> problem(left));
        return effect(left).filter(_ -> !isOverruled(facts, trials, left)).map(text -> problem.because(text + loosened(facts, without)))
                .orElse(problem);
    }

    /// Whether a move names a node on which its resource cannot run.
    private static boolean isOverruled(Facts facts, PlacementTrials trials, LocationConstraint left) {
        return left.place() instanceof LocationConstraint.OnNode(String name, Score score) && score.orZero() >= 0
                && left.resources().stream().flatMap(each -> facts.resources().find(each).stream()).anyMatch(
                        moved -> facts.nodes().find(name).filter(node -> trials.mayRunOn(moved, node)).isEmpty());
    }

    /// A ban that leaves one node, of several, ends all failover. So does one that leaves others only in standby or maintenance.
    private static Optional<Problem> stranded(Facts facts, Facts without, LocationConstraint left) {
        Optional<Resource> banned = left.subject() instanceof LocationConstraint.Named(String name) ? facts.resources().find(name)
                : Optional.empty();
        return banned.filter(resource -> failsOver(facts, resource)).flatMap(resource -> {
            List<String> open = open(facts, resource);
            Predicate<String> counts = node -> open.size() == 1 || facts.nodes().takesOver(node);
            List<String> last = open.stream().filter(counts).toList();
            if (last.size() != 1 || open(without, resource).stream().filter(counts).count() < 2) {
                return Optional.empty();
            }
            Problem problem = Problem.of("Constraint %s is left over from a manual move, so %s cannot fail over from %s."
                    .formatted(left.name(), resource.name(), last.getFirst()), left.id()).as(Severity.ERROR);
            return Optional.of(facts.nodes().setAside(open.stream().filter(counts.negate()).toList()).map(problem::because).orElse(problem));
        });
    }

    /// Instances do not move, but a promotion does; a fence device need not run.
    private static boolean failsOver(Facts facts, Resource resource) {
        return resource instanceof Clone clone ? clone.isPromotable()
                : !(resource instanceof Bundle) && facts.resources().primitives(resource).noneMatch(facts::isFenceDevice);
    }

    /// The nodes on which it may run, and be promoted.
    private static List<String> open(Facts facts, Resource resource) {
        List<String> unpromoted = facts.topology().all(LocationConstraint.class)
                .filter(each -> each.resources().contains(resource.name()) && each.role().filter(Actions::isPromoted).isPresent())
                .flatMap(each -> each.place() instanceof LocationConstraint.OnNode(String node, Score score) && score.orZero() <= -Score.LIMIT
                        ? Stream.of(node) : Stream.empty()).toList();
        return facts.locations().allowed(resource).stream().map(Node::name).filter(node -> !unpromoted.contains(node)).toList();
    }

    private static String loosened(Facts facts, Facts without) {
        return Drift.loose(without).size() > Drift.loose(facts).size()
                ? " Set resource-stickiness before you remove the constraint, or the resource may move." : "";
    }

    private static Problem problem(LocationConstraint left) {
        return Problem.of("Constraint %s is left over from a manual move.".formatted(left.name()), left.id());
    }

    private static Optional<String> effect(LocationConstraint left) {
        return left.subject() instanceof LocationConstraint.Named(String resource) && left.place() instanceof LocationConstraint.OnNode(String node, Score score)
                ? Optional.of((score.orZero() >= 0 ? "While the constraint exists, %s moves to %s whenever that node is available."
                        : left.role().filter(Actions::isPromoted).isPresent() ? "While the constraint exists, %s cannot be promoted on %s."
                        : "While the constraint exists, %s cannot run on %s.")
                        .formatted(resource, node)) : Optional.empty();
    }
}
