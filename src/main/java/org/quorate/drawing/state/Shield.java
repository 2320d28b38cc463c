package org.quorate.drawing.state;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FencingMatrix;
import org.quorate.analysis.Verdict;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Token;
import org.quorate.simulate.sweep.NodeFenceability;
import org.quorate.simulate.whatif.playback.FencingProgress;

/// The fencing state of a node.
///
/// @param reason explains the state
public record Shield(State state, List<Level> levels, String reason) {

    /// From best to worst.
    public enum State {
        WORKS(Icon.FENCING_WORKS, Token.OK, "Fenceable"), SINGLE(Icon.FENCE_DEVICE, Token.MUTED, "Only member"),
        UNKNOWN(Icon.UNKNOWN, Token.MUTED, "Unknown"),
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

        private static Mark of(Verdict verdict) {
            return switch (LevelMark.of(verdict.kind())) {
                case WORKS -> PLAIN;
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

    public static Shield of(FencingMatrix.Row row, Facts facts) {
        Verdict verdict = row.verdict();
        if (row.isOfOnlyMember(facts.nodes())) {
            return new Shield(State.SINGLE, List.of(), "no other cluster node exists that could fence the member");
        }
        if (!(row instanceof FencingMatrix.ByDevice node)) {
            return new Shield(state(verdict.kind()), List.of(), verdict.isPossible() ? "" : verdict.text()).ofGuest();
        }
        NodeFenceability answer = NodeFenceability.of(facts, node);
        List<Level> levels =
                answer.row().ways().stream().filter(_ -> node.enabled()).map(way -> new Level(way, Mark.of(way.verdict()))).toList();
        return new Shield(answer.row().isDegraded() ? State.LIMITED : state(answer.kind()), levels, answer.text());
    }

    private static State state(Verdict.Kind kind) {
        return switch (kind) {
            case WORKS -> State.WORKS;
            case CONDITIONAL -> State.LIMITED;
            case UNKNOWN -> State.UNKNOWN;
            case IMPOSSIBLE -> State.NONE;
        };
    }

    /// Returns the state of a guest whose host has this state. Limits are marked only at the host.
    public Shield ofGuest() {
        return new Shield(state == State.LIMITED ? State.WORKS : state, List.of(),
                reason.isEmpty() ? "by stopping its VM or container, or by fencing its host" : reason);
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
