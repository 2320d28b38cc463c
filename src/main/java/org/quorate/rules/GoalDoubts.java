package org.quorate.rules;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.faults.KnownFaults;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.FailureKind;
import org.quorate.model.Pdu;
import org.quorate.model.PowerFeed;
import org.quorate.model.Rack;
import org.quorate.model.Settings;
import org.quorate.model.Site;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.goal.GoalFinding;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.GoalService;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.search.GoalSearch;
import org.quorate.simulate.goal.search.Overloads;
import org.quorate.simulate.goal.search.StepGoals;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.impact.ServiceEffect;

/// Corrects the simulated verdicts by the findings, as their [GoalImpact] specifies. A service that never works, or is proved not to
/// fit, misses its goal. A doubt makes the verdicts that it can affect unknown while its finding is open, and accepted otherwise.
final class GoalDoubts {

    /// @param finding    with the severity that its rule gives it
    /// @param acceptance see [GoalFinding]
    record Known(Finding finding, Optional<String> acceptance) {

        static List<Known> in(CheckResult result) {
            return Stream.concat(result.findings().stream().map(each -> new Known(each, Optional.empty())),
                    result.muted().stream().map(each -> new Known(each.finding(), Optional.of(each.reason())))).toList();
        }
    }

    private record Doubt(DoubtScope scope, GoalFinding finding) {

        boolean lacksCapacity() {
            return DoubtScope.lacksCapacity(scope.finding());
        }
    }

    private final Facts facts;
    private final List<Settings.Waiver> waivers;
    private final List<Doubt> doubts = new ArrayList<>();
    /// The open findings that keep a resource from working.
    private final List<Doubt> faults = new ArrayList<>();
    private final AcceptedFaults acceptedFaults;
    private final Map<String, List<Doubt>> byService = new HashMap<>();

    /// @param findings those that pass [#counts]: the open ones first, then the worst first
    /// @param waivers  those that have not expired
    GoalDoubts(Facts facts, Rules rules, List<Known> findings, List<Settings.Waiver> waivers) {
        this.facts = facts;
        this.waivers = waivers;
        acceptedFaults = new AcceptedFaults(facts, rules, findings);
        for (Known known : findings) {
            for (DoubtScope scope : DoubtScope.of(facts, rules, known.finding()).toList()) {
                if (scope.impact().decides() && known.acceptance().isEmpty()) {
                    faults.add(new Doubt(scope, new GoalFinding(known.finding().id(), scope.finding().message(), Optional.empty())));
                }
                if (scope.impact().isDoubt() && !scope.finding().has(Trait.NO_GOAL)) {
                    doubts.add(new Doubt(scope, new GoalFinding(known.finding().id(), scope.finding().message(), known.acceptance())));
                }
            }
        }
    }

    static boolean counts(Rule rule, Severity severity, Rules known, Facts facts) {
        return mayCount(rule, severity, known, facts)
                && known.page(rule.id()).filter(page -> page.kind() == RulePage.Kind.CHECK).isPresent();
    }

    /// The same without the rule's page, because reading the pages of all rules would slow every check down.
    static boolean mayCount(Rule rule, Severity severity, Rules known, Facts facts) {
        return !known.isCustom(rule) && !(rule instanceof GoalRule) && rule.coverage(facts).isDoubt(severity)
                && (severity == Severity.ERROR || rule.declaration().warnsOfFailedRecovery);
    }

    /// Whether a service must survive, and has no open counterexample that is independent of all findings.
    static boolean canChange(GoalCell cell, Facts facts) {
        return cell.mustSurvive() && (!cell.is(GoalVerdict.NOT_MET)
                || !KnownFaults.of(facts).isEmpty() || !Overloads.of(facts).misses(cell, List.of()).isEmpty());
    }

    /// @param searched returns the same matrix for other facts of the design
    GoalMatrix apply(GoalMatrix matrix, GoalSearch search, Function<Facts, GoalMatrix> searched) {
        Map<FailureKind, ColumnDoubts> columns = new EnumMap<>(FailureKind.class);
        matrix.columns().forEach(column -> columns.put(column.kind(), new ColumnDoubts(column, search)));
        return matrix.withCells(acceptedFaults.cells(matrix, searched).stream()
                .map(cell -> canChange(cell, facts) ? apply(cell, Objects.requireNonNull(columns.get(cell.kind()))) : cell)
                .map(this::withCause).toList());
    }

    private GoalCell withCause(GoalCell cell) {
        boolean isBroken = cell.is(GoalVerdict.NOT_MET)
                && cell.worst().filter(trial -> trial.effect().state() == ServiceEffect.State.BROKEN).isPresent();
        return faults.stream().filter(fault -> isBroken && fault.scope().concerns(cell.service().resource())).findFirst()
                .map(fault -> cell.causedBy(fault.finding())).orElse(cell);
    }

    /// Corrects the verdict for one simulated failure in the same way.
    ///
    /// @param steps the last one or two are the failure, and its return
    StepGoals.Result apply(StepGoals.Result simulated, List<Outcome> steps) {
        StepGoals.Result result = acceptedFaults.result(simulated, steps);
        if (!result.requirement().mustSurvive() || result.verdict() == GoalVerdict.NOT_MET) {
            return result;
        }
        Optional<ServiceEffect> broken = brokenEffect(result.service());
        if (broken.isPresent()) {
            return result.with(waiver(result.service()).isPresent() ? GoalVerdict.ACCEPTED : GoalVerdict.NOT_MET, broken.get().doubt());
        }
        List<FencingOutcome> fenced = steps.stream().flatMap(step -> step.fenced().stream()).toList();
        for (Doubt doubt : about(result.service())) {
            // Overloads are part of the result already.
            if (!doubt.lacksCapacity() && (!doubt.scope().needsNodeLoss() || fenced.stream().anyMatch(doubt.scope()::mattersFor))) {
                GoalVerdict verdict = doubt.finding().isOpen() ? GoalVerdict.UNKNOWN : GoalVerdict.ACCEPTED;
                return result.verdict() == GoalVerdict.UNKNOWN ? result : result.with(verdict, Optional.of(doubt.finding().text()));
            }
        }
        return result;
    }

    /// Returns the state of a service that an open finding keeps from working.
    private Optional<ServiceEffect> brokenEffect(GoalService service) {
        return about(service).stream().filter(doubt -> doubt.scope().impact() == GoalImpact.NEVER_WORKS && doubt.finding().isOpen())
                .filter(doubt -> doubt.scope().isNeededBy(service.resource())).findFirst()
                .map(doubt -> new ServiceEffect(ServiceEffect.State.BROKEN, Optional.empty(), 0, List.of(), false,
                        Optional.of(doubt.finding().message())));
    }

    private Optional<Settings.Waiver> waiver(GoalService service) {
        return waivers.stream().filter(each -> each.rule().equals(GoalMiss.RULE) && GoalFailure.NONE.isAccepted(service, each)).findFirst();
    }

    private GoalCell apply(GoalCell simulated, ColumnDoubts column) {
        GoalService service = simulated.service();
        Optional<ServiceEffect> broken = brokenEffect(service).filter(_ -> !simulated.is(GoalVerdict.NOT_MET));
        if (broken.isPresent()) {
            GoalTrial trial = new GoalTrial(service.name(), List.of(), "", GoalFailure.NONE, broken.get());
            return simulated.withMisses(
                    List.of(new GoalMiss(service, simulated.kind(), simulated.requirement().orElseThrow(), trial, waiver(service))));
        }
        List<Doubt> relevant = about(service).stream()
                .filter(doubt -> includes(simulated.kind(), doubt.scope().finding()) && column.canAffect(doubt.scope(), simulated))
                .toList();
        boolean isShortageAccepted =
                relevant.stream().filter(Doubt::lacksCapacity).findFirst().filter(doubt -> !doubt.finding().isOpen()).isPresent();
        List<GoalMiss> proved = isShortageAccepted ? List.of() : Overloads.of(facts).misses(simulated, waivers);
        GoalCell cell = simulated.withMisses(proved);
        boolean isPromise = cell.is(GoalVerdict.MET) || cell.is(GoalVerdict.ACCEPTED) || cell.isConditional();
        // Once its counterexamples are accepted, a shortage leaves no doubt.
        GoalCell doubted = relevant.stream().filter(doubt -> isPromise && (proved.isEmpty() || !doubt.lacksCapacity())).findFirst()
                .map(doubt -> cell.with(doubt.finding())).orElse(cell);
        boolean isSettled = !isPromise || isShortageAccepted || doubted.finding().filter(GoalFinding::isOpen).isPresent();
        return isSettled ? doubted : Overloads.of(facts).doubt(simulated, waivers).map(doubted::with).orElse(doubted);
    }

    /// A lack of capacity after the loss of a site, rack or power source does not concern smaller failures.
    private boolean includes(FailureKind kind, Finding finding) {
        if (!DoubtScope.lacksCapacity(finding)) {
            return true;
        }
        return switch (facts.topology().find(finding.subjects().getFirst()).orElse(null)) {
            case Site _ -> kind == FailureKind.SITE;
            case Rack _, PowerFeed _, Pdu _ -> kind == FailureKind.SITE || kind == FailureKind.RACK || kind == FailureKind.POWER;
            case null, default -> true;
        };
    }

    private List<Doubt> about(GoalService service) {
        return byService.computeIfAbsent(service.name(),
                _ -> doubts.stream().filter(doubt -> doubt.scope().concerns(service.resource())).toList());
    }
}
