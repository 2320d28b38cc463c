package org.quorate.rules.resources;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.ToldAttributes;
import org.quorate.analysis.resources.Actions;
import org.quorate.model.Clone;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.LocationConstraint;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.Placed;
import org.quorate.simulate.schedule.Role;
import org.quorate.simulate.schedule.Scheduler;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.text.Names;

/// Asks the scheduler whether constraints on the promoted role leave a node for it, also after the loss of the first one. OPS-03 and
/// OPS-08 speak of what commands and DRBD have left behind.
final class Res63AnotherCanBePromoted extends BuiltInRule {

    Res63AnotherCanBePromoted() {
        super(declare("RES-63"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Map<List<String>, ClusterState> rested = new HashMap<>();
        List<LocationConstraint> ofRole =
                facts.topology().all(LocationConstraint.class).filter(Res63AnotherCanBePromoted::isOfPromoted).toList();
        return facts.topology().all(Clone.class).filter(Clone::isPromotable).flatMap(clone -> held(clone)
                .or(() -> banned(facts, clone, ofRole, rested)).stream());
    }

    private static Optional<Problem> held(Clone clone) {
        return clone.meta("target-role").filter(role -> role.matches("(?i)Slave|Unpromoted"))
                .map(role -> Problem.of("%s is never promoted: its target-role is %s.".formatted(clone.name(), role), clone.id())
                        .withCase("target-role").at("target-role"));
    }

    /// @param rested the cluster at rest, by the nodes that it lacks
    private static Optional<Problem> banned(Facts facts, Clone clone, List<LocationConstraint> ofRole,
            Map<List<String>, ClusterState> rested) {
        List<LocationConstraint> bans = ofRole.stream().filter(each -> each.resources().contains(clone.name())).toList();
        if (bans.isEmpty() || clone.promotedMax() != 1 || bans.stream().anyMatch(ban -> isOfOthers(facts, ban))) {
            return Optional.empty();
        }
        ClusterState whole = rested.computeIfAbsent(List.of(), _ -> ClusterState.settled(SchedulingProblem.of(facts)));
        List<Placed> before = running(whole, clone);
        List<String> first = before.stream().filter(placed -> placed.role() == Role.PROMOTED).flatMap(placed -> placed.runsOn().stream())
                .distinct().toList();
        List<Placed> after =
                first.isEmpty() ? before : running(rested.computeIfAbsent(first, lost -> whole.without(lost).settled()), clone);
        if (after.isEmpty() || after.stream().anyMatch(placed -> placed.role() == Role.PROMOTED)) {
            return Optional.empty();
        }
        List<ElementId> subjects = Stream.concat(Stream.of(clone.id()), bans.stream().map(Element::id)).toList();
        return Optional.of(Problem.of(first.isEmpty() ? "%s is never promoted.".formatted(clone.name())
                : "%s can be promoted only on %s, so no replica takes over if that node fails."
                        .formatted(clone.name(), first.getFirst()), subjects)
                .withCase("banned")
                .because("The promoted role is restricted by %s.".formatted(Names.listed(bans.stream().map(Element::name).toList(), 3))));
    }

    private static List<Placed> running(ClusterState state, Clone clone) {
        Map<String, Placed> places = Scheduler.assign(state.problem(), state).places();
        return state.problem().instancesWithin(clone.name()).stream().flatMap(instance -> Stream.ofNullable(places.get(instance)))
                .filter(Placed::runs).toList();
    }

    private static boolean isOfPromoted(LocationConstraint location) {
        return location.role().filter(Actions::isPromoted).isPresent() || location.place() instanceof LocationConstraint.ByRules rules
                && rules.rules().stream().anyMatch(rule -> rule.role().filter(Actions::isPromoted).isPresent());
    }

    private static boolean isOfOthers(Facts facts, LocationConstraint location) {
        return location.isLeftByCommand() || location.name().startsWith("drbd-fence-by-")
                || ToldAttributes.asked(location).anyMatch(facts.toldAttributes().unknown()::contains);
    }
}
