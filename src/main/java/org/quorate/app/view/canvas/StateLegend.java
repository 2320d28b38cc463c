package org.quorate.app.view.canvas;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import org.jspecify.annotations.Nullable;
import org.quorate.app.view.canvas.state.Picture;
import org.quorate.app.widget.control.Icons;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.state.FoundStandings;
import org.quorate.drawing.state.Standing;
import org.quorate.simulate.StartState;

/// Names the state as found below the Hardware view, and explains its marks, which lose their words in a small drawing.
final class StateLegend extends FlowPane {

    private static final Map<Standing.State, String> MEANINGS = Map.of(Standing.State.DEAD, "unclean or failed",
            Standing.State.UNFENCEABLE, "unclean, cannot be fenced", Standing.State.BLOCKED, "blocked", Standing.State.LOST, "offline",
            Standing.State.RESTING, "standby, maintenance or pending");

    private @Nullable Picture shown;

    StateLegend() {
        super(14, 0);
        setId("canvas-state");
        setVisible(false);
        managedProperty().bind(visibleProperty());
    }

    /// @param picture empty at a what-if step
    void show(Optional<Picture> picture) {
        Picture wanted = picture.filter(known -> StartState.of(known.facts()).isImported()).orElse(null);
        setVisible(wanted != null);
        if (wanted != null && wanted != shown) {
            getChildren().setAll(entry("State: " + StartState.of(wanted.facts()).caption(), Icon.INFO));
            Set<Standing.State> marks = FoundStandings.of(wanted.facts(), wanted.arrangement()).states().values().stream()
                    .map(Standing::state).collect(Collectors.toSet());
            marks.stream().sorted().forEach(mark -> getChildren().add(entry(MEANINGS.getOrDefault(mark, ""), mark.icon())));
        }
        shown = wanted;
    }

    private static Label entry(String text, Icon icon) {
        return new Label(text, Icons.of("mdi2" + icon.glyph().charAt(0) + "-" + icon.glyph()));
    }
}
