package org.quorate.platform;

/// The system that Quorate runs on. Code takes it as a parameter, so that tests can choose another one.
public enum OperatingSystem {

    /// Also any other Unix.
    LINUX, WINDOWS, MACOS;

    public static OperatingSystem current() {
        return named(System.getProperty("os.name"));
    }

    static OperatingSystem named(String name) {
        return name.startsWith("Windows") ? WINDOWS : name.startsWith("Mac") ? MACOS : LINUX;
    }

    /// Tells the user how to get a program of the cluster stack.
    public String clusterToolAdvice(String debianPackages) {
        return this == LINUX ? "Install it (Debian: apt install %s)".formatted(debianPackages) : "Run Quorate on Linux to use it";
    }

    /// Tells the user what to do about a file name that Java refuses.
    public String fileNameAdvice() {
        return switch (this) {
            case LINUX -> "If the name has non-ASCII letters, set LC_ALL=C.UTF-8.";
            case WINDOWS ->
                    "If the name is a pattern, no file matches it. If it has letters outside the system's code page, rename the file.";
            case MACOS -> "Use another name.";
        };
    }
}
