package org.quorate.profile;

import java.nio.file.Path;
import java.util.Optional;

/// Where the manual is on this machine.
public final class Manual {

    private Manual() {
    }

    /// Its first page, as the launcher says; empty: the program was started in another way.
    public static Optional<Path> page() {
        return Optional.ofNullable(System.getProperty("quorate.manual")).map(Path::of).map(Path::normalize);
    }
}
