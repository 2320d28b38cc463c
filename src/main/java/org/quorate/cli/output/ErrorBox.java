package org.quorate.cli.output;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;

/// Collects errors, and shows them in a Windows message box when the program ends. It works when JavaFX does not.
final class ErrorBox extends OutputStream {

    private static final int MB_ICONERROR = 0x10;
    private static final int MAX_BYTES = 4000;

    private final ByteArrayOutputStream text = new ByteArrayOutputStream();

    @Override
    public void write(int value) {
        if (text.size() == 0) {
            Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(this::show));
        }
        if (text.size() < MAX_BYTES) {
            text.write(value);
        }
    }

    private void show() {
        try (Arena arena = Arena.ofConfined()) {
            new WindowsFunction("user32.dll", "MessageBoxW", JAVA_INT, ADDRESS, ADDRESS, ADDRESS, JAVA_INT).call(MemorySegment.NULL,
                    arena.allocateFrom(text.toString(StandardCharsets.UTF_8), StandardCharsets.UTF_16LE),
                    arena.allocateFrom("Quorate", StandardCharsets.UTF_16LE), MB_ICONERROR);
        }
    }
}
