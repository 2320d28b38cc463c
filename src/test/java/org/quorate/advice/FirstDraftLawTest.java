package org.quorate.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.ProofSize;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.diff.instructions.Instructions;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.rules.DesignCheck;
import org.quorate.simulate.goal.GoalCell;

/// One plan gives a draft back what was removed from it: it meets all goals, has no unsafe step, and buys no more than was removed.
class FirstDraftLawTest {

    @Test
    void holdsForSomeDrafts() throws UnusableFileException {
        assertLaw(4);
    }

    @Test
    @Tag("full")
    void holdsForManyDrafts() throws UnusableFileException {
        assertLaw(10 * ProofSize.CURRENT.of(6));
    }

    private static void assertLaw(int drafts) throws UnusableFileException {
        List<String> misses = new ArrayList<>();
        for (int seed = 0; seed < drafts; seed++) {
            FirstDraft draft = FirstDraft.of(seed);
            assertThat(faults(draft.sound())).as("the sound design of %s", draft).isEmpty();
            assertThat(faults(draft.design())).as("the draft %s", draft).isNotEmpty();
            Optional<String> miss = miss(draft);
            if (miss.isPresent()) {
                misses.add("seed %d, %s: %s%n".formatted(seed, draft, miss.get()));
            }
        }
        System.out.printf("%d of %d drafts were missed%n", misses.size(), drafts);
        assertThat(misses.size()).as(String.join("", misses)).isLessThanOrEqualTo(drafts / 10);
    }

    private static Optional<String> miss(FirstDraft draft) throws UnusableFileException {
        Design design = draft.design();
        Plan plan = Advise.goals(design);
        assertDescribesFinalEdit(plan);
        assertAppliesProvedDesign(plan, design);
        Design edited = plan.edit().map(edit -> edit.apply(design)).orElse(design);
        Design saved = DesignText.parse("saved", DesignText.print(edited, Comments.NONE)).design();
        List<String> faults = new ArrayList<>(faults(saved));
        if (plan.isUnsafe()) {
            faults.add("a step is unsafe");
        }
        long bought = NeededHardware.weight(design.topology(), saved.topology());
        long removed = NeededHardware.weight(design.topology(), draft.sound().topology());
        if (bought > removed) {
            faults.add("the purchases weigh %d, but only %d were removed".formatted(bought, removed));
        }
        List<String> steps = plan.proposals().stream().map(Proposal::text).toList();
        return faults.isEmpty() ? Optional.empty() : Optional.of(faults + "\n  " + String.join("\n  ", steps));
    }

    /// The command applies a plan step by step, and the window applies it at once.
    static void assertAppliesProvedDesign(Plan plan, Design draft) {
        Design applied = draft;
        for (Advice step : plan.advice()) {
            applied = step.cure().apply(applied);
            assertThat(printed(applied)).as("after %s", step.changes()).isEqualTo(printed(step.after().design()));
        }
        Design atOnce = plan.edit().map(edit -> edit.apply(draft)).orElse(draft);
        assertThat(printed(atOnce)).isEqualTo(printed(plan.withOpenWork(applied)));
    }

    private static String printed(Design design) {
        return DesignText.print(design, Comments.NONE);
    }

    private static void assertDescribesFinalEdit(Plan plan) {
        if (!plan.advice().isEmpty()) {
            List<String> difference = Instructions.brief(plan.advice().getFirst().before(), plan.advice().getLast().after()).changes();
            assertThat(plan.steps().stream().filter(step -> step.cure().isPresent()).flatMap(step -> step.lines().stream())
                    .filter(line -> line.role() == Proposal.Role.CHANGE).map(line -> line.text().replace(FinalEdit.UNSAFE_MARK, "")))
                    .containsExactlyInAnyOrderElementsOf(difference);
        }
    }

    /// Returns the errors, and the goals that are missed or unknown.
    private static List<String> faults(Design design) {
        DesignCheck check = DesignCheck.of(Advise.CHECKER, design);
        List<String> faults = new ArrayList<>();
        check.findings().stream().filter(each -> each.severity() == Severity.ERROR).map(Finding::message).forEach(faults::add);
        for (GoalCell cell : check.goals().cells()) {
            if (cell.verdict().isPresent() && !cell.isPromised()) {
                faults.add("%s, %s: %s".formatted(cell.service().name(), cell.kind(), cell.verdict().orElseThrow()));
            }
        }
        return faults;
    }
}
