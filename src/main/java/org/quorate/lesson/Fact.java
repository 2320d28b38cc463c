package org.quorate.lesson;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.membership.PartitionOutcome;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.simulate.whatif.timeline.TimelineStep;

/// A fact of a prediction: what questions ask for, and what braces in a text stand for. So no text can disagree with the engine.
///
/// @param resource the one that `runs` asks for; else empty
public record Fact(Kind kind, String resource) {

    private static final String RUNS = "runs ";
    static final String YES = "Yes";
    static final String NO = "No";

    private static final Map<TimelineStep.Kind, String> ORDER = Map.of(
            TimelineStep.Kind.DETECTION, "the failure is detected",
            TimelineStep.Kind.QUORUM, "votes are counted",
            TimelineStep.Kind.PLAN, "the DC plans the recovery",
            TimelineStep.Kind.FENCING, "the failed node is fenced",
            TimelineStep.Kind.MACHINES, "virtual machines start",
            TimelineStep.Kind.CONNECTION, "guest nodes connect",
            TimelineStep.Kind.SERVICES, "services start");

    /// What can be asked.
    public enum Kind {
        /// whether the cluster goes on
        QUORATE("quorate"),
        /// of the largest partition that goes on
        VOTES("votes"),
        /// for quorum
        NEEDED("needed"),
        /// which nodes
        GOES_ON("goes on"),
        FENCED("fenced"),
        UNFENCEABLE("unfenceable"),
        /// where a resource runs
        RUNS("runs NAME"),
        /// what follows on what
        ORDER("order"),
        /// after how many seconds
        NOTICED("noticed"),
        /// after how many seconds
        SETTLED("settled");

        private final String word;

        Kind(String word) {
            this.word = word;
        }
    }

    /// Empty where the words name none.
    public static Optional<Fact> parse(String words) {
        return words.startsWith(RUNS) && words.length() > RUNS.length()
                ? Optional.of(new Fact(Kind.RUNS, words.substring(RUNS.length()).strip()))
                : Stream.of(Kind.values()).filter(kind -> kind != Kind.RUNS && kind.word.equals(words)).map(kind -> new Fact(kind, ""))
                        .findFirst();
    }

    static String known() {
        return Arrays.stream(Kind.values()).map(kind -> kind.word).collect(Collectors.joining(", "));
    }

    /// As lessons write it.
    public String words() {
        return kind == Kind.RUNS ? RUNS + resource : kind.word;
    }

    /// The right answer: names, a number, Yes or No, or the events in their order. Nothing stands for nobody, or nowhere.
    public List<String> answer(Prediction prediction) {
        Outcome outcome = prediction.outcome();
        List<PartitionOutcome> acting = outcome.partitions().stream().filter(PartitionOutcome::acts).toList();
        Optional<PartitionOutcome> largest = (acting.isEmpty() ? outcome.partitions() : acting).stream()
                // of equal ones the first
                .reduce((one, other) -> other.votes() > one.votes() ? other : one);
        return switch (kind) {
            case QUORATE -> List.of(acting.isEmpty() ? NO : YES);
            case VOTES -> List.of(Integer.toString(largest.map(PartitionOutcome::votes).orElse(0)));
            case NEEDED -> largest.map(partition -> Integer.toString(partition.quorum())).stream().toList();
            case GOES_ON -> acting.stream().flatMap(partition -> partition.nodes().stream()).toList();
            case FENCED -> outcome.fenced().stream().filter(FencingOutcome::possible).map(FencingOutcome::node).toList();
            case UNFENCEABLE -> outcome.fenced().stream().filter(fencing -> !fencing.possible()).map(FencingOutcome::node).toList();
            case RUNS -> prediction.places(resource);
            case ORDER -> done(outcome).flatMap(step -> Stream.ofNullable(ORDER.get(step.kind()))).distinct().toList();
            case NOTICED -> done(outcome).filter(step -> step.kind() == TimelineStep.Kind.DETECTION).findFirst().map(Fact::seconds).stream()
                    .toList();
            case SETTLED -> done(outcome).max(Comparator.comparingLong(TimelineStep::typical)).map(Fact::seconds).stream().toList();
        };
    }

    /// The kind of step from which on a timeline gives the answer away.
    public TimelineStep.Kind toldFrom() {
        return switch (kind) {
            // the votes are counted in the instant in which the loss is noticed
            case NOTICED, QUORATE, VOTES, NEEDED, GOES_ON -> TimelineStep.Kind.DETECTION;
            case ORDER -> TimelineStep.Kind.QUORUM;
            case FENCED, UNFENCEABLE, RUNS, SETTLED -> TimelineStep.Kind.PLAN;
        };
    }

    /// The kind of step that a part of an order stands for.
    static TimelineStep.Kind step(String words) {
        return ORDER.entrySet().stream().filter(entry -> entry.getValue().equals(words)).findFirst().orElseThrow().getKey();
    }

    private static Stream<TimelineStep> done(Outcome outcome) {
        return outcome.timeline().stream()
                .filter(step -> step.ending() == TimelineStep.Ending.DONE && step.kind() != TimelineStep.Kind.CLIENTS);
    }

    private static String seconds(TimelineStep step) {
        return Long.toString(Downtime.toSeconds(step.typical()));
    }

    /// The answer within a sentence.
    public String text(Prediction prediction) {
        List<String> answer = answer(prediction);
        return answer.isEmpty() ? kind == Kind.RUNS ? "nowhere" : "none" : String.join(kind == Kind.ORDER ? ", then " : ", ", answer);
    }
}
