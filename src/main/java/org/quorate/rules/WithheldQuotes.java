package org.quorate.rules;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.quorate.analysis.Facts;
import org.quorate.analysis.work.Lazy;
import org.quorate.finding.Finding;
import org.quorate.simulate.trial.MaskedDesign;

/// Masks the values that [org.quorate.agents.Disclosure] withholds wherever a rule quotes one, so that no rule has to think of it.
final class WithheldQuotes {

    private WithheldQuotes() {
    }

    /// Returns the result of a rule as it may be shown.
    ///
    /// A password can also be an ordinary word, or the name of a node. A sentence is therefore unchanged if the rule also writes it for
    /// the design without these values.
    static CheckResult maskedIn(Facts facts, Function<Facts, CheckResult> rule) {
        CheckResult result = rule.apply(facts);
        if (result.findings().isEmpty() && result.muted().isEmpty() && result.unjudged().isEmpty()) {
            return result;
        }
        MaskedDesign masked = MaskedDesign.of(facts);
        if (masked.isUnchanged()) {
            return result;
        }
        Lazy<Set<String>> independent = new Lazy<>(() -> sentences(rule.apply(masked.facts())));
        return reworded(result, sentence -> {
            String shown = masked.shown(sentence);
            return shown.equals(sentence) || independent.get().contains(sentence) ? sentence : shown;
        });
    }

    private static Set<String> sentences(CheckResult result) {
        Set<String> sentences = new HashSet<>();
        reworded(result, sentence -> {
            sentences.add(sentence);
            return sentence;
        });
        return sentences;
    }

    private static CheckResult reworded(CheckResult result, UnaryOperator<String> change) {
        List<Finding> findings = result.findings().stream().map(finding -> finding.reworded(change)).toList();
        List<CheckResult.Muted> muted = result.muted().stream()
                .map(each -> new CheckResult.Muted(each.finding().reworded(change), each.reason(), each.waiver())).toList();
        List<CheckResult.Unjudged> skipped = result.unjudged().stream()
                .map(each -> new CheckResult.Unjudged(each.rule(), change.apply(each.reason()), each.missing())).toList();
        return new CheckResult(findings, muted, skipped);
    }
}
