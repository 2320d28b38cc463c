package org.quorate.app.mode;

/// The steps of a mode, as a presentation plays them.
public interface Playback {

    Caption caption();

    /// Whether there is anything to step through.
    boolean hasSteps();

    /// @param by 1 or -1
    void step(int by);

    void start();

    void end();

    void playOrPause();

    boolean isPlaying();
}
