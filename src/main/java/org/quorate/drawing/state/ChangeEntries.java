package org.quorate.drawing.state;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.drawing.state.ChangeList.Change;
import org.quorate.drawing.state.ChangeList.Entry;
import org.quorate.model.Primitive;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.playback.EarlierMoves;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.simulate.whatif.playback.Snapshot.Progress;
import org.quorate.simulate.whatif.playback.Snapshot.Run;

/// Reads the entries of a [ChangeList] from a what-if step. Like the picture, they compare it with the state before the first event.
final class ChangeEntries {
    private final Snapshot step;
    private final EarlierMoves earlier;
    private final List<Entry> entries = new ArrayList<>();
    /// The services in each guest node that has moved.
    private final Map<String, List<String>> passengers = new HashMap<>();

    private ChangeEntries(Snapshot step) {
        this.step = step;
        earlier = new EarlierMoves(step);
    }

    static List<Entry> at(Snapshot step) {
        return new ChangeEntries(step).read();
    }

    private List<Entry> read() {
        List<Run> runs = step.runs().stream().filter(run -> isDrawn(run.fate())).toList();
        for (Run run : runs) {
            if (hasMoved(run)) {
                guestNode(run.fate()).ifPresent(guest -> passengers.put(guest, new ArrayList<>()));
            }
        }
        runs.forEach(this::add);
        for (Fate fate : step.outcome().fates()) {
            if (fate.turn() == Turn.IDLE && earlier.origin(fate).isPresent() && isDrawn(fate)) {
                boolean hasOthers = runs.stream().anyMatch(run -> run.fate().resource().equals(fate.resource()) && run.place().isPresent());
                add(hasOthers ? Change.ENDED : Change.STOPPED, fate, earlier.origin(fate), Optional.empty());
            }
        }
        return entries;
    }

    private void add(Run run) {
        Fate fate = run.fate();
        Optional<String> place = run.place();
        if (place.isEmpty()) {
            Change lasting = fate.turn() == Turn.BLOCKED ? Change.BLOCKED : fate.turn() == Turn.ENDED ? Change.ENDED : Change.STOPPED;
            add(run.progress() == Progress.SETTLED ? lasting : Change.DOWN, fate, fate.from(), place);
        } else if (step.unavailable(run).isPresent()) {
            add(Change.UNAVAILABLE, fate, Optional.empty(), place);
        } else if (hasMoved(run)) {
            add(Change.MOVED, fate, origin(run), place);
        } else if (passengers.containsKey(place.get())) {
            passengers.get(place.get()).add(fate.resourceLabel());
        } else if (run.progress() == Progress.SETTLED && (fate.turn() == Turn.STARTED || fate.turn() == Turn.RESTARTED)) {
            add(fate.turn() == Turn.STARTED ? Change.STARTED : Change.RESTARTED, fate, Optional.empty(), place);
        }
        if (run.progress() == Progress.SETTLED && fate.isPromotedAnew()) {
            add(Change.PROMOTED, fate, Optional.empty(), place);
        }
    }

    private void add(Change change, Fate fate, Optional<String> from, Optional<String> to) {
        Optional<String> guest = guestNode(fate);
        List<String> services = guest.filter(_ -> change == Change.MOVED).map(passengers::get).orElse(List.of());
        entries.add(new Entry(change, guest.orElseGet(fate::resourceLabel), from.orElse(""), to.orElse(""), services));
    }

    private Optional<String> origin(Run run) {
        return earlier.origin(run.fate()).or(run.fate()::from);
    }

    private boolean hasMoved(Run run) {
        return run.place().isPresent() && origin(run).isPresent() && !origin(run).equals(run.place());
    }

    private Optional<Primitive> primitive(Fate fate) {
        return step.facts().resources().find(fate.resource()).filter(Primitive.class::isInstance).map(Primitive.class::cast);
    }

    private Optional<String> guestNode(Fate fate) {
        return primitive(fate).flatMap(Primitive::guestNode);
    }

    private boolean isDrawn(Fate fate) {
        return fate.isListed() && primitive(fate).filter(each -> step.facts().isFenceDevice(each) || step.facts().isRemoteConnection(each))
                .isEmpty();
    }
}
