package org.quorate.platform;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the cluster's programs. An ordinary user's PATH often lacks the folders in which they are installed.
public final class InstalledPrograms {

    private static final List<String> SYSTEM_FOLDERS = List.of("/usr/sbin", "/sbin");

    private InstalledPrograms() {
    }

    public static Optional<Path> find(String name) {
        Stream<String> searchPath = Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator));
        return Stream.concat(searchPath, SYSTEM_FOLDERS.stream()).filter(folder -> !folder.isEmpty())
                .flatMap(folder -> FileNames.path(folder + "/" + name).stream()).filter(Files::isExecutable).findFirst();
    }
}
