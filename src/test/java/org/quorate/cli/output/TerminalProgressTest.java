package org.quorate.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class TerminalProgressTest {

    @Test
    void aPhaseAppearsAfterOneSecondAndIsErasedAtItsEnd() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream terminal = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        AtomicInteger seconds = new AtomicInteger();
        TerminalProgress progress = new TerminalProgress(new Streams(InputStream.nullInputStream(), terminal, terminal, true),
                () -> Instant.ofEpochSecond(seconds.get()));
        progress.progress("checking", 0, 2);
        seconds.set(2);
        progress.progress("checking", 1, 2);
        progress.progress("checking", 2, 2);
        assertThat(bytes.toString(StandardCharsets.UTF_8)).matches("\rchecking: 50 %\r\r {14}\r");
    }
}
