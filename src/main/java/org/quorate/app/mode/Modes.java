package org.quorate.app.mode;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.layout.Region;
import org.quorate.app.panel.status.StatusItems;

/// The modes of one window. Several can be on together, such as what-if within a lesson.
///
/// @param all innermost first: the first mode that is on determines the status bar
public record Modes(List<Mode> all) {

    public Modes {
        all = List.copyOf(all);
    }

    public boolean isBusy() {
        return all.stream().anyMatch(Mode::isBusy);
    }

    public void listen(Runnable listener) {
        all.forEach(mode -> mode.listen(listener));
    }

    /// Empty if no mode is on.
    public List<StatusItems.Line> status() {
        return active().findFirst().map(Mode::status).orElse(List.of());
    }

    public Optional<String> titleSuffix() {
        return active().flatMap(mode -> mode.titleSuffix().stream()).findFirst();
    }

    public Optional<Playback> playback() {
        return active().findFirst().flatMap(Mode::playback);
    }

    public Optional<Region> page() {
        return active().findFirst().flatMap(Mode::page);
    }

    public Optional<String> documentName() {
        return active().flatMap(mode -> mode.documentName().stream()).findFirst();
    }

    /// Whether the window shows a design of the user, and not the document of a mode.
    public boolean showsUserDesign() {
        return documentName().isEmpty();
    }

    private Stream<Mode> active() {
        return all.stream().filter(Mode::isOn);
    }
}
