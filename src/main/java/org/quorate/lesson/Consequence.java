package org.quorate.lesson;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.rules.Harm;
import org.quorate.rules.RulePage;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.text.Markdown;
import org.quorate.text.Names;
import org.quorate.text.Sentence;

/// Says what would go wrong because a design misses a goal. A refusal names the consequence with the first rank.
///
/// @param text continues "Not solved: ", and has no final full stop
public record Consequence(Rank rank, String text) {

    static final int MOST_NAMES = 3;

    /// The order in which a learner needs to know: first the damage that the own change does, then the failure that is not cured.
    public enum Rank {
        DELETED_SERVICE, NEW_DATA_RISK, FAILURE, NEW_FINDING, TIME, KNOWN_FINDING, TASK
    }

    /// The design breaks a condition of the task, such as a lock.
    static Consequence ofTask(String text) {
        return new Consequence(Rank.TASK, text);
    }

    /// @param isNew whether the learner's change has caused the finding
    static Consequence ofFinding(Finding finding, Optional<RulePage> page, boolean isNew, Facts facts) {
        Optional<Harm> harm = page.flatMap(RulePage::harm);
        boolean risksData = harm.equals(Optional.of(Harm.DATA_DAMAGED));
        Rank rank = !isNew ? Rank.KNOWN_FINDING : risksData ? Rank.NEW_DATA_RISK : Rank.NEW_FINDING;
        List<String> services = Services.of(facts).units().stream().filter(Services.Unit::isService).map(Services.Unit::name).toList();
        if (risksData && !facts.fencing().isEnabled() && !services.isEmpty()) {
            return new Consequence(rank, "without fencing, %s can run twice".formatted(Names.listed(services, MOST_NAMES)));
        }
        String message = Sentence.withoutStop(finding.message());
        // a dangerous shortcut seems to work, so the learner also needs to know how it does harm
        String how = page.filter(_ -> rank == Rank.NEW_DATA_RISK).map(known -> Markdown.plain(known.summary()).strip() + " ").orElse("");
        return new Consequence(rank, harm.map(known -> clause(known) + ". ").orElse("") + how + message);
    }

    /// Names the harm of a finding that the learner has yet to find, but not the finding.
    static Consequence ofHiddenFinding(Optional<Harm> harm) {
        return new Consequence(Rank.KNOWN_FINDING, harm.map(known -> clause(known) + ", because ").orElse("") + Judge.UNFOUND);
    }

    private static String clause(Harm harm) {
        String sentence = Sentence.withoutStop(harm.sentence());
        return sentence.substring(0, 1).toLowerCase(Locale.ROOT) + sentence.substring(1);
    }
}
