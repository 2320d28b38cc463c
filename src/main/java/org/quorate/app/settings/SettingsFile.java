package org.quorate.app.settings;

import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import org.quorate.app.action.Command;
import org.quorate.app.widget.theme.Theme;
import org.quorate.designfile.AtomicWrite;

/// The settings in a file. What cannot be read has its default: settings never keep the program from starting.
public final class SettingsFile {

    /// The ids of released commands that are now part of another one, which also gets their keys.
    private static final Map<String, Command> MERGED = Map.of("panel-export", Command.EXPORT, "import-spreadsheet", Command.IMPORT_FILES);

    private final Path file;
    private Settings settings;

    public SettingsFile(Path file) {
        this.file = file;
        this.settings = read(file);
    }

    /// Another file in the folder of the settings.
    public Path beside(String name) {
        return file.resolveSibling(name);
    }

    public Settings get() {
        return settings;
    }

    /// Keeps them, in memory at least; a file that cannot be written is no reason to disturb the user.
    public void set(Settings next) {
        settings = next;
        try {
            write(next);
        } catch (IOException notKept) {
            System.getLogger(SettingsFile.class.getName()).log(System.Logger.Level.WARNING, "Could not save the settings: " + notKept.getMessage());
        }
    }

    private static Settings read(Path file) {
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
            properties.load(reader);
        } catch (IOException | IllegalArgumentException unreadable) {
            return Settings.DEFAULT;
        }
        List<Path> recent = new ArrayList<>();
        for (int i = 0; properties.containsKey("recent." + i); i++) {
            recent.add(Path.of(properties.getProperty("recent." + i)));
        }
        return new Settings(Theme.parse(properties.getProperty("theme", "")).orElse(Theme.LIGHT), number(properties, "scale").filter(scale -> scale >= 0.5 && scale <= 4).orElse(0.0),
                number(properties, "width").orElse(Settings.DEFAULT.width()),
                number(properties, "height").orElse(Settings.DEFAULT.height()), Boolean.parseBoolean(properties.getProperty("maximised")), recent, keys(properties),
                properties.getProperty("export", ""));
    }

    /// `key.save-as=Ctrl+Alt+S`; several keys stand after each other, and a command without a key has nothing there.
    private static Map<Command, List<KeyCombination>> keys(Properties properties) {
        Map<Command, List<KeyCombination>> keys = new EnumMap<>(Command.class);
        // the released command that the Goals view replaces
        Optional.ofNullable(properties.getProperty("key.weak-points")).flatMap(SettingsFile::keys)
                .ifPresent(set -> keys.put(Command.VIEW_GOALS, set));
        // and the one that Present replaces
        Optional.ofNullable(properties.getProperty("key.presentation-size")).flatMap(SettingsFile::keys)
                .ifPresent(set -> keys.put(Command.PRESENT, set));
        for (Command command : Command.values()) {
            Optional.ofNullable(properties.getProperty("key." + command.id())).flatMap(SettingsFile::keys).ifPresent(set -> keys.put(command, set));
        }
        MERGED.forEach((id, successor) -> Optional.ofNullable(properties.getProperty("key." + id)).flatMap(SettingsFile::keys).ifPresent(set -> {
            List<KeyCombination> own = keys.getOrDefault(successor, successor.keys().stream().limit(1).toList());
            keys.put(successor, Stream.concat(own.stream(), set.stream()).distinct().toList());
        }));
        return keys;
    }

    /// @return empty when one of them is no key
    private static Optional<List<KeyCombination>> keys(String text) {
        try {
            List<KeyCombination> keys = Arrays.stream(text.split(" ")).filter(key -> !key.isBlank()).map(KeyCombination::valueOf).toList();
            return keys.stream().allMatch(KeyCodeCombination.class::isInstance) ? Optional.of(keys) : Optional.empty();
        } catch (IllegalArgumentException noKey) {
            return Optional.empty();
        }
    }

    private static Optional<Double> number(Properties properties, String name) {
        try {
            return Optional.ofNullable(properties.getProperty(name)).map(Double::valueOf).filter(value -> value > 0 && value < 100_000);
        } catch (NumberFormatException notANumber) {
            return Optional.empty();
        }
    }

    private void write(Settings next) throws IOException {
        Properties properties = new Properties();
        properties.setProperty("theme", next.theme().name());
        properties.setProperty("scale", Double.toString(next.scale()));
        next.keys().forEach((command, keys) -> properties.setProperty("key." + command.id(), String.join(" ", keys.stream().map(KeyCombination::getName).toList())));
        properties.setProperty("export", next.export());
        properties.setProperty("width", Double.toString(next.width()));
        properties.setProperty("height", Double.toString(next.height()));
        properties.setProperty("maximised", Boolean.toString(next.maximised()));
        for (int i = 0; i < next.recent().size(); i++) {
            properties.setProperty("recent." + i, next.recent().get(i).toString());
        }
        StringWriter text = new StringWriter();
        properties.store(text, null);
        Files.createDirectories(file.toAbsolutePath().getParent());
        AtomicWrite.replace(file, text.toString());
    }
}
