package org.quorate.drawing.state;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.analysis.nodes.Node;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Token;
import org.quorate.simulate.sweep.Assurance;
import org.quorate.simulate.sweep.NodeFenceability;
import org.quorate.simulate.whatif.playback.FencingProgress;

/// The fencing state of a node.
///
/// @param reason explains the state
public record Shield(State state, List<Level> levels, String reason) {

    /// From best to worst.
    public enum State {
        WORKS(Icon.FENCING_WORKS, Token.OK, "Fenceable"), SINGLE(Icon.FENCE_DEVICE, Token.MUTED, "Only member"),
        HAS_DEVICE(Icon.HAS_FENCE_DEVICE, Token.FENCE, "Has a device"),
        /// A guest node whose host is not known to be fenceable. The host has the mark.
        AS_HOST(Icon.FENCE_DEVICE, Token.MUTED, "As its host"), UNKNOWN(Icon.FENCING_UNKNOWN, Token.MUTED, "Unknown"),
        LIMITED(Icon.FENCING_LIMITED, Token.WARNING, "Limited"), NONE(Icon.ERROR, Token.ERROR, "No fencing");

        public final Icon icon;
        public final Token ink;
        public final String label;

        State(Icon icon, Token ink, String label) {
            this.icon = icon;
            this.ink = ink;
            this.label = label;
        }
    }

    public enum Mark {
        PLAIN, OPEN, BROKEN, FAILED, TRYING, SUCCEEDED;

        /// The shield of an unknown node says so for its levels too.
        private static Mark of(Verdict verdict, State node) {
            Assurance level = Assurance.of(verdict);
            return level == Assurance.UNKNOWN && node == State.UNKNOWN ? PLAIN : switch (LevelMark.of(level)) {
                case WORKS, HAS_DEVICE -> PLAIN;
                case OPEN -> OPEN;
                case BROKEN -> BROKEN;
            };
        }
    }

    /// A fencing level, or a device that is in none.
    public record Level(FencingMatrix.Way way, Mark mark) {

        public List<String> devices() {
            return way.cells().stream().map(FencingMatrix.Cell::device).toList();
        }

        String description() {
            return way.level().map(level -> "Level " + level.index() + ": ").orElse("") + String.join(", ", devices()) + " ("
                    + way.verdict().text() + ")";
        }
    }

    public static Shield of(Node node, Facts facts) {
        NodeFenceability answer = NodeFenceability.of(facts, node);
        if (!answer.isNeeded()) {
            return new Shield(State.SINGLE, List.of(), "no other cluster node exists that could fence the member");
        }
        State state = state(answer.assurance());
        if (node.kind() == Node.Kind.GUEST) {
            return new Shield(state, List.of(), answer.brief()).ofGuest();
        }
        return new Shield(state, answer.levels().stream().map(way -> new Level(way, Mark.of(way.verdict(), state))).toList(), answer
                .brief());
    }

    private static State state(Assurance assurance) {
        return switch (assurance) {
            case WORKS -> State.WORKS;
            case HAS_DEVICE -> State.HAS_DEVICE;
            case CONDITIONAL -> State.LIMITED;
            case UNKNOWN -> State.UNKNOWN;
            case IMPOSSIBLE -> State.NONE;
        };
    }

    /// Returns the state of a guest whose host has this state. Limits are marked only at the host.
    public Shield ofGuest() {
        State own = switch (state) {
            case LIMITED -> State.WORKS;
            case HAS_DEVICE, UNKNOWN -> State.AS_HOST;
            case WORKS, SINGLE, AS_HOST, NONE -> state;
        };
        return new Shield(own, List.of(),
                own == State.NONE || own == State.SINGLE ? reason : "by stopping its VM or container, or by fencing its host");
    }

    public Shield at(FencingProgress progress, boolean settled) {
        Mark current = settled ? Mark.SUCCEEDED : Mark.TRYING;
        return new Shield(state, levels.stream().map(level -> new Level(level.way(),
                progress.current().filter(level.devices()::equals).isPresent() ? current
                        : progress.failed().contains(level.devices()) ? Mark.FAILED : level.mark())).toList(), reason);
    }

    public List<String> description() {
        return Stream.concat(Stream.of("Fencing: " + reason), levels.stream().map(Level::description)).toList();
    }
}
