package org.quorate.drawing.scene;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.state.AbsentVoters;
import org.quorate.drawing.state.ChangeList;
import org.quorate.drawing.state.Standing;
import org.quorate.drawing.state.Standings;
import org.quorate.drawing.state.StandingsReading;
import org.quorate.layout.Arrangement;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.simulate.whatif.timeline.StepChange;

/// The boxes that a what-if step or a comparison has changed. Every level leaves room for their names.
///
/// @param named    the changed boxes, and the boxes around them
/// @param moves    for each box that has moved, its former and its present machine
/// @param tagged   the hosts that state their condition in words, with the shortest such words
/// @param receivers the machines that have received resources which are not drawn in them
/// @param departed for each host, the boxes that have left it, at their former positions
/// @param list     the same changes in words
/// @param absent   the cluster nodes whose votes do not count at the step; empty without a step
public record ChangedBoxes(Set<BoxId> named, Map<BoxId, Move> moves, Map<BoxId, String> tagged, Set<BoxId> receivers,
        Map<BoxId, List<Placed>> departed, ChangeList list, Optional<Set<String>> absent) {
    static final ChangedBoxes NONE = new ChangedBoxes(Set.of(), Map.of(), Map.of(), Set.of(), Map.of(), ChangeList.NONE, Optional.empty());

    /// The names of the two machines of a move.
    public record Move(String from, String to) {
        public String caption(String name) {
            return StepChange.moveCaption(name, from, to);
        }

        /// Omits the present machine, on which the box is drawn.
        public String shortCaption(String name) {
            return name + " ← " + from;
        }
    }

    public ChangedBoxes {
        named = Set.copyOf(named);
        moves = Map.copyOf(moves);
        tagged = Map.copyOf(tagged);
        receivers = Set.copyOf(receivers);
        departed = Map.copyOf(departed);
    }

    static ChangedBoxes of(Collection<BoxId> changed, Arrangement arrangement) {
        return new ChangedBoxes(withBoxesAround(changed, arrangement), Map.of(), Map.of(), Set.of(), Map.of(), ChangeList.NONE, Optional
                .empty());
    }

    /// @param before the boxes in normal operation
    /// @param after  the boxes at the step
    static ChangedBoxes at(Snapshot moment, Arrangement before, Arrangement after, Directory directory) {
        Standings step = StandingsReading.at(after, moment);
        Map<BoxId, Move> moves = new HashMap<>();
        Map<BoxId, List<Placed>> departed = new HashMap<>();
        for (Standings.Move move : step.moves()) {
            Placed arrived = after.find(move.to()).filter(_ -> move.isDrawn()).orElse(null);
            Placed left = after.find(move.from()).orElse(null);
            if (arrived == null || left == null) {
                continue;
            }
            Placed moved = withGroup(arrived, after);
            if (moves.put(moved.id(), new Move(directory.name(left.box()), directory.name(parent(moved, after).box()))) != null) {
                continue;
            }
            before.find(moved.id()).filter(seat -> left.kind() == Kind.HOST && seat.parent().equals(left.id()))
                    .filter(seat -> after.children(left.id()).stream().noneMatch(other -> other.bounds().overlaps(seat.bounds())))
                    .ifPresent(seat -> departed.computeIfAbsent(left.id(), _ -> new ArrayList<>()).add(seat));
        }
        Map<BoxId, String> tagged = new HashMap<>();
        List<BoxId> changed = new ArrayList<>(step.arrivals().keySet());
        for (BoxId id : step.arrivals().keySet()) {
            step.arrived(id).ifPresent(arrived -> tagged.put(id, arrived.least()));
        }
        step.states().forEach((id, standing) -> after.find(id).ifPresent(box -> {
            if (box.kind() == Kind.HOST) {
                tagged.put(id, standing.least());
            }
            if (!sharesStateOfVm(box, step, after)) {
                changed.add(id);
            }
        }));
        tagged.keySet().removeIf(id -> after.find(id).filter(box -> box.kind() == Kind.HOST).isEmpty());
        return new ChangedBoxes(withBoxesAround(changed, after), moves, tagged, step.arrivals().keySet(), departed, ChangeList.at(moment),
                Optional.of(AbsentVoters.at(moment)));
    }

    private static Placed parent(Placed box, Arrangement arrangement) {
        return arrangement.find(box.parent()).orElseThrow();
    }

    /// A member of a group moves with its group.
    private static Placed withGroup(Placed box, Arrangement arrangement) {
        Placed around = parent(box, arrangement);
        return around.kind() == Kind.GROUP ? around : box;
    }

    /// The name of a failed or moved VM also stands for its services, unless one of them alone stays stopped.
    private static boolean sharesStateOfVm(Placed box, Standings step, Arrangement arrangement) {
        Placed machine = parent(withGroup(box, arrangement), arrangement);
        Optional<Standing.State> vm = step.of(machine.id()).filter(_ -> machine.kind() == Kind.VM).map(Standing::state);
        boolean isDown = step.of(box.id()).filter(standing -> standing.state().ink() == Token.ERROR).isPresent();
        return vm.isPresent() && (!isDown || vm.get().ink() == Token.ERROR || vm.get() == Standing.State.FENCED);
    }

    private static Set<BoxId> withBoxesAround(Collection<BoxId> boxes, Arrangement arrangement) {
        Set<BoxId> all = new HashSet<>();
        for (BoxId id : boxes) {
            Optional<Placed> box = arrangement.find(id);
            while (box.isPresent() && all.add(box.get().id())) {
                box = arrangement.find(box.get().parent());
            }
        }
        return all;
    }

    /// Omits the outlines, and the tags of all hosts but some.
    ChangedBoxes withTagsOf(Set<BoxId> hosts) {
        Map<BoxId, String> kept = new HashMap<>(tagged);
        kept.keySet().retainAll(hosts);
        return new ChangedBoxes(named, moves, kept, receivers, Map.of(), list, absent);
    }

    public Optional<Move> move(BoxId box) {
        return Optional.ofNullable(moves.get(box));
    }

    List<Placed> departedFrom(BoxId host) {
        return departed.getOrDefault(host, List.of());
    }
}
