package org.quorate.simulate.whatif.placement;

import java.util.List;
import java.util.Optional;
import org.quorate.simulate.schedule.Decision;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.EventWords;

/// Words the moves that Pacemaker does not perform, or reverses when their constraint is cleared.
///
/// @param fates of the step in which the moves are requested
public record RequestedMoves(Decision decision, List<Fate> fates) {

    /// Returns the phrase of any event. A move that has no lasting effect is only requested.
    public String phrase(Event event, EventWords words) {
        return event instanceof Event.Move move && !arrives(move)
                ? "a move of %s to %s is requested".formatted(move.resource(), move.node())
                : words.phrase(event);
    }

    /// Whether the phrase of an event begins with a name.
    public boolean beginsWithName(Event event, EventWords words) {
        return event instanceof Event.Move move ? arrives(move) : words.beginsWithName(event);
    }

    /// Returns a clause such as `web does not move to node2` for each move without a lasting effect.
    public List<String> refusals(List<Event> events) {
        return events.stream().filter(Event.Move.class::isInstance).map(Event.Move.class::cast).filter(move -> !arrives(move))
                .map(move -> "%s does not %s %s".formatted(move.resource(), isReversed(move) ? "stay on" : "move to", move.node()))
                .toList();
    }

    private boolean isReversed(Event.Move move) {
        return decision.problem().instancesWithin(move.resource()).stream().map(decision.first()::place)
                .anyMatch(placed -> placed != null && placed.runsOn().equals(Optional.of(move.node())))
                && own(move).stream().noneMatch(fate -> fate.role().after());
    }

    /// Of a promotable clone, the promoted role moves.
    private boolean arrives(Event.Move move) {
        List<Fate> own = own(move);
        boolean movesRole = own.stream().anyMatch(fate -> fate.role().before());
        return own.stream().filter(fate -> !movesRole || fate.role().after()).anyMatch(fate -> isOn(fate, move.node()));
    }

    /// The service of a bundle is on the node of its container.
    private boolean isOn(Fate fate, String node) {
        String host = decision.problem().replicaOf(fate.instance()).map(replica -> replica.container()).orElse(fate.instance());
        return fates.stream().anyMatch(each -> each.instance().equals(host) && each.to().equals(Optional.of(node)));
    }

    private List<Fate> own(Event.Move move) {
        List<String> instances = decision.problem().instancesWithin(move.resource());
        return fates.stream().filter(fate -> instances.contains(fate.instance())).toList();
    }
}
