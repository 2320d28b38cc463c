package org.quorate.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.FailureKind;
import org.quorate.model.Pdu;
import org.quorate.model.PowerFeed;
import org.quorate.model.Rack;
import org.quorate.model.Resource;
import org.quorate.model.Settings;
import org.quorate.model.Site;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalColumn;
import org.quorate.simulate.goal.GoalFinding;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.Requirement;
import org.quorate.simulate.goal.search.Overloads;

/// Corrects the simulated verdicts by what the rules know. A service that is proved not to fit misses its goal. Any other finding that
/// can change a verdict makes it unknown while the finding is open, and accepted otherwise. Of the [Doubts], these findings are the
/// errors, and the warnings of rules that declare [Rule#warnsOfFailedRecovery()].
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
    private final Map<String, List<Doubt>> byService = new HashMap<>();

    /// @param findings those that pass [#counts]: the open ones first, then the worst first
    /// @param waivers  those that have not expired
    GoalDoubts(Facts facts, List<Known> findings, List<Settings.Waiver> waivers) {
        this.facts = facts;
        this.waivers = waivers;
        for (Known known : findings) {
            for (DoubtScope scope : DoubtScope.of(facts, known.finding()).filter(each -> !each.finding().has(Trait.NO_GOAL)).toList()) {
                doubts.add(new Doubt(scope, new GoalFinding(known.finding().id(), scope.finding().message(), known.acceptance())));
            }
        }
    }

    static boolean counts(Rule rule, Severity severity, Rules known, Facts facts) {
        return !known.isCustom(rule) && !(rule instanceof GoalRule) && rule.coverage(facts).isDoubt(severity)
                && (severity == Severity.ERROR || rule.warnsOfFailedRecovery())
                && known.page(rule.id()).filter(page -> page.kind() == RulePage.Kind.CHECK).isPresent();
    }

    /// Whether a service must survive, and the simulation has found no open counterexample or has overlooked an overload.
    static boolean canChange(GoalCell cell, Facts facts) {
        return cell.requirement().filter(Requirement::mustSurvive).isPresent()
                && (!cell.is(GoalVerdict.NOT_MET) || !Overloads.of(facts).misses(cell, List.of()).isEmpty());
    }

    GoalMatrix apply(GoalMatrix matrix) {
        List<FailureKind> fenced =
                matrix.columns().stream().filter(column -> column.hardestFencing().isPresent()).map(GoalColumn::kind).toList();
        return matrix.withCells(
                matrix.cells().stream().map(cell -> canChange(cell, facts) ? apply(cell, fenced.contains(cell.kind())) : cell).toList());
    }

    private GoalCell apply(GoalCell simulated, boolean needsFencing) {
        List<Doubt> relevant = byService.computeIfAbsent(simulated.service().name(), _ -> about(simulated.service().resource())).stream()
                .filter(doubt -> (needsFencing || !doubt.scope().needsNodeLoss()) && includes(simulated.kind(), doubt.scope().finding()))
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

    private List<Doubt> about(Resource service) {
        return doubts.stream().filter(doubt -> doubt.scope().concerns(service)).toList();
    }
}
