package org.quorate.app.mode;

import java.util.Optional;
import javafx.scene.layout.Region;

/// The steps of a mode, as a presentation plays them.
public interface Playback {

    Caption caption();

    /// The caption of a slide, whose reader has not seen the earlier steps.
    default Caption slideCaption() {
        return caption();
    }

    /// What the audience needs beside the diagram. It is the same node while its content is the same.
    default Optional<Region> aside() {
        return Optional.empty();
    }

    /// Whether there is anything to step through.
    boolean hasSteps();

    /// @param by 1 or -1
    void step(int by);

    void start();

    void end();

    void playOrPause();

    boolean isPlaying();
}
