package org.quorate.app.settings;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javafx.scene.input.KeyCombination;
import org.quorate.app.action.Command;
import org.quorate.app.widget.theme.Theme;

/// What the program remembers.
///
/// @param scale  how large everything is, 1 as it was drawn; 0: as the desktop has it
/// @param recent design files, the latest first
/// @param keys   those that the user has set
/// @param export the id of the format that the Export panel opens on; empty: its first
public record Settings(Theme theme, double scale, double width, double height, boolean maximised, List<Path> recent, Map<Command, List<KeyCombination>> keys,
        String export) {

    private static final int RECENT = 12;

    public static final Settings DEFAULT = new Settings(Theme.LIGHT, 0, 1600, 1000, false, List.of(), Map.of(), "");

    public Settings {
        recent = List.copyOf(recent);
        keys = Map.copyOf(keys);
    }

    public Settings withTheme(Theme newTheme) {
        return new Settings(newTheme, scale, width, height, maximised, recent, keys, export);
    }

    public Settings withScale(double newScale) {
        return new Settings(theme, newScale, width, height, maximised, recent, keys, export);
    }

    public Settings withWindow(double newWidth, double newHeight, boolean nowMaximised) {
        return new Settings(theme, scale, newWidth, newHeight, nowMaximised, recent, keys, export);
    }

    public Settings withRecent(List<Path> files) {
        return new Settings(theme, scale, width, height, maximised, files, keys, export);
    }

    public Settings withKeys(Map<Command, List<KeyCombination>> newKeys) {
        return new Settings(theme, scale, width, height, maximised, recent, newKeys, export);
    }

    public Settings withExport(String format) {
        return new Settings(theme, scale, width, height, maximised, recent, keys, format);
    }

    /// With a file at the head of the list.
    public Settings opened(Path file) {
        List<Path> files = new ArrayList<>(recent);
        Path whole = file.toAbsolutePath().normalize();
        files.remove(whole);
        files.addFirst(whole);
        return withRecent(files.subList(0, Math.min(RECENT, files.size())));
    }

    /// Without some files in the list.
    public Settings forgetting(List<Path> files) {
        return withRecent(recent.stream().filter(file -> !files.contains(file)).toList());
    }
}
