package org.quorate.simulate.whatif.timeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.simulate.whatif.timeline.RecoveryAction.Deed;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Tells what a step changes, for a caption beside a picture. It omits what was true before, such as the node of a restarted service.
///
/// @param moves    one for each resource that now runs elsewhere: `guest06: node06 → node07`
/// @param sentence what else has happened
public record StepChange(List<String> moves, String sentence) {

    private static final int MOST_NAMES = 4;

    public StepChange {
        moves = List.copyOf(moves);
    }

    /// Returns the change of one step of a timeline. The last step repeats the moves of all steps, because it shows the result.
    public static StepChange shown(TimelineStep step, List<TimelineStep> timeline) {
        return step.equals(timeline.getLast()) ? upTo(step, timeline) : step.change();
    }

    /// Returns the change of a step with the moves of the steps before it.
    public static StepChange upTo(TimelineStep step, List<TimelineStep> timeline) {
        List<String> moves = timeline.subList(0, timeline.indexOf(step) + 1).stream().flatMap(each -> each.change().moves().stream())
                .distinct().toList();
        return new StepChange(moves, step.change().sentence());
    }

    /// @param kind the word for one of the resources
    static StepChange ofStarts(List<RecoveryAction> starts, String kind) {
        List<String> moves = new ArrayList<>();
        List<String> restarted = new ArrayList<>();
        List<String> started = new ArrayList<>();
        for (RecoveryAction start : starts) {
            Optional<String> from = start.fate().from();
            if (from.isEmpty()) {
                started.add(name(start) + " on " + start.place());
            } else if (from.get().equals(start.place())) {
                restarted.add(name(start));
            } else {
                moves.add(moveCaption(name(start), from.get(), start.place()));
            }
        }
        List<String> sentences = new ArrayList<>();
        if (!moves.isEmpty()) {
            sentences.add(Count.of(moves.size(), kind) + Count.form(moves.size(), " has", " have") + " started.");
        }
        List<String> names = restarted.stream().distinct().toList();
        if (!names.isEmpty()) {
            sentences.add(Names.listed(names, MOST_NAMES) + Count.form(names.size(), " has", " have") + " restarted.");
        }
        if (!started.isEmpty()) {
            sentences.add("Started: " + Names.listed(started, MOST_NAMES) + ".");
        }
        return new StepChange(moves, String.join(" ", sentences));
    }

    static StepChange ofMigrations(List<RecoveryAction> migrations) {
        List<String> moves = new ArrayList<>();
        for (RecoveryAction migration : migrations) {
            migration.fate().from().ifPresent(from -> moves.add(moveCaption(name(migration), from, migration.place())));
        }
        return new StepChange(moves, "Live migration is complete.");
    }

    /// The promoted role has moved if the resource has lost it on exactly one other node.
    ///
    /// @param all the actions of the transition
    static StepChange ofPromotions(List<RecoveryAction> promotions, List<RecoveryAction> all, String sentence) {
        List<String> moves = new ArrayList<>();
        for (RecoveryAction promotion : promotions) {
            List<String> demoted = all.stream()
                    .filter(action -> action.deed() == Deed.DEMOTE && action.fate().resource().equals(promotion.fate().resource()))
                    .map(RecoveryAction::place).toList();
            if (demoted.size() == 1 && !demoted.contains(promotion.place())) {
                moves.add(moveCaption(promotion.fate().resource() + " (promoted)", demoted.getFirst(), promotion.place()));
            }
        }
        return new StepChange(moves, sentence);
    }

    private static String name(RecoveryAction action) {
        return action.primitive().guestNode().orElseGet(action.fate()::resourceLabel);
    }

    /// Returns `guest06: node06 → node07`.
    public static String moveCaption(String name, String from, String to) {
        return name + ": " + from + " → " + to;
    }
}
