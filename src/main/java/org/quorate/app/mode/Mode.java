package org.quorate.app.mode;

import java.util.List;
import java.util.Optional;
import javafx.scene.layout.Region;
import org.quorate.app.panel.status.StatusItems;

/// A state of the window that replaces ordinary editing until the user leaves it.
public interface Mode {

    boolean isOn();

    /// Whether background work will still change what the mode shows.
    boolean isBusy();

    /// Calls the listener when the mode starts or ends, and when its status changes.
    void listen(Runnable listener);

    /// The lines that replace those of the design in the status bar while the mode is on.
    List<StatusItems.Line> status();

    /// The name of the mode at the end of the window title.
    default Optional<String> titleSuffix() {
        return Optional.empty();
    }

    /// The name of the mode's own document, while the window shows that instead of a design of the user.
    default Optional<String> documentName() {
        return Optional.empty();
    }

    /// The steps that a presentation plays while the mode is on.
    default Optional<Playback> playback() {
        return Optional.empty();
    }

    /// The page that a presentation shows instead of the design while the mode is on.
    default Optional<Region> page() {
        return Optional.empty();
    }
}
