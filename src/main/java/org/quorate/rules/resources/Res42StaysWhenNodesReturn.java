package org.quorate.rules.resources;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.resources.Actions;
import org.quorate.finding.Severity;
import org.quorate.model.Bundle;
import org.quorate.model.CibBoolean;
import org.quorate.model.Clone;
import org.quorate.model.Constraint;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.simulate.trial.PlacementTrials;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// A preference that outweighs the stickiness interrupts a service twice for each failure. RES-13 speaks of virtual machines, and OPS-03 of
/// what commands have left behind.
final class Res42StaysWhenNodesReturn extends BuiltInRule {

    Res42StaysWhenNodesReturn() {
        super(declare("RES-42").coverage(Coverage.WARNINGS));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        PlacementTrials trials = PlacementTrials.of(facts);
        List<Return> all = facts.resources().topLevel().flatMap(resource -> of(facts, trials, resource).stream()).toList();
        return Stream.concat(promoted(facts, trials),
                Stream.of(true, false).map(isUnset -> all.stream().filter(each -> each.isUnset() == isUnset).toList())
                        .filter(alike -> !alike.isEmpty())
                        .map(alike -> Problem.alike(alike.stream().map(Return::resource).toList(),
                                some -> problem(facts, only(alike, some)))));
    }

    private static List<Return> only(List<Return> returns, List<? extends Resource> resources) {
        Set<ElementId> ids = resources.stream().map(Resource::id).collect(Collectors.toSet());
        return returns.stream().filter(each -> ids.contains(each.resource().id())).toList();
    }

    /// No score of an agent and no stickiness outweighs INFINITY.
    private static Stream<Problem> promoted(Facts facts, PlacementTrials trials) {
        List<Problem> problems = new ArrayList<>();
        for (LocationConstraint each : facts.topology().all(LocationConstraint.class).toList()) {
            if (each.role().filter(Actions::isPromoted).isPresent() && !each.isLeftByCommand()
                    && each.place() instanceof LocationConstraint.OnNode(String node, Score score) && score.orZero() >= Score.LIMIT) {
                each.resources().stream().filter(name -> isPromotedAgain(facts, trials, name, node))
                        .forEach(name -> problems.add(promotion(each, name, node)));
            }
        }
        return problems.stream();
    }

    private static boolean isPromotedAgain(Facts facts, PlacementTrials trials, String name, String node) {
        Optional<Clone> clone = facts.topology().named(Clone.class, name).filter(Clone::isPromotable);
        Optional<Node> home = facts.nodes().find(node);
        return clone.isPresent() && home.isPresent() && trials.failsBack(clone.get(), home.get(), true).orElse(true);
    }

    private static Problem promotion(LocationConstraint preference, String clone, String node) {
        return Problem.of("The promoted role of %s fails back to %s as soon as that node returns.".formatted(clone, node), preference.id())
                .withCase("promotion").as(Severity.INFO)
                .because("%s has score INFINITY, so each node failure causes a second outage.".formatted(preference.name()));
    }

    /// @param home    to which it returns
    /// @param drawn   by how much it prefers that to another node
    /// @param held    its stickiness
    /// @param isUnset whether nobody has said how sticky it is
    private record Return(Resource resource, Node home, int drawn, int held, boolean isUnset) {
    }

    private static Optional<Return> of(Facts facts, PlacementTrials trials, Resource resource) {
        List<Primitive> parts = facts.resources().primitives(resource).toList();
        boolean moves = !(resource instanceof Clone) && !(resource instanceof Bundle) && !parts.isEmpty()
                && parts.stream().noneMatch(each -> facts.isFenceDevice(each) || facts.isRemoteConnection(each)
                        || each.machine().isPresent()
                        || each.meta("allow-migrate").filter(CibBoolean::isTrue).isPresent());
        List<Node> allowed = moves ? facts.locations().allowed(resource) : List.of();
        if (allowed.size() < 2 || facts.locations().preferred(resource).isEmpty()
                || facts.locations().of(resource).stream().anyMatch(Constraint::isLeftByCommand)) {
            return Optional.empty();
        }
        List<Node> ranked = allowed.stream().sorted(Comparator.comparingInt(node -> -score(facts, resource, node))).toList();
        int least = score(facts, resource, ranked.getLast());
        int second = score(facts, resource, ranked.get(1));
        int held = Stickiness.of(facts, resource);
        List<Node> drawing = ranked.stream().filter(node -> score(facts, resource, node) - least > held).toList();
        if (drawing.isEmpty()) {
            return Optional.empty();
        }
        // Colocations and capacity can keep a resource off the node with its highest score.
        Set<String> present = trials.startNodes(resource);
        boolean isUnset = parts.stream().allMatch(each -> Stickiness.written(facts, each).isEmpty());
        return drawing.stream().filter(node -> present.contains(node.name()) || node.equals(ranked.getFirst()))
                .filter(node -> trials.failsBack(resource, node, false).orElse(score(facts, resource, node) - second > held)).findFirst()
                .map(home -> new Return(resource, home, score(facts, resource, ranked.getFirst()) - least, held, isUnset));
    }

    private static int score(Facts facts, Resource resource, Node node) {
        return facts.locations().score(resource, node).orElse(0);
    }

    private static Problem problem(Facts facts, List<Return> alike) {
        Return first = alike.getFirst();
        String names = Names.listed(alike.stream().map(each -> each.resource().name()).toList(), 3);
        Problem problem = Problem.of(alike.size() == 1 ? "%s fails back to %s as soon as that node returns, which causes a second outage."
                .formatted(names, first.home().name())
                : "%s fail back as soon as their preferred nodes return, which causes a second outage."
                        .formatted(names),
                alike.stream().map(each -> each.resource().id()).toList())
                .withCase("failback").as(first.isUnset() ? Severity.WARNING : Severity.INFO);
        List<String> constraints =
                alike.stream().flatMap(each -> facts.locations().of(each.resource()).stream()).map(Element::name).distinct()
                        .toList();
        Problem explained = problem.because("%s %s a higher score than the stickiness%s.".formatted(Names.listed(constraints, 3),
                Count.form(constraints.size(), "has", "have"),
                alike.stream().allMatch(each -> each.held() == 0) ? " (0)" : alike.size() == 1 ? " (" + first.held() + ")" : ""));
        // More stickiness would also prevent the moves that a time-based rule asks for.
        boolean isScheduled =
                alike.stream().flatMap(each -> facts.locations().of(each.resource()).stream()).anyMatch(TimedPreferences::schedulesMove);
        return isScheduled || alike.stream().anyMatch(each -> each.drawn() >= Score.LIMIT / 2) ? explained
                : explained.choice("Raise the stickiness of %s".formatted(names),
                        alike.stream().map(each -> Remedy.setMeta(each.resource(), Stickiness.OPTION,
                                Integer.toString(2 * each.drawn()))).reduce(Edit::then).orElseThrow());
    }
}
