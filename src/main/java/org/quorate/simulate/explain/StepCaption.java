package org.quorate.simulate.explain;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.simulate.whatif.timeline.Lane;
import org.quorate.simulate.whatif.timeline.StepChange;
import org.quorate.simulate.whatif.timeline.TimelineStep;
import org.quorate.simulate.whatif.timeline.TimelineStep.Ending;
import org.quorate.simulate.whatif.timeline.TimelineStep.Kind;
import org.quorate.text.Count;
import org.quorate.text.Groups;

/// Tells simultaneous steps of a timeline as one, beside a picture.
///
/// @param moves   what has moved where; empty if nothing has
/// @param purpose for a class, why the cluster takes this step; can be empty
public record StepCaption(String sentence, String moves, String purpose) {

    /// Whether two steps are told as one. A cause and its effect stay two steps, even if no time lies between them.
    public static boolean areJoint(TimelineStep one, TimelineStep other) {
        return one.typical() == other.typical() && one.kind() == other.kind() && one.lane().subject() == other.lane().subject();
    }

    /// @param steps     are [joint][#areJoint]
    /// @param isSummary whether the moves of the earlier steps are told too
    public static StepCaption of(Facts facts, Outcome outcome, List<TimelineStep> steps, boolean isSummary) {
        List<TimelineStep> moving = isSummary ? outcome.timeline().subList(0, outcome.timeline().indexOf(steps.getLast()) + 1) : steps;
        List<StepChange.Move> moves = moving.stream().flatMap(step -> step.change().moves().stream()).distinct().toList();
        List<String> sentences = new ArrayList<>();
        // A fencing that fails for good repeats the reasons of its attempts.
        List<Lane> blocked = steps.stream().filter(step -> step.ending() == Ending.OPEN).map(TimelineStep::lane).toList();
        List<TimelineStep> told = steps.stream().filter(step -> step.ending() != Ending.IN_VAIN || !blocked.contains(step.lane())).toList();
        for (List<TimelineStep> alike : Groups.of(told.stream().distinct().toList(), step -> likeness(step, outcome))) {
            sentences.add(sentence(alike, outcome));
        }
        return new StepCaption(String.join(" ", sentences), new MovePattern(facts).of(moves), purpose(steps.getFirst()));
    }

    private static String sentence(List<TimelineStep> alike, Outcome outcome) {
        TimelineStep first = alike.getFirst();
        if (alike.size() == 1) {
            return first.change().sentence();
        }
        if (first.change().plural().isEmpty()) {
            return new JointFencing(alike.stream().flatMap(step -> fencing(step, outcome).stream()).toList()).sentence(first.ending());
        }
        StepChange.Plural plural = first.change().plural().get();
        boolean needsExample = !plural.reason().isEmpty();
        if (needsExample && alike.size() == 2) {
            return first.change().sentence() + " " + alike.getLast().change().sentence();
        }
        List<String> names = alike.stream().flatMap(step -> step.lane().names().stream()).distinct().toList();
        String noun = first.lane().subject() == Lane.Subject.RESOURCES ? "resource" : "node";
        return plural.pattern().replace(StepChange.NAMES, StepChange.named(names, noun))
                + (needsExample ? " For example, " + first.change().sentence() : "");
    }

    private static Object likeness(TimelineStep step, Outcome outcome) {
        if (step.change().plural().isPresent()) {
            return step.change().plural();
        }
        return fencing(step, outcome).<Object>map(fencing -> List.of(step.ending(), JointFencing.likeness(fencing))).orElse(step);
    }

    private static Optional<FencingOutcome> fencing(TimelineStep step, Outcome outcome) {
        return step.kind() != Kind.FENCING || step.isGuestFencing() ? Optional.empty()
                : outcome.fenced().stream().filter(fencing -> step.lane().names().contains(fencing.node())).findFirst();
    }

    private static String purpose(TimelineStep step) {
        if (step.isGuestFencing()) {
            return "A guest needs no fence device: the cluster stops its VM or fences its host.";
        }
        return step.kind() == Kind.FENCING ? "Until a node is fenced, it may still run its resources and write their data."
                : "";
    }

    /// Names the last fencing at whose end a resource begins to start. Returns an empty text if there is none.
    public static String awaitedFencing(Facts facts, Outcome outcome) {
        Set<Long> starts = outcome.timeline().stream().filter(step -> step.kind() == Kind.MACHINES || step.kind() == Kind.SERVICES)
                .map(TimelineStep::begin).collect(Collectors.toSet());
        List<TimelineStep> awaited = outcome.timeline().stream().filter(step -> fencing(step, outcome).isPresent())
                .filter(step -> step.ending() == Ending.DONE && starts.contains(step.typical())).toList();
        if (awaited.isEmpty()) {
            return "";
        }
        long end = awaited.getLast().typical();
        List<String> nodes = awaited.stream().filter(step -> step.typical() == end).flatMap(step -> step.lane().names().stream()).toList();
        boolean areRemote = facts.nodes().of(Node.Kind.REMOTE).map(Node::name).toList().containsAll(nodes);
        String named = areRemote && nodes.size() > 1 ? Count.of(nodes.size(), "remote node") : StepChange.named(nodes, "node");
        return "Recovery waits until %s %s fenced at %d s.".formatted(named, Count.form(nodes.size(), "is", "are"),
                Downtime.toSeconds(end));
    }

    /// Returns the moves and the sentence in one line.
    public String text() {
        return moves.isEmpty() ? sentence : moves + (moves.endsWith(".") ? " " : " · ") + sentence;
    }
}
