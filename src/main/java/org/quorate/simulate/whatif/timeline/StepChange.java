package org.quorate.simulate.whatif.timeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.simulate.whatif.timeline.RecoveryAction.Deed;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Tells what a step changes, for a caption beside a picture. It omits what was true before, such as the node of a restarted service.
///
/// @param moves    one for each resource that now runs elsewhere
/// @param sentence what else has happened
/// @param plural   how several alike steps are told
public record StepChange(List<Move> moves, String sentence, Optional<Plural> plural) {

    public static final String NAMES = "{names}";
    private static final int MOST_NAMES = 4;

    public StepChange {
        moves = List.copyOf(moves);
    }

    StepChange(List<Move> moves, String sentence) {
        this(moves, sentence, Optional.empty());
    }

    /// Steps with equal plurals share a sentence.
    ///
    /// @param pattern has [#NAMES] for their subjects
    /// @param reason  the kind of their reasons if the pattern omits these, so that an example has to follow; otherwise empty
    public record Plural(String pattern, String reason) {
    }

    /// @param noun what one of many such moves is called: `guest`
    public record Move(String noun, String name, String from, String to) {

        public String caption() {
            return moveCaption(name, from, to);
        }
    }

    /// Names a few objects, and counts many, whose names are in the picture.
    public static String named(List<String> names, String noun) {
        return Names.orCounted(names, MOST_NAMES, noun);
    }

    /// @param kind the word for one of the resources
    static StepChange ofStarts(List<RecoveryAction> starts, String kind) {
        List<Move> moves = new ArrayList<>();
        List<String> restarted = new ArrayList<>();
        List<String> started = new ArrayList<>();
        for (RecoveryAction start : starts) {
            Optional<String> from = start.fate().from();
            if (from.isEmpty()) {
                started.add(name(start) + " on " + start.place());
            } else if (from.get().equals(start.place())) {
                restarted.add(start.fate().resourceLabel());
            } else {
                moves.add(new Move(noun(start, kind), name(start), from.get(), start.place()));
            }
        }
        List<String> sentences = new ArrayList<>();
        if (!moves.isEmpty()) {
            sentences.add(Count.of(moves.size(), kind) + Count.form(moves.size(), " has", " have") + " started.");
        }
        List<String> names = restarted.stream().distinct().toList();
        if (!names.isEmpty()) {
            sentences.add(named(names, kind) + Count.form(names.size(), " has", " have") + " restarted.");
        }
        if (!started.isEmpty()) {
            sentences.add("Started: " + named(started, kind) + ".");
        }
        List<String> guests = starts.stream().flatMap(start -> start.primitive().guestNode().stream()).toList();
        if (!guests.isEmpty()) {
            sentences.add(named(guests, "guest") + Count.form(guests.size(), " is", " are") + " still starting.");
        }
        return new StepChange(moves, String.join(" ", sentences));
    }

    static StepChange ofMigrations(List<RecoveryAction> migrations) {
        List<Move> moves = new ArrayList<>();
        for (RecoveryAction migration : migrations) {
            migration.fate().from().ifPresent(from -> moves.add(new Move(noun(migration, "VM"), name(migration), from, migration.place())));
        }
        return new StepChange(moves, "Live migration is complete.");
    }

    /// The promoted role has moved if the resource has lost it on exactly one other node.
    ///
    /// @param all the actions of the transition
    static StepChange ofPromotions(List<RecoveryAction> promotions, List<RecoveryAction> all, String sentence) {
        List<Move> moves = new ArrayList<>();
        for (RecoveryAction promotion : promotions) {
            List<String> demoted = all.stream()
                    .filter(action -> action.deed() == Deed.DEMOTE && action.fate().resource().equals(promotion.fate().resource()))
                    .map(RecoveryAction::place).toList();
            if (demoted.size() == 1 && !demoted.contains(promotion.place())) {
                moves.add(new Move("promoted role", promotion.fate().resource() + " (promoted)", demoted.getFirst(), promotion.place()));
            }
        }
        return new StepChange(moves, sentence);
    }

    private static String noun(RecoveryAction action, String kind) {
        return action.primitive().guestNode().isPresent() ? "guest" : kind;
    }

    private static String name(RecoveryAction action) {
        return action.primitive().guestNode().orElseGet(action.fate()::resourceLabel);
    }

    /// Returns `guest06: node06 → node07`.
    public static String moveCaption(String name, String from, String to) {
        return name + ": " + from + " → " + to;
    }
}
