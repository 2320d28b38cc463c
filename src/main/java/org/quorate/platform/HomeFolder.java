package org.quorate.platform;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/// The user's home folder. On Linux, Java takes it from the password file, whereas other programs follow `HOME`.
public final class HomeFolder {

    private static final String PROPERTY = "user.home";

    private HomeFolder() {
    }

    public static Path path() {
        return Path.of(System.getProperty(PROPERTY));
    }

    /// Lets `HOME` decide, also for the caches of JavaFX and PDFBox. The program calls this first.
    public static void followEnvironment() {
        specified(OperatingSystem.current(), System.getenv()).ifPresent(home -> System.setProperty(PROPERTY, home.toString()));
    }

    /// Ignores a `HOME` that is empty or relative.
    static Optional<Path> specified(OperatingSystem system, Map<String, String> environment) {
        return system == OperatingSystem.LINUX
                ? Optional.ofNullable(environment.get("HOME")).flatMap(FileNames::path).filter(Path::isAbsolute) : Optional.empty();
    }
}
