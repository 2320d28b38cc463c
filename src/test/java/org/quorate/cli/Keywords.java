package org.quorate.cli;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.analysis.fencing.availability.FenceFailure;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Flow;
import org.quorate.compose.hosts.Role;
import org.quorate.diff.ResourceMove;
import org.quorate.export.change.ObjectChange;
import org.quorate.finding.Severity;
import org.quorate.model.FailureKind;
import org.quorate.rules.Harm;
import org.quorate.simulate.explain.Ground;
import org.quorate.simulate.found.NodeCondition;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.MissingFact;
import org.quorate.simulate.headroom.Headroom;
import org.quorate.simulate.headroom.Loss;
import org.quorate.simulate.lasting.StopResponse;
import org.quorate.simulate.quorum.Reason;
import org.quorate.simulate.schedule.NodeScore;
import org.quorate.simulate.schedule.ScoreSource;
import org.quorate.simulate.whatif.fencing.FencingReason;
import org.quorate.simulate.whatif.placement.FateReason;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.state.Warning;
import org.quorate.simulate.whatif.timeline.TimelineStep;
import org.quorate.spreadsheet.Target;
import org.quorate.text.Identifiers;
import tools.jackson.databind.JsonNode;

/// Lists the enumerated values of JSON output and of tables. They come from the program's types, and not from its answers. So the list
/// has the rare values too, and does not change when a prediction is corrected.
final class Keywords {

    static final String FILE = "keywords.txt";
    private static final String TABLE_WORDS = "/org/quorate/spreadsheet/words.txt";

    private static final List<Vocabulary> IN_JSON = List.of(
            of("severity", Severity.class, Severity::word),
            of("consequences.severity", Severity.class, Severity::word).and("gain"),
            new Vocabulary("results.level defaultConfiguration.level", List.of("error", "warning", "note")),
            new Vocabulary("startState", List.of("imported", "fresh")),
            of("found.nodes.NAME", NodeCondition.class, NodeCondition::word),
            of("harm", Harm.class, Harm::word),
            of("goals.kind restarts.kind", FailureKind.class, FailureKind::word).and("scenario"),
            of("goals.verdict restarts.verdict", GoalVerdict.class, GoalVerdict::word),
            of("conditions.fact", MissingFact.class, MissingFact::word),
            of("partitions.reason byCount.reason byLoss.reason", Reason.Key.class, Identifiers::of).and("no-cluster-node"),
            of("fenced.reason", FencingReason.class, FencingReason::word),
            of("triedReasons", FenceFailure.Kind.class, Identifiers::of),
            of("causes triedReasons", Verdict.Cause.class, Identifiers::of),
            of("turn", Turn.class, Identifiers::of),
            of("resources.reason rootCause.reason", FateReason.class, FateReason::word),
            of("warningReasons", Warning.class, Warning::word),
            of("timeline.kind", TimelineStep.Kind.class, Identifiers::of),
            of("timeline.ending", TimelineStep.Ending.class, ending -> Identifiers.of(ending).replace('-', ' ')),
            of("why.reason promotion.reason", Ground.class, Identifiers::of),
            of("scores.state", NodeScore.Availability.class, Identifiers::of),
            of("terms.source", ScoreSource.class, Identifiers::of),
            of("steps.kind nodeKind", Node.Kind.class, Identifiers::of),
            of("fencing.kind", Node.Kind.class, Node.Kind::term),
            of("fencing.verdict ways.verdict", Verdict.Kind.class, Verdict.Kind::term),
            of("responses", StopResponse.class, StopResponse::word),
            of("situations.loss", Loss.Kind.class, Loss.Kind::id),
            of("situations.accuracy", Headroom.Accuracy.class, Identifiers::of),
            of("situations.obstacle", Headroom.Obstacle.class, Identifiers::of),
            of("changes.kind besides.kind", ObjectChange.Kind.class, Identifiers::of),
            of("changes.part besides.part", ObjectChange.Part.class, Identifiers::of),
            of("resources.action", ResourceMove.Kind.class, Identifiers::of).without("migrate", "reload"));

    private static final List<Vocabulary> IN_TABLES = List.of(
            of("Role", Role.class, Role::title),
            of("purpose", Flow.Purpose.class, Flow.Purpose::label),
            new Vocabulary("--column", Target.choices(2).stream().map(Target::id).toList()));

    /// @param places the columns, or the last keys of the JSON paths, separated by spaces; the first one is the name in the file
    private record Vocabulary(String places, List<String> words) {

        Vocabulary and(String word) {
            return new Vocabulary(places, Stream.concat(words.stream(), Stream.of(word)).toList());
        }

        Vocabulary without(String... unused) {
            return new Vocabulary(places, words.stream().filter(word -> !List.of(unused).contains(word)).toList());
        }

        boolean isAt(String path) {
            return Stream.of(places.split(" ")).anyMatch(place -> path.endsWith("." + place));
        }

        List<String> lines() {
            String name = places.split(" ", 2)[0];
            return words.stream().map(word -> name + ": " + word).toList();
        }
    }

    private Keywords() {
    }

    private static <T> Vocabulary of(String places, Class<T> type, Function<T, String> spelling) {
        return new Vocabulary(places, Variants.of(type).stream().map(spelling).toList());
    }

    static Set<String> lines() throws IOException {
        Set<String> lines = new TreeSet<>(importedHeadersAndRoles());
        IN_JSON.forEach(vocabulary -> lines.addAll(vocabulary.lines()));
        IN_TABLES.forEach(vocabulary -> lines.addAll(vocabulary.lines()));
        return lines;
    }

    private static List<String> importedHeadersAndRoles() throws IOException {
        List<String> lines = new ArrayList<>();
        try (InputStream file = Objects.requireNonNull(Target.class.getResourceAsStream(TABLE_WORDS))) {
            String text = new String(file.readAllBytes(), StandardCharsets.UTF_8);
            for (String line : text.lines().filter(each -> each.matches("(header|role) .*")).toList()) {
                String[] meaningAndWords = line.split(": ", 2);
                Stream.of(meaningAndWords[1].split(", ")).forEach(word -> lines.add(meaningAndWords[0] + ": " + word));
            }
        }
        return lines;
    }

    /// Returns the values of enumerated fields that are not listed here, because the output spells them differently from their type.
    static Set<String> undeclaredIn(JsonNode answer) {
        Set<String> undeclared = new TreeSet<>();
        collectUndeclared("", answer, undeclared);
        return undeclared;
    }

    private static void collectUndeclared(String path, JsonNode value, Set<String> undeclared) {
        if (value.isArray()) {
            value.forEach(item -> collectUndeclared(path, item, undeclared));
        } else if (value.isObject()) {
            value.forEachEntry((key, part) -> collectUndeclared(AnswerPromises.pathOf(path, key), part, undeclared));
        } else if (value.isString()) {
            List<String> declared = IN_JSON.stream().filter(each -> each.isAt(path)).flatMap(each -> each.words().stream()).toList();
            if (!declared.isEmpty() && !declared.contains(value.asString())) {
                undeclared.add(path + ": " + value.asString());
            }
        }
    }
}
