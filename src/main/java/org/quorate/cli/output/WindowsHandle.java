package org.quorate.cli.output;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.util.OptionalInt;

/// Standard output or standard error on Windows. Java cannot tell which of the two is a console, and writes to a console only the
/// characters of its code page.
final class WindowsHandle {

    private static final String KERNEL = "kernel32.dll";
    private static final int STD_OUTPUT_HANDLE = -11;
    private static final int STD_ERROR_HANDLE = -12;
    private static final int ENABLE_VIRTUAL_TERMINAL_PROCESSING = 4;

    private final MemorySegment handle;

    private WindowsHandle(int stream) {
        handle = (MemorySegment) new WindowsFunction(KERNEL, "GetStdHandle", ADDRESS, JAVA_INT).call(stream);
    }

    static WindowsHandle output() {
        return new WindowsHandle(STD_OUTPUT_HANDLE);
    }

    static WindowsHandle error() {
        return new WindowsHandle(STD_ERROR_HANDLE);
    }

    boolean exists() {
        return new WindowsFunction(KERNEL, "GetFileType", JAVA_INT, ADDRESS).succeeds(handle);
    }

    boolean isConsole() {
        return mode().isPresent();
    }

    /// Returns whether the stream is a console that now interprets escape sequences.
    boolean enableEscapes() {
        OptionalInt mode = mode();
        return mode.isPresent() && new WindowsFunction(KERNEL, "SetConsoleMode", JAVA_INT, ADDRESS, JAVA_INT)
                .succeeds(handle, mode.getAsInt() | ENABLE_VIRTUAL_TERMINAL_PROCESSING);
    }

    private OptionalInt mode() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment mode = arena.allocate(JAVA_INT);
            return new WindowsFunction(KERNEL, "GetConsoleMode", JAVA_INT, ADDRESS, ADDRESS).succeeds(handle, mode)
                    ? OptionalInt.of(mode.get(JAVA_INT, 0)) : OptionalInt.empty();
        }
    }

    /// Returns a stream that shows UTF-8 on the console, whatever its code page.
    OutputStream console() {
        WindowsFunction write = new WindowsFunction(KERNEL, "WriteConsoleW", JAVA_INT, ADDRESS, ADDRESS, JAVA_INT, ADDRESS, ADDRESS);
        return new DecodingStream(text -> {
            try (Arena arena = Arena.ofConfined()) {
                write.call(handle, arena.allocateFrom(text, StandardCharsets.UTF_16LE), text.length(), arena.allocate(JAVA_INT),
                        MemorySegment.NULL);
            }
        });
    }
}
