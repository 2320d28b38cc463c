package org.quorate.advice;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.finding.FindingId;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.ElementId;
import org.quorate.rules.Checker;
import org.quorate.simulate.goal.cause.CauseChain;
import org.quorate.simulate.safety.CheckedDesign;

/// Corrects the mistakes of a design before its plan looks for purchases, and keeps the plan from working around those that stay.
final class Repairs {

    private static final int MOST_CHOICES = 6;
    private static final Set<Trait> MISTAKES = Set.of(Trait.MISSPELLING, Trait.ADDRESSES, Trait.CABLES, Trait.WRONG_TARGET);

    private Repairs() {
    }

    /// Returns the first steps of the plan: the automatic fixes of errors and of the warnings behind a missed goal, and then the first
    /// choice for each mistake. A design that misses no goal has none.
    static List<Advice> of(Checker checker, CheckedDesign start, List<Weakness> skipped) {
        List<Weakness> weaknesses = new GoalAim().weaknesses(start, Set.of());
        if (weaknesses.isEmpty()) {
            return List.of();
        }
        FixSteps fixes = new FixSteps(checker, start);
        Set<FindingId> tried = new HashSet<>(ErrorAim.declined(skipped));
        Set<String> causes = warningsBehind(weaknesses, start);
        List<Advice> steps = new ArrayList<>();
        fixes.automatic(start, each -> (each.severity() == Severity.ERROR || causes.contains(each.rule())) && !tried.contains(each.id()))
                .ifPresent(steps::add);
        for (int i = 0; i < MOST_CHOICES; i++) {
            CheckedDesign current = steps.isEmpty() ? start : steps.getLast().after();
            Optional<Finding> next = mistakes(current).filter(each -> !each.fixes().isEmpty() && !tried.contains(each.id())).findFirst();
            if (next.isEmpty()) {
                break;
            }
            tried.add(next.get().id());
            fixes.firstChoice(current, next.get()).filter(step -> step.price().purchases().isEmpty()).ifPresent(steps::add);
        }
        return steps.stream().map(Repairs::withCuredSymptoms).toList();
    }

    /// Returns the rules of the warnings whose automatic fix removes the first symptom of a weakness.
    private static Set<String> warningsBehind(List<Weakness> weaknesses, CheckedDesign design) {
        List<Symptom> symptoms = weaknesses.stream().map(weakness -> weakness.symptoms().getFirst()).toList();
        Set<String> causes = new HashSet<>();
        for (Finding finding : design.findings()) {
            if (finding.severity() == Severity.WARNING && !finding.fixes().isEmpty() && !finding.fixes().getFirst().choice()) {
                Facts fixed = design.after(finding.fixes().getFirst().edit()).facts();
                if (symptoms.stream().anyMatch(each -> each.replay(fixed).isEmpty() && each.replay(design.facts()).isPresent())) {
                    causes.add(finding.rule());
                }
            }
        }
        return causes;
    }

    /// Lets a step stand for the misses that it cures, so that the user skips or accepts them with it.
    private static Advice withCuredSymptoms(Advice step) {
        Aim aim = new GoalAim();
        List<Weakness> left = aim.weaknesses(step.after(), Set.of());
        List<Weakness> cured = aim.weaknesses(step.before(), Set.of()).stream().filter(each -> left.stream().noneMatch(each::overlaps))
                .toList();
        if (cured.isEmpty()) {
            return step;
        }
        List<Symptom> symptoms = cured.stream().flatMap(each -> each.symptoms().stream()).toList();
        Weakness all = new Weakness(cured.getFirst().description(), cured.getFirst().cause(), symptoms).showing(step.weakness().errors());
        return new Advice(all, step.changes(), step.cure(), step.element(), step.promise(), step.price(), step.before(), step.after());
    }

    /// Returns the errors in a name, an address, a list of networks or the settings of a fence device. No purchase corrects them.
    private static Stream<Finding> mistakes(CheckedDesign design) {
        List<ElementId> devices = design.facts().fencing().devices().stream().map(device -> device.primitive().id()).toList();
        return ErrorAim.errorsIn(design).stream().filter(error -> !Collections.disjoint(error.traits(), MISTAKES)
                || (!error.has(Trait.FENCING_METHOD) && error.subjects().stream().limit(1).anyMatch(devices::contains)));
    }

    /// Names the mistakes in the chain of causes of a weakness, instead of a search without result, or of advice that leaves them and adds
    /// hardware or a fencing method.
    static Proposal unlessWorkaround(Proposal proposal, CheckedDesign current) {
        if (proposal instanceof Advice advice && advice.price().purchases().isEmpty() && !addsFencing(advice)) {
            return proposal;
        }
        List<ElementId> involved = involved(proposal.weakness().cause(), current.facts());
        List<String> staying = mistakes(current).filter(error -> !Collections.disjoint(error.subjects(), involved))
                .filter(error -> !(proposal instanceof Advice advice) || ErrorAim.remains(error, advice.after()))
                .map(error -> "First correct the error %s: %s".formatted(error.rule(), error.message())).toList();
        return staying.isEmpty() ? proposal : new NoAdvice(proposal.weakness(), staying);
    }

    /// Returns the objects of a chain, and the devices of a node that cannot be fenced.
    private static List<ElementId> involved(CauseChain cause, Facts facts) {
        List<ElementId> objects = cause.links().stream().flatMap(link -> link.element().stream()).toList();
        Stream<ElementId> devices = facts.nodes().all().stream()
                .filter(node -> cause.root().kind() == CauseChain.Kind.FENCING && objects.contains(node.element()))
                .flatMap(node -> facts.fencing().covering(node.name())).map(device -> device.primitive().id());
        return Stream.concat(objects.stream(), devices).toList();
    }

    static boolean addsFencing(Advice advice) {
        return advice.after().facts().fencing().devices().size() > advice.before().facts().fencing().devices().size()
                || !advice.after().design().topology().cluster().sbd().equals(advice.before().design().topology().cluster().sbd());
    }
}
