package org.quorate.cli.output;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.unknown.Gap;
import org.quorate.finding.Finding;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.rules.Doubts;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.state.Warning;
import org.quorate.text.Groups;
import tools.jackson.core.JsonGenerator;

/// What every prediction says of itself.
///
/// @param refusal why the cluster does not start, and so nothing else is to be told; empty: it does
/// @param doubts  findings that it may not follow
/// @param gaps    what it had to assume
/// @param start   empty if the input has no status
/// @param unmanaged the services that it leaves out
public record Caveats(Optional<String> refusal, List<Finding> doubts, List<Gap> gaps, Optional<Beginning> start, List<String> unmanaged) {

    /// `--verbose` lists all.
    private static final int MOST_DOUBTS = 3;

    /// @param doubts from [#seek]
    public static Caveats of(Optional<Beginning> start, CompletableFuture<List<Finding>> doubts, WhatIf whatIf, List<Outcome> outcomes) {
        Optional<String> refusal = whatIf.refusal();
        List<Finding> relevant = refusal.isPresent() ? List.of()
                : Doubts.about(outcomes, doubts.join(), RuleCatalogue.standard(), whatIf.facts());
        return new Caveats(refusal, relevant, whatIf.gaps(outcomes), start, Services.of(whatIf.facts()).unmanaged());
    }

    /// Looks for the doubts while the prediction is made, by the rules that `check` would go by.
    public static CompletableFuture<List<Finding>> seek(Checker checker, Design design, Facts facts) {
        return CompletableFuture.supplyAsync(() -> Doubts.of(checker, RuleCatalogue.standard(), design, facts));
    }

    /// Prints what was found, if the prediction begins with it, and the verdict if the cluster does not start.
    ///
    /// @return whether the cluster does not start, so that there is no prediction
    boolean printOpening(TextOutput out) {
        start.ifPresent(beginning -> beginning.printFound(out));
        refusal.ifPresent(reason -> out.line(Style.BAD, "No node comes online. %s.".formatted(reason)));
        return refusal.isPresent();
    }

    /// Whether nothing can change the answer.
    boolean isEmpty() {
        return doubts.isEmpty() && gaps.stream().allMatch(Caveats::isRoutine);
    }

    /// Prints what can change the answer. It belongs directly below the verdict.
    void printWarnings(TextOutput out) {
        start.ifPresent(beginning -> beginning.printName(out));
        if (!doubts.isEmpty()) {
            int shown = out.isVerbose() ? doubts.size() : Math.min(MOST_DOUBTS, doubts.size());
            out.line(Style.WARNING, Doubts.heading(doubts.size()) + ".");
            doubts.stream().limit(shown).forEach(doubt -> out.field("  " + doubt.rule() + "  ", doubt.message()));
            if (shown < doubts.size()) {
                out.field("  ", "Use --verbose to list %d more.".formatted(doubts.size() - shown));
            }
        }
        gaps.stream().filter(gap -> !isRoutine(gap)).forEach(gap -> assume(out, gap.text() + "."));
    }

    /// Prints closing remarks, followed by the routine assumptions.
    void printFooter(TextOutput out, List<String> sentences) {
        String text = Stream.concat(sentences.stream(), gaps.stream().filter(Caveats::isRoutine).map(gap -> gap.text() + "."))
                .collect(Collectors.joining(" "));
        if (!text.isEmpty()) {
            out.paragraph();
            out.line(Style.DIM, text);
        }
    }

    /// The order of fencing is a distribution's default, not missing input.
    private static boolean isRoutine(Gap gap) {
        return gap.option().equals("concurrent-fencing") || gap.option().equals(Gap.DATABASE_RECOVERY);
    }

    static void warn(TextOutput out, String sentences) {
        out.line(Style.WARNING, "Warning: " + sentences);
    }

    static void warn(TextOutput out, String prefix, Outcome outcome) {
        List<List<Warning>> shared = Groups.of(outcome.warnings(), Caveats::withoutResource);
        for (List<List<Warning>> similar : out.folded(shared, same -> List.of(same.getFirst().getClass(), same.getFirst().danger()))) {
            String others = similar.size() == 1 ? "" : " Use --verbose to list %d similar warnings.".formatted(similar.size() - 1);
            warn(out, prefix + similar.getFirst().getFirst().text() + otherResources(out, similar.getFirst()) + others);
        }
    }

    /// Returns a key that is equal for warnings that differ only in their resource.
    private static Object withoutResource(Warning warning) {
        return warning instanceof Warning.Replicas replicas ? List.of(replicas.risk(), replicas.nodes()) : warning;
    }

    private static String otherResources(TextOutput out, List<Warning> same) {
        List<String> names = same.stream().skip(1).filter(Warning.Replicas.class::isInstance).map(Warning.Replicas.class::cast)
                .map(Warning.Replicas::resource).toList();
        return names.isEmpty() ? "" : " The same applies to %s.".formatted(out.names(names));
    }

    static void assume(TextOutput out, String sentences) {
        out.field("Assumption: ", sentences);
    }

    /// Writes the fields of a prediction for programs.
    void json(JsonGenerator json) {
        OutcomeJson.text(json, "refusal", refusal);
        if (start.isPresent()) {
            start.get().json(json);
        }
        if (!doubts.isEmpty()) {
            json.writeArrayPropertyStart("doubts");
            for (Finding doubt : doubts) {
                pair(json, "rule", doubt.rule(), "message", doubt.message());
            }
            json.writeEndArray();
        }
        if (!unmanaged.isEmpty()) {
            OutcomeJson.texts(json, "unmanaged", unmanaged);
        }
        if (!gaps.isEmpty()) {
            json.writeArrayPropertyStart("assumed");
            for (Gap gap : gaps) {
                pair(json, "option", gap.option(), "taken", gap.taken());
            }
            json.writeEndArray();
        }
    }

    private static void pair(JsonGenerator json, String name, String value, String otherName, String otherValue) {
        json.writeStartObject();
        json.writeStringProperty(name, value);
        json.writeStringProperty(otherName, otherValue);
        json.writeEndObject();
    }
}
