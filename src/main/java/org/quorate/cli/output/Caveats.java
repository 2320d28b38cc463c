package org.quorate.cli.output;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Gap;
import org.quorate.finding.Finding;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.rules.Doubts;
import org.quorate.rules.Rules;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;

/// What every prediction says of itself.
///
/// @param refusal why the cluster does not start, and so nothing else is to be told; empty: it does
/// @param doubts  findings that it may not follow
/// @param gaps    what it had to assume
public record Caveats(Optional<String> refusal, List<Finding> doubts, List<Gap> gaps) {

    /// `check` has them all
    private static final int MOST_DOUBTS = 8;

    /// @param doubts from [#seek]
    public static Caveats of(CompletableFuture<List<Finding>> doubts, WhatIf whatIf, List<Outcome> outcomes) {
        Optional<String> refusal = whatIf.refusal();
        return new Caveats(refusal, refusal.isPresent() ? List.of() : doubts.join(), whatIf.gaps(outcomes));
    }

    /// Looks for the doubts while the prediction is made, by the rules that `check` would go by.
    public static CompletableFuture<List<Finding>> seek(Checker checker, Design design, Facts facts) {
        return CompletableFuture.supplyAsync(() -> Doubts.of(checker, Rules.standard(), design, facts));
    }

    /// Writes a prediction for people between what is to be read before and after it.
    void around(PrintStream out, Runnable prediction) {
        if (refusal.isPresent()) {
            out.println(Terminal.line("No node comes up, since %s.".formatted(refusal.get())));
            return;
        }
        if (!doubts.isEmpty()) {
            out.println(Doubts.heading(doubts.size()) + ".");
            doubts.stream().limit(MOST_DOUBTS).forEach(doubt -> out.printf("  %-10s %s%n", doubt.rule(), Terminal.line(doubt.message())));
            if (doubts.size() > MOST_DOUBTS) {
                out.printf("  and %d more, which 'quorate check' lists%n", doubts.size() - MOST_DOUBTS);
            }
            out.println();
        }
        prediction.run();
        gaps.forEach(gap -> out.printf("  %-10s %s%n", "assumed", Terminal.line(gap.text())));
    }

    /// Writes the fields of a prediction for programs.
    void json(JsonGenerator json) throws IOException {
        OutcomeJson.text(json, "refusal", refusal);
        if (!doubts.isEmpty()) {
            json.writeArrayFieldStart("doubts");
            for (Finding doubt : doubts) {
                pair(json, "rule", doubt.rule(), "message", doubt.message());
            }
            json.writeEndArray();
        }
        if (!gaps.isEmpty()) {
            json.writeArrayFieldStart("assumed");
            for (Gap gap : gaps) {
                pair(json, "option", gap.option(), "taken", gap.taken());
            }
            json.writeEndArray();
        }
    }

    private static void pair(JsonGenerator json, String name, String value, String otherName, String otherValue) throws IOException {
        json.writeStartObject();
        json.writeStringField(name, value);
        json.writeStringField(otherName, otherValue);
        json.writeEndObject();
    }
}
