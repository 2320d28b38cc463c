package org.quorate.spreadsheet;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.compose.hosts.CellValues;
import org.quorate.compose.hosts.MachineField;
import org.quorate.finding.Severity;
import org.quorate.model.Rack;
import org.quorate.model.Topology;
import org.quorate.spreadsheet.Sheet.Line;
import org.quorate.spreadsheet.TableWords.Word;

/// Names the racks of a table. Racks that have the same name in several sites or rooms get their place as a prefix.
final class RackNames {

    private static final Pattern HEIGHT_UNIT = Pattern.compile("(?i)(?<=\\w)[ /,:(-]{1,3}(?:R?U|HE) ?\\d{1,2}(?: ?[-–] ?U?\\d{1,2})?\\)?$");
    /// Below the header `Rack / U`, the position needs no letter.
    private static final Pattern POSITION = Pattern.compile("(?i)(?<=\\w)(?: ?[/,:] ?U?|[ -]U)\\d{1,2}(?:[-–]U?\\d{1,2})?$");
    private static final Pattern WORD_OR_NUMBER = Pattern.compile("\\p{L}+|\\p{N}+");

    private final Map<List<String>, String> bySpelling = new HashMap<>();
    private final Pattern suffix;
    private final int rackAt;
    private final List<Integer> placeColumns;
    private final Topology topology;
    private final Set<String> repeated = new HashSet<>();

    RackNames(ColumnMapping mapping, Topology topology) {
        this.topology = topology;
        Sheet sheet = mapping.sheet();
        rackAt = mapping.position(MachineField.RACK);
        suffix = TableWords.key(sheet.header().cell(rackAt)).equals("racku") ? POSITION : HEIGHT_UNIT;
        boolean isExport = Origin.of(sheet) == Origin.NETBOX;
        placeColumns = Stream.concat(mapping.positions(MachineField.SITE).stream(),
                mapping.ignored().stream()
                        .filter(at -> Word.ROOM.matches(sheet.title(at)) || isExport && sheet.title(at).equals("Location")))
                .toList();
        Map<String, Integer> rowsByPlace = new HashMap<>();
        Map<String, Set<String>> placesByRack = new HashMap<>();
        for (Line row : sheet.rows()) {
            if (row.hasValue(rackAt) && (isExport || placeColumns.stream().allMatch(row::hasValue))) {
                String place = TableWords.key(CellValues.nameKey(place(row)));
                rowsByPlace.merge(place, 1, Integer::sum);
                placesByRack.computeIfAbsent(CellValues.nameKey(ownName(row)), _ -> new HashSet<>()).add(place);
            }
        }
        // In a typed CSV file, a place that only one row names can be a slip, which the host table reports.
        int leastRows = isExport || sheet.source().isWorkbook() ? 1 : 2;
        placesByRack.forEach((rack, places) -> {
            if (places.stream().filter(place -> rowsByPlace.getOrDefault(place, 0) >= leastRows).count() > 1) {
                repeated.add(rack);
            }
        });
        topology.all(Rack.class).forEach(rack -> repeated.remove(CellValues.nameKey(rack.name())));
        topology.all(Rack.class).forEach(rack -> bySpelling.putIfAbsent(spelling(rack.name()), rack.name()));
    }

    String of(Line row, SheetProblems problems) {
        String name = ownName(row);
        if (!name.equals(row.cell(rackAt))) {
            problems.add(Severity.INFO, row, rackAt, "The position in the rack is ignored.");
        }
        String similar = bySpelling.computeIfAbsent(spelling(name), _ -> name);
        if (!CellValues.isSameName(similar, name) && topology.named(Rack.class, name).isEmpty()) {
            problems.note(Severity.WARNING, row, rackAt,
                    "is imported as another rack than%s. If they are one rack, use one spelling.".formatted(problems.quoted(List.of(
                            similar))));
        }
        if (!repeated.contains(CellValues.nameKey(name))) {
            return name;
        }
        problems.add(Severity.WARNING, row, rackAt, "Several sites or rooms have a rack of this name. Each rack is named after its place.");
        return (place(row) + " " + name).strip();
    }

    /// Returns the words and numbers of a name, without separators and leading zeros.
    private static List<String> spelling(String name) {
        return WORD_OR_NUMBER.matcher(CellValues.nameKey(name)).results().map(part -> part.group().replaceFirst("^0+(?=.)", "")).toList();
    }

    private String ownName(Line row) {
        String text = row.cell(rackAt);
        Matcher position = suffix.matcher(text);
        boolean hasPosition = position.find() && !text.substring(0, position.start()).equalsIgnoreCase("rack")
                && topology.named(Rack.class, text).isEmpty();
        return hasPosition ? text.substring(0, position.start()) : text;
    }

    private String place(Line row) {
        return placeColumns.stream().filter(row::hasValue).map(row::cell).collect(Collectors.joining(" "));
    }
}
