package org.quorate.importing.crmsh;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.model.ClusterPart;
import org.quorate.text.DataFile;

/// The commands of crmsh's levels, from `crm-commands.txt`.
final class CommandTable {

    static final String ROOT = "root";
    static final String CONFIGURE = "configure";
    static final String ANY = "*";
    private static final List<Command> COMMANDS = load();

    enum Effect {
        LEVEL, APPLIED, HARMLESS, OPAQUE, UNSUPPORTED
    }

    /// @param names its name, then its aliases
    /// @param parts that it can change
    record Command(String level, List<String> names, Effect effect, Set<ClusterPart> parts) {

        String name() {
            return names.getFirst();
        }

        /// `crm cluster join`
        String title() {
            return "crm %s %s".formatted(level, name());
        }
    }

    private CommandTable() {
    }

    /// Finds a command by its name, or by a beginning that only one name has.
    static Optional<Command> find(String level, String word) {
        List<Command> commands = COMMANDS.stream().filter(each -> each.level().equals(level) || each.level().equals(ANY)).toList();
        String lower = word.toLowerCase(Locale.ROOT);
        List<Command> beginning = commands.stream().filter(each -> each.names().stream().anyMatch(name -> name.startsWith(lower))).toList();
        return named(commands, lower).or(() -> beginning.size() == 1 ? Optional.of(beginning.getFirst()) : named(commands, ANY));
    }

    static boolean has(String level, String name) {
        return find(level, name).filter(command -> command.names().contains(name)).isPresent();
    }

    private static Optional<Command> named(List<Command> commands, String name) {
        return commands.stream().filter(each -> each.names().contains(name)).findFirst();
    }

    private static List<Command> load() {
        return DataFile.lines(CommandTable.class, "/importing/crm-commands.txt")
                .map(line -> command(List.of(line.split(" +")))).toList();
    }

    private static Command command(List<String> columns) {
        Set<ClusterPart> parts = columns.stream().skip(3)
                .flatMap(section -> (section.equals("all") ? List.of(ClusterPart.values()) : ClusterPart.in(section)).stream())
                .collect(Collectors.toUnmodifiableSet());
        return new Command(columns.get(0), List.of(columns.get(1).split(",")), Effect.valueOf(columns.get(2).toUpperCase(Locale.ROOT)),
                parts);
    }
}
