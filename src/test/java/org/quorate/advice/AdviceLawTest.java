package org.quorate.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.ProofSize;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.rules.DesignCheck;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.safety.CheckedDesign;

/// The first advice removes a planted fault, and all advice gives what it promises.
class AdviceLawTest {

    private static final List<PlantedFault> FAULTS = List.of(PlantedFault.values());

    @Test
    void holdsForEachFault() throws UnusableFileException {
        assertLaw(FAULTS.size());
    }

    @Test
    @Tag("full")
    void holdsForManyDesigns() throws UnusableFileException {
        assertLaw(ProofSize.CURRENT.of(12) * FAULTS.size());
    }

    private static void assertLaw(int designs) throws UnusableFileException {
        List<String> withoutAdvice = new ArrayList<>();
        for (int seed = 0; seed < designs; seed++) {
            PlantedFault fault = FAULTS.get(seed % FAULTS.size());
            Design design = fault.plantedIn(new Random(new SplittableRandom(seed).nextLong()));
            Plan plan = Advise.goals(design);
            assertThat(fault.isRemovedIn(design) || plan.proposals().isEmpty()).as("%s misses no goal, seed %d", fault, seed).isFalse();

            String name = "%s, seed %d: %s".formatted(fault, seed, plan.proposals().getFirst().text());
            if (plan.proposals().getFirst() instanceof Advice first) {
                assertThat(fault.isRemovedIn(first.edit().apply(design)) && !first.isUnsafe()).as(name).isTrue();
                assertPromisesAreKept(design, plan);
            } else {
                withoutAdvice.add(name);
            }
        }
        assertThat(withoutAdvice).isEmpty();
    }

    /// Checks the saved design, which shares no result with the search.
    static void assertPromisesAreKept(Design start, Plan plan) throws UnusableFileException {
        CheckedDesign before = DesignCheck.of(Advise.CHECKER, start);
        assertThat(before.misses().misses()).as("the misses without conditions").isEqualTo(before.goals().misses());
        for (Advice advice : plan.advice()) {
            Design saved = DesignText.parse("saved", DesignText.print(advice.edit().apply(before.design()), Comments.NONE)).design();
            CheckedDesign after = DesignCheck.of(Advise.CHECKER, saved);

            assertThat(missed(after.misses().misses())).as("the misses without conditions").isEqualTo(missed(after.goals().misses()));
            assertThat(missed(after.goals().misses())).as(advice.text()).doesNotContainAnyElementsOf(missed(advice.weakness().misses()))
                    .isSubsetOf(missed(before.goals().misses()));
            assertThat(newlyPromised(before, after, advice)).as(advice.text())
                    .containsExactlyInAnyOrderElementsOf(advice.promise().metGoals().stream().map(AdviceLawTest::name).toList());
            for (GoalCell promised : advice.promise().metGoals()) {
                assertThat(cell(after, promised).conditions().stream().filter(Assumption::isOpen).map(Assumption::condition))
                        .isSubsetOf(advice.promise().conditions().stream().map(Assumption::condition).toList());
            }
            assertThat(errors(after)).as(advice.text()).isSubsetOf(errors(before));
            assertThat(saved.goals()).isEqualTo(start.goals());
            before = after;
        }
        if (plan.isComplete() && plan.advice().size() == plan.proposals().size()) {
            assertThat(missed(before.goals().misses())).isEmpty();
        }
    }

    private static List<String> missed(List<GoalMiss> misses) {
        return misses.stream().filter(GoalMiss::isOpen)
                .map(miss -> "%s %s %s".formatted(miss.service().name(), miss.kind(), miss.trial().failure().name())).toList();
    }

    /// A step that fixes findings also promises the goals whose verdict they kept unknown.
    private static List<String> newlyPromised(CheckedDesign before, CheckedDesign after, Advice step) {
        boolean fixesFindings = !step.weakness().errors().isEmpty();
        return before.goals().cells().stream().filter(cell -> fixesFindings ? !cell.isPromised() : cell.is(GoalVerdict.NOT_MET))
                .filter(cell -> cell(after, cell).isPromised()).map(AdviceLawTest::name).toList();
    }

    private static GoalCell cell(CheckedDesign design, GoalCell like) {
        return design.goals().cell(like.service().name(), like.kind()).orElseThrow();
    }

    private static String name(GoalCell cell) {
        return cell.service().name() + " " + cell.kind();
    }

    private static List<String> errors(CheckedDesign design) {
        return design.findings().stream().filter(each -> each.severity() == Severity.ERROR).map(Finding::rule).toList();
    }
}
