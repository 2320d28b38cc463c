package org.quorate.app.mode;

/// The steps of a mode, as a presentation plays them.
public interface Playback {

    Caption caption();

    /// The caption of a slide, whose reader has not seen the earlier steps.
    default Caption slideCaption() {
        return caption();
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
