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
        BiConsumer<Edit, List<String>> preview) implements Consumer<Fix> {

    @Override
    public void accept(Fix fix) {
        Meaning meaning = session.meaning();
        work.run(() -> prices(meaning, fix), prices -> {
            if (!meaning.equals(session.meaning())) {
                // The design was edited meanwhile.
                accept(fix);
            } else if (prices.isEmpty()) {
                apply.accept(fix);
            } else {
                preview.accept(fix.edit(), prices.stream().map(Price::line).toList());
            }
        });
    }

    private List<Price> prices(Meaning meaning, Fix fix) {
        DesignCheck before = DesignCheck.of(checkers.apply(meaning.design()), meaning.design(), meaning.facts());
        CheckedDesign after = before.after(fix.edit().apply(meaning.design()));
        return before.findings().stream().filter(finding -> offers(finding, fix)).findFirst()
                .map(finding -> ChangeGuard.ofFix(finding, before, after)).orElseGet(() -> ChangeGuard.ofChange(before, after)).prices();
    }

    /// The fix comes from an earlier check, and edits are never equal.
    private static boolean offers(Finding finding, Fix fix) {
        return finding.fixes().stream().anyMatch(each -> each.label().equals(fix.label()));
    }
}
