package org.quorate.app.files;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.spreadsheet.ColumnMapping;
import org.quorate.spreadsheet.RoleChoice;
import org.quorate.spreadsheet.TableChoices;
import org.quorate.spreadsheet.Target;

/// Remembers how the user has mapped tables. A table is recognised by its sheet's name and its headers, of which only a hash is stored.
public record SavedMappings(Path file) {

    private static final String COLUMNS = "columns";
    private static final String INCLUDED = "included";
    private static final String ROLE = "role.";

    List<TableChoices> applyTo(List<TableChoices> proposed) {
        Properties saved = new PropertiesFile(file).read();
        List<TableChoices> tables = proposed.stream().map(table -> applied(table, saved)).toList();
        return tables.size() == 1 ? List.of(tables.getFirst().withIncluded(true)) : tables;
    }

    private static TableChoices applied(TableChoices proposed, Properties saved) {
        String prefix = prefix(proposed);
        List<Target> targets =
                Stream.of(saved.getProperty(prefix + COLUMNS, "").split(",", -1)).flatMap(id -> Target.named(id).stream()).toList();
        if (targets.isEmpty() || targets.size() != proposed.mapping().targets().size()) {
            return proposed;
        }
        TableChoices table = proposed.withMapping(new ColumnMapping(proposed.sheet(), targets))
                .withIncluded(Boolean.parseBoolean(saved.getProperty(prefix + INCLUDED)));
        for (String key : saved.stringPropertyNames()) {
            Optional<RoleChoice> role = key.startsWith(prefix + ROLE) ? RoleChoice.named(saved.getProperty(key)) : Optional.empty();
            if (role.isPresent()) {
                table = table.withRole(key.substring((prefix + ROLE).length()), role.get());
            }
        }
        return table;
    }

    /// Stores the tables whose mapping differs from the proposal, and forgets the others.
    void save(List<TableChoices> proposed, List<TableChoices> chosen) {
        Properties saved = new PropertiesFile(file).read();
        Map<Object, Object> before = Map.copyOf(saved);
        for (int at = 0; at < chosen.size(); at++) {
            String prefix = prefix(chosen.get(at));
            saved.keySet().removeIf(key -> key.toString().startsWith(prefix));
            Map<String, String> entries = entries(chosen.get(at));
            if (!entries.equals(entries(proposed.get(at)))) {
                entries.forEach((key, value) -> saved.setProperty(prefix + key, value));
            }
        }
        if (!before.equals(saved)) {
            new PropertiesFile(file).write(saved);
        }
    }

    private static Map<String, String> entries(TableChoices table) {
        Map<String, String> entries = new HashMap<>();
        entries.put(COLUMNS, table.mapping().targets().stream().map(Target::id).collect(Collectors.joining(",")));
        entries.put(INCLUDED, Boolean.toString(table.included()));
        table.roles().forEach((value, role) -> entries.put(ROLE + value, role.id()));
        return entries;
    }

    private static String prefix(TableChoices table) {
        String identity = table.sheet().source().name() + table.sheet().header().cells();
        return UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8)) + ".";
    }
}
