package org.quorate.cli.output;

import java.time.Instant;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.work.LongWork;

/// Shows the current phase of long work on a terminal. A command that ends within a second shows nothing.
public final class TerminalProgress implements LongWork.Monitor {

    private final Streams streams;
    private final InstantSource clock;
    private final Instant quietUntil;
    private @Nullable ProgressLine line;

    public TerminalProgress(Streams streams, InstantSource clock) {
        this.streams = streams;
        this.clock = clock;
        quietUntil = clock.instant().plusSeconds(1);
    }

    /// Ctrl+C ends the process.
    @Override
    public boolean isCancelled() {
        return false;
    }

    @Override
    public synchronized void progress(String phase, int done, int total) {
        if (done < total && clock.instant().isAfter(quietUntil)) {
            if (line == null) {
                line = new ProgressLine(streams, phase);
            }
            line.show(done, total);
        } else if (line != null) {
            line.close();
            line = null;
        }
    }
}
