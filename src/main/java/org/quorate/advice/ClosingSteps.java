package org.quorate.advice;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FencePaths;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.finding.Finding;
import org.quorate.finding.FindingChanges;
import org.quorate.finding.FindingId;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.ElementId;
import org.quorate.model.PhysicalElement;
import org.quorate.rules.Checker;
import org.quorate.rules.Harm;
import org.quorate.rules.RulePage;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.text.Groups;

/// Ends a plan for the goals with steps for the errors that remain, so that the design then passes its check. Each step is safe.
///
/// The automatic fixes come first. An error without one gets the cure of a failure that shows it. Last come the findings that
/// keep a verdict unknown or leave a fence race, and that offer only choices: the plan takes the first one, as an assumed value.
final class ClosingSteps {

    private static final int MOST_SEARCHES = 3;
    private static final int MOST_CHOICES = 4;
    private static final int MOST_FAILURES = 8;

    private final Checker checker;
    private final CheckedDesign start;
    private final FixSteps fixes;
    private final List<FindingId> declined;
    private final List<Proposal> proposals;
    private CheckedDesign current;

    private ClosingSteps(Plan plan, Checker checker, List<Weakness> skipped) {
        this.checker = checker;
        declined = ErrorAim.declined(skipped);
        start = plan.advice().getFirst().before();
        fixes = new FixSteps(checker, start);
        current = plan.advice().getLast().after();
        proposals = new ArrayList<>(plan.proposals());
    }

    static Plan addedTo(Plan plan, Checker checker, List<Weakness> skipped) {
        return plan.isComplete() && !plan.advice().isEmpty() ? new ClosingSteps(plan, checker, skipped).finish() : plan;
    }

    private Plan finish() {
        applyAutomaticFixes();
        // While a goal is missed, the owner's decision on it may also remove the errors.
        if (new GoalAim().weaknesses(current, Set.of()).isEmpty()) {
            CheckedDesign fixed = current;
            cureFailures();
            // A fix that was unsafe can be safe with the new hardware.
            if (current != fixed) {
                applyAutomaticFixes();
            }
            takeFirstChoices();
        }
        return new Plan(proposals, true);
    }

    private void applyAutomaticFixes() {
        fixes.automatic(current, each -> isOpen(each) || isCausedByPlan(each)).ifPresent(this::add);
    }

    private void add(Advice step) {
        proposals.add(step);
        current = step.after();
    }

    private List<Finding> openErrors() {
        return ErrorAim.errorsIn(current).stream().filter(this::isOpen).toList();
    }

    /// A warning counts as an error here if data is at risk, or if it keeps a verdict unknown.
    private boolean isOpen(Finding finding) {
        boolean risksData = finding.severity() == Severity.WARNING
                && checker.rules().page(finding.rule()).flatMap(RulePage::harm).equals(Optional.of(Harm.DATA_DAMAGED));
        return (finding.severity() == Severity.ERROR || risksData || isDoubt(finding)) && !declined.contains(finding.id());
    }

    /// Such as a fencing delay that a new quorum device makes needless.
    private boolean isCausedByPlan(Finding finding) {
        return !FindingChanges.between(start.findings(), List.of(finding)).added().isEmpty();
    }

    private boolean isDoubt(Finding finding) {
        return current.goals().cells().stream().filter(cell -> cell.is(GoalVerdict.UNKNOWN)).flatMap(cell -> cell.finding().stream())
                .anyMatch(doubt -> doubt.id().equals(finding.id()));
    }

    /// A verdict names only one finding, so each step can reveal another.
    private void takeFirstChoices() {
        Set<FindingId> tried = new HashSet<>(declined);
        for (int i = 0; i < MOST_CHOICES; i++) {
            Optional<Finding> next = current.findings().stream().filter(each -> !each.fixes().isEmpty() && !tried.contains(each.id()))
                    .filter(each -> isDoubt(each) || each.has(Trait.FENCE_RACE)).findFirst();
            if (next.isEmpty()) {
                return;
            }
            tried.add(next.get().id());
            fixes.firstChoice(current, next.get()).ifPresent(this::add);
        }
    }

    private void cureFailures() {
        int searches = 0;
        for (List<Finding> sameRule : Groups.of(openErrors(), Finding::rule)) {
            List<Finding> errors = openErrors().stream().filter(error -> error.rule().equals(sameRule.getFirst().rule())).toList();
            Aim aim = ErrorAim.of(errors, failures(errors));
            Optional<Weakness> weakness = aim.weaknesses(current, Set.of()).stream().findFirst();
            if (weakness.isPresent() && searches++ < MOST_SEARCHES
                    && new AdviceSearch(aim, weakness.get(), start, current, checker.rules()).run() instanceof Advice advice
                    && !advice.isUnsafe() && advice.promise().isCertain()) {
                add(advice);
            }
        }
    }

    private List<List<List<Event>>> failures(List<Finding> errors) {
        return errors.stream().flatMap(this::suspects).distinct()
                .filter(id -> current.design().topology().find(id, PhysicalElement.class).isPresent()).limit(MOST_FAILURES)
                .map(id -> List.of(List.<Event>of(new Event.Fail(Part.of(id))))).toList();
    }

    /// Returns the objects whose failure may show an error: those that it names, the hosts of its nodes, and for an error in the method
    /// of fencing also the switches and networks that a node shares with its fence devices.
    private Stream<ElementId> suspects(Finding error) {
        Facts facts = current.facts();
        List<ElementId> suspects = new ArrayList<>(error.subjects());
        for (Node node : facts.nodes().all()) {
            if (error.subjects().contains(node.element())) {
                if (error.has(Trait.FENCING_METHOD)) {
                    facts.fencing().covering(node.name())
                            .forEach(device -> suspects.addAll(FencePaths.of(facts).sharedWithAllLinks(device, node)));
                } else {
                    Endpoints.of(facts).of(node).host().ifPresent(suspects::add);
                }
            }
        }
        return suspects.stream();
    }
}
