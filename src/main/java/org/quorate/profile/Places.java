package org.quorate.profile;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.quorate.designfile.OutputFiles;
import org.quorate.designfile.Passwords;
import org.quorate.platform.FileNames;
import org.quorate.platform.HomeFolder;
import org.quorate.platform.OperatingSystem;

/// The folders where the program keeps what is its own.
///
/// Source: XDG Base Directory Specification 0.8
///
/// @param config settings, and the profile that counts for every design
/// @param state  recovery files, and which window has which design open
public record Places(Path config, Path state) {

    private static final String MACOS_FOLDER = "Library/Application Support/Quorate";

    /// The XDG variables apply on every system. So do the Linux folders if they exist, because earlier releases used them everywhere.
    public static Places of(OperatingSystem system, Map<String, String> environment, Path home) {
        Places linux = new Places(home.resolve(".config/quorate"), home.resolve(".local/state/quorate"));
        Places usual = switch (system) {
            case LINUX -> linux;
            case WINDOWS -> new Places(base(environment, "APPDATA").orElse(home.resolve("AppData/Roaming")).resolve("Quorate"),
                    base(environment, "LOCALAPPDATA").orElse(home.resolve("AppData/Local")).resolve("Quorate"));
            case MACOS -> new Places(home.resolve(MACOS_FOLDER), home.resolve(MACOS_FOLDER));
        };
        return new Places(choose(base(environment, "XDG_CONFIG_HOME"), linux.config, usual.config),
                choose(base(environment, "XDG_STATE_HOME"), linux.state, usual.state));
    }

    private static Path choose(Optional<Path> base, Path earlier, Path usual) {
        return base.map(folder -> folder.resolve("quorate")).orElseGet(() -> Files.isDirectory(earlier) ? earlier : usual);
    }

    /// Those of whoever runs the program.
    public static Places ofUser() {
        return of(OperatingSystem.current(), System.getenv(), HomeFolder.path());
    }

    public Path profile() {
        return config.resolve("profile.yaml");
    }

    public Path blueprints() {
        return config.resolve("blueprints");
    }

    public Path settings() {
        return config.resolve("settings.properties");
    }

    public Path recovery() {
        return state.resolve("recovery");
    }

    public Path portraits() {
        return state.resolve("recent");
    }

    /// Which lessons are solved.
    public Path lessons() {
        return state.resolve("lessons");
    }

    /// How far each lesson has come.
    public Path attempts() {
        return state.resolve("attempts");
    }

    /// Copies of the fonts that come with the program.
    public Path fonts() {
        return state.resolve("fonts");
    }

    /// Writes exports, and records them here.
    public OutputFiles outputFiles(Passwords passwords) {
        return new OutputFiles(state.resolve("output-checksums"), passwords);
    }

    public Path openFiles() {
        return state.resolve("open");
    }

    /// the specification says that a path which is not absolute counts for nothing
    private static Optional<Path> base(Map<String, String> environment, String name) {
        return Optional.ofNullable(environment.get(name)).flatMap(FileNames::path).filter(Path::isAbsolute);
    }
}
