package org.quorate.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/// Does something at once, and again each time that one of some files is saved, until it is interrupted.
final class Watch {

    /// Some programs save in several steps: what follows within this time belongs to the same change.
    private static final long SETTLED_MILLISECONDS = 100;

    private final List<Path> files;

    /// @param files or folders, in which every file counts
    Watch(List<Path> files) {
        this.files = files.stream().map(Path::toAbsolutePath).map(Path::normalize).toList();
    }

    void run(Runnable action) throws IOException {
        try (WatchService service = files.getFirst().getFileSystem().newWatchService()) {
            Set<Path> folders = new HashSet<>();
            for (Path file : files) {
                Path folder = Files.isDirectory(file) ? file : Optional.ofNullable(file.getParent()).orElse(file);
                if (folders.add(folder)) {
                    folder.register(service, StandardWatchEventKinds.ENTRY_CREATE, StandardWatchEventKinds.ENTRY_MODIFY);
                }
            }
            action.run();
            while (true) {
                boolean isChanged = concerns(service.take());
                for (Optional<WatchKey> more = next(service); more.isPresent(); more = next(service)) {
                    isChanged |= concerns(more.get());
                }
                if (isChanged) {
                    action.run();
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private static Optional<WatchKey> next(WatchService service) throws InterruptedException {
        return Optional.ofNullable(service.poll(SETTLED_MILLISECONDS, TimeUnit.MILLISECONDS));
    }

    private boolean concerns(WatchKey key) {
        Path folder = (Path) key.watchable();
        boolean isOurs = key.pollEvents().stream()
                .anyMatch(event -> files.contains(folder) || event.context() instanceof Path name && files.contains(folder.resolve(name)));
        key.reset();
        return isOurs;
    }
}
