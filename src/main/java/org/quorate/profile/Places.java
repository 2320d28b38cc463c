package org.quorate.profile;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/// The folders where the program keeps what is its own.
///
/// Source: XDG Base Directory Specification 0.8
///
/// @param config settings, and the profile that counts for every design
/// @param state  recovery files, and which window has which design open
public record Places(Path config, Path state) {

    /// @param environment of the process
    /// @param home        the user's
    public static Places of(Map<String, String> environment, Path home) {
        return new Places(base(environment, "XDG_CONFIG_HOME", home.resolve(".config")).resolve("quorate"),
                base(environment, "XDG_STATE_HOME", home.resolve(".local/state")).resolve("quorate"));
    }

    /// Those of whoever runs the program.
    public static Places ofUser() {
        return of(System.getenv(), Path.of(System.getProperty("user.home")));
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

    public Path openFiles() {
        return state.resolve("open");
    }

    /// the specification says that a path which is not absolute counts for nothing
    private static Path base(Map<String, String> environment, String name, Path otherwise) {
        return Optional.ofNullable(environment.get(name)).filter(text -> !text.isBlank()).map(Path::of).filter(Path::isAbsolute)
                .orElse(otherwise);
    }
}
