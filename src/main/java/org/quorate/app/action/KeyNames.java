package org.quorate.app.action;

import org.quorate.platform.OperatingSystem;

/// Spells keys for hints as the system's keyboard labels them.
public final class KeyNames {

    private KeyNames() {
    }

    /// Returns the first default shortcut.
    public static String of(Command command) {
        return of(command.keys().getFirst().getName());
    }

    /// @param keys in JavaFX's notation, such as `Shortcut+Enter`
    public static String of(String keys) {
        return of(keys, OperatingSystem.current());
    }

    static String of(String keys, OperatingSystem system) {
        return system == OperatingSystem.MACOS ? keys.replace("Shortcut", "Cmd").replace("Alt", "Option")
                : keys.replace("Shortcut", "Ctrl");
    }
}
