package org.quorate.cli.output;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// Prints UTF-8 with LF line ends on every system.
final class LfPrintStream extends PrintStream {

    LfPrintStream(OutputStream out) {
        super(out, true, StandardCharsets.UTF_8);
    }

    @Override
    public void println() {
        print('\n');
    }

    @Override
    public void println(@Nullable String line) {
        print(line + "\n");
    }

    @Override
    public void println(@Nullable Object line) {
        println(String.valueOf(line));
    }
}
