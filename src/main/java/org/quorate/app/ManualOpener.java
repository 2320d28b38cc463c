package org.quorate.app;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.quorate.app.dialog.Dialogs;
import org.quorate.platform.OperatingSystem;

/// Shows the manual in the user's browser, or says where it is.
///
/// @param opener the desktop's program that opens a file, which gets the page as its last argument
record ManualOpener(Optional<Path> page, List<String> opener, Dialogs dialogs, Executor foreground) {

    static List<String> ofDesktop() {
        return switch (OperatingSystem.current()) {
            case LINUX -> List.of("xdg-open");
            // Unlike cmd's start, this does not interpret & or % in the path.
            case WINDOWS -> List.of("rundll32", "url.dll,FileProtocolHandler");
            case MACOS -> List.of("open");
        };
    }

    /// @return ends when the opener has ended, which may be when the browser is closed
    CompletableFuture<?> open() {
        if (page.isEmpty()) {
            dialogs.tell("The manual is not installed", "Open README.md in the Quorate folder.");
            return CompletableFuture.completedFuture(false);
        }
        return opened(page.get()).thenAcceptAsync(isOpened -> {
            if (!isOpened) {
                dialogs.tell("Could not start a browser", "To read the manual, open this file:\n" + page.get());
            }
        }, foreground);
    }

    private CompletableFuture<Boolean> opened(Path file) {
        try {
            return new ProcessBuilder(Stream.concat(opener.stream(), Stream.of(file.toString())).toList()).redirectErrorStream(true)
                    .redirectOutput(Redirect.DISCARD).start().onExit().thenApply(ended -> ended.exitValue() == 0);
        } catch (IOException missing) {
            return CompletableFuture.completedFuture(false);
        }
    }
}
