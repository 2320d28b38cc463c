package org.quorate.advice;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.RemoteWatchdogs;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.FailureKind;
import org.quorate.simulate.comparison.CellChange;
import org.quorate.simulate.comparison.ResultComparison;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.Requirement;
import org.quorate.simulate.goal.SpareTime;
import org.quorate.simulate.goal.cause.GoalCause;
import org.quorate.simulate.goal.search.Premises;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Groups;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// Asks for a design that meets all its goals.
final class GoalAim implements Aim {

    /// A cure for a site often also covers its racks, and so on. With a second switch, each switch needs only one feed.
    /// Returns and cold starts include the failures of hosts.
    private static final List<FailureKind> WIDEST_FIRST = List.of(FailureKind.SITE, FailureKind.RACK, FailureKind.NETWORK,
            FailureKind.POWER,
            FailureKind.STORAGE, FailureKind.HOST, FailureKind.CRASH, FailureKind.NODES, FailureKind.RETURN, FailureKind.COLD_START);

    @Override
    public List<Weakness> weaknesses(CheckedDesign design, Set<Object> settled) {
        List<GoalMiss> open =
                design.goals().misses().stream().filter(miss -> miss.isOpen() && !settled.contains(new GoalSymptom(miss).key())).toList();
        return GoalCause.forAdvice(design.facts(), open).stream().sorted(Comparator.comparingInt(GoalAim::rank))
                .map(cause -> new Weakness(cause.description(), cause.chain(), cause.misses().stream().map(GoalSymptom::new).toList()))
                .toList();
    }

    /// A goal that is missed without any failure comes first.
    private static int rank(GoalCause cause) {
        return cause.example().trial().failure().events().isEmpty() ? -1
                : cause.misses().stream().mapToInt(miss -> WIDEST_FIRST.indexOf(miss.kind())).min().orElseThrow();
    }

    private static int rank(GoalMiss miss) {
        return miss.trial().failure().events().isEmpty() ? -1 : WIDEST_FIRST.indexOf(miss.kind());
    }

    /// Only a design without symptoms needs its conditions, and the rules that cannot change a verdict.
    @Override
    public List<Symptom> symptoms(Weakness weakness, CheckedDesign before, CheckedDesign after) {
        Set<Object> wanted = weakness.keys();
        Set<GoalMiss> open = new LinkedHashSet<>();
        for (CellChange change : new ResultComparison(before.facts(), after.facts()).cells(before.goals(), after.misses())) {
            String service = change.old().orElse(change.now()).service().name();
            change.now().openMisses().stream().filter(miss -> wanted.contains(GoalSymptom.key(service, miss))).forEach(open::add);
            open.addAll(change.addedMisses());
        }
        // A service that does not even start hides all its other weaknesses. They get the order of the steps of a plan.
        boolean hidesOthers = weakness.misses().stream().anyMatch(miss -> miss.trial().failure().events().isEmpty());
        return open.stream().sorted(Comparator.comparingInt(miss -> hidesOthers ? rank(miss) : 0)).<Symptom>map(GoalSymptom::new).toList();
    }

    private static List<CellChange> changes(CheckedDesign before, CheckedDesign after) {
        return new ResultComparison(before.facts(), after.facts()).cells(before.goals(), after.goals());
    }

    @Override
    public Promise promise(Weakness weakness, CheckedDesign before, CheckedDesign after) {
        List<GoalCell> cured = changes(before, after).stream().filter(change -> change.old().filter(GoalAim::isMissed).isPresent())
                .map(CellChange::now).filter(cell -> !isMissed(cell)).distinct().toList();
        List<GoalCell> met = cured.stream().filter(GoalCell::isPromised).toList();
        List<GoalCell> unknown = cured.stream().filter(cell -> cell.is(GoalVerdict.UNKNOWN) && !cell.isConditional()).toList();
        List<String> sentences = new ArrayList<>();
        if (met.isEmpty()) {
            List<String> failures = weakness.misses().stream().map(miss -> miss.trial().failure())
                    .filter(failure -> !failure.events().isEmpty()).map(GoalFailure::label).distinct().toList();
            sentences.add(failures.isEmpty() ? "The goal is no longer missed while nothing fails."
                    : "The simulations of %s no longer miss the goal.".formatted(Ranges.sorted(failures)));
        }
        sentences.addAll(new Premises(after.facts()).of(after.goals(), met));
        remoteSbd(before.facts(), after.facts()).filter(_ -> !met.isEmpty()).ifPresent(sentences::add);
        return new Promise(sentences, met, unknown, conditions(met),
                unknown.stream().allMatch(cell -> hasOldDoubt(cell, before)),
                met.stream().flatMap(GoalAim::thinRecoveries).min(Comparator.comparingLong(Promise.Recovery::secondsLeft)));
    }

    static List<Assumption> conditions(List<GoalCell> met) {
        return met.stream().flatMap(cell -> cell.conditions().stream()).filter(Assumption::isOpen).distinct().toList();
    }

    /// Returns the cells whose verdict was unknown, and that are met afterwards, possibly on conditions.
    static List<GoalCell> removedDoubts(CheckedDesign before, CheckedDesign after) {
        return changes(before, after).stream().filter(change -> change.old().filter(old -> !old.isPromised()).isPresent())
                .map(CellChange::now).filter(GoalCell::isPromised).distinct().toList();
    }

    /// A step that sets up SBD on a remote node names this among its risks instead.
    private static Optional<String> remoteSbd(Facts before, Facts after) {
        List<String> nodes = remoteNodesWithSbd(after).stream().filter(remoteNodesWithSbd(before)::contains).toList();
        return nodes.isEmpty() ? Optional.empty()
                : Optional.of("Assuming that a watchdog and sbd run on %s: Pacemaker cannot verify sbd there.".formatted(Ranges.of(nodes)));
    }

    private static List<String> remoteNodesWithSbd(Facts facts) {
        return facts.nodes().all().stream().filter(node -> RemoteWatchdogs.needsSbd(facts, node)).map(Node::name).toList();
    }

    private static boolean isMissed(GoalCell cell) {
        return cell.is(GoalVerdict.NOT_MET);
    }

    private static boolean hasOldDoubt(GoalCell cell, CheckedDesign before) {
        return cell.isCutShort() || before.findings().stream()
                .anyMatch(old -> cell.finding().filter(each -> each.id().rule().equals(old.rule())).isPresent());
    }

    /// Returns one sentence for each set of services.
    static List<String> metGoals(List<GoalCell> met) {
        List<List<GoalCell>> byGoal = Groups.of(met, GoalAim::goal);
        List<String> sentences = new ArrayList<>();
        for (List<List<GoalCell>> sameServices : Groups.of(byGoal, GoalAim::services)) {
            List<GoalCell> examples = sameServices.stream().map(List::getFirst).toList();
            List<String> goals = Groups.of(examples, GoalAim::limits).stream().map(GoalAim::goals).toList();
            boolean hasRisks = sameServices.stream().flatMap(List::stream).anyMatch(cell -> cell.is(GoalVerdict.ACCEPTED));
            sentences.add("%s can %s%s.".formatted(services(sameServices.getFirst()), Names.listed(goals),
                    hasRisks ? ", apart from accepted risks" : ""));
        }
        return sentences;
    }

    private static String goal(GoalCell cell) {
        return cell.requirement().orElseThrow().text(cell.kind());
    }

    /// Returns equal values for goals that differ only in their kind of failure.
    private static String limits(GoalCell cell) {
        return cell.requirement().orElseThrow().text(FailureKind.HOST);
    }

    private static String goals(List<GoalCell> sameLimits) {
        return sameLimits.getFirst().requirement().orElseThrow().text(sameLimits.stream().map(GoalCell::kind).toList());
    }

    private static String services(List<GoalCell> cells) {
        return Ranges.sorted(cells.stream().map(cell -> cell.service().name()).toList());
    }

    /// A database without typical times needs an unknown part of the time that is left.
    private static Stream<Promise.Recovery> thinRecoveries(GoalCell cell) {
        Requirement goal = cell.requirement().orElseThrow();
        Requirement instant = new Requirement(goal.entry(), goal.mustSurvive(), Optional.of(0), goal.instances(), goal.duringMaintenance());
        List<Promise.Recovery> thin = new ArrayList<>();
        for (GoalTrial trial : goal.within().isPresent() ? cell.trials() : List.<GoalTrial>of()) {
            Optional<Downtime> time = trial.effect().downtime();
            Optional<SpareTime> spare = time.map(each -> SpareTime.of(each, goal.within().orElseThrow()));
            if (spare.filter(each -> each.seconds() >= 0 && (each.isTight() || time.orElseThrow().isPartial())).isPresent()) {
                thin.add(new Promise.Recovery(new GoalMiss(cell.service(), cell.kind(), instant, trial, Optional.empty()),
                        spare.orElseThrow().seconds()));
            }
        }
        return thin.stream();
    }

    @Override
    public boolean allowsWorseFailures() {
        return true;
    }
}
