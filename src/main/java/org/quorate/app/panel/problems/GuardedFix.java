package org.quorate.app.panel.problems;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Meaning;
import org.quorate.app.task.Newest;
import org.quorate.finding.Finding;
import org.quorate.finding.Fix;
import org.quorate.model.Design;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;
import org.quorate.rules.DesignCheck;
import org.quorate.simulate.safety.ChangeGuard;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.simulate.safety.Price;

/// Applies a fix after one click if it is safe, and otherwise previews it with its prices. The guard runs in the background.
///
/// @param apply   commits a safe fix
/// @param preview shows an edit with some remarks, and commits it if the user agrees
public record GuardedFix(DesignSession session, Newest work, Function<Design, Checker> checkers, Consumer<Fix> apply,
        BiConsumer<Edit, List<String>> preview) {

    private interface Guard {
        ChangeGuard of(CheckedDesign before, CheckedDesign after);
    }

    public void ofFinding(Finding finding, Fix fix) {
        run(fix, (before, after) -> ChangeGuard.ofFix(finding, before, after));
    }

    /// The inspector's advice belongs to no finding, and may be meant to alter where resources can run.
    public void ofAdvice(Fix fix) {
        run(fix, ChangeGuard::ofChange);
    }

    /// @param whole the fix with its consequences
    private record Judgement(Edit whole, List<Price> prices) {
    }

    private void run(Fix fix, Guard guard) {
        Meaning meaning = session.meaning();
        work.run(() -> judge(meaning, fix, guard), judgement -> {
            if (!meaning.equals(session.meaning())) {
                // The design was edited meanwhile.
                run(fix, guard);
            } else if (judgement.prices().isEmpty()) {
                apply.accept(fix);
            } else {
                preview.accept(judgement.whole(), judgement.prices().stream().map(Price::line).toList());
            }
        });
    }

    private Judgement judge(Meaning meaning, Fix fix, Guard guard) {
        DesignCheck before = DesignCheck.of(checkers.apply(meaning.design()), meaning.design(), meaning.facts());
        Edit whole = before.completed(fix.edit());
        return new Judgement(whole, guard.of(before, before.after(whole)).prices());
    }
}
