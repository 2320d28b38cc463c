package org.quorate.spreadsheet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.compose.hosts.CellValues;
import org.quorate.compose.hosts.MachineField;
import org.quorate.finding.Severity;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Topology;
import org.quorate.spreadsheet.Sheet.Line;

/// Tells a cell that lists several values, such as `A+B`, from a name that contains such a sign, such as `R1/A`.
final class CellLists {

    /// A longer text is not a valid value, whether or not it is a list.
    private static final int LONGEST = 500;
    private static final String OUTSIDE_BRACKETS = "(?![^(\\[]*[)\\]])";
    private static final Pattern CLEAR_SIGN = Pattern.compile("(?i)(?:[,;+|\\v]|\\h(?:and|und|or|oder|[/&])\\h)" + OUTSIDE_BRACKETS);
    /// Names often contain these signs.
    private static final Pattern ANY_SIGN = Pattern.compile(CLEAR_SIGN.pattern() + "|[/&]" + OUTSIDE_BRACKETS);
    private static final Pattern ALTERNATIVE = Pattern.compile("(?i)\\h(?:or|oder)\\h");
    private static final Pattern BOTH_FEEDS = Pattern.compile("(?i)A[ -]?B");
    private static final Pattern WHOLE_NUMBER = Pattern.compile("\\d+,00?");
    private static final Pattern PORT =
            Pattern.compile("(?i)(?:eth?|e|gi|te|[gx]e|po?|swp|port|outlet|plug)?[ -]?\\d[\\d/]*|(?:port|outlet|plug) .*");
    private static final Pattern LAST_LETTER = Pattern.compile("(.*\\P{L})\\p{L}");
    private static final Pattern LAST_NUMBER = Pattern.compile("(.*\\D)\\d+");

    private final List<Line> rows;
    private final Set<String> existing = new HashSet<>();
    /// Quorate writes one name per cell, whatever signs the name has.
    private final boolean isOwnExport;
    private final Map<Integer, Set<String>> textsByColumn = new HashMap<>();

    CellLists(Sheet sheet, Topology topology) {
        rows = sheet.rows();
        isOwnExport = sheet.header().cells().containsAll(List.of("Name", "Role", "Memory, GiB", "Fencing"));
        topology.all(PhysicalElement.class).forEach(element -> existing.add(CellValues.nameKey(element.name())));
    }

    /// The parts between signs that are rare in names.
    static List<String> clearParts(String text) {
        return split(CLEAR_SIGN, text);
    }

    /// The parts between all signs that can separate values.
    static List<String> allParts(String text) {
        return split(ANY_SIGN, text);
    }

    private static List<String> split(Pattern sign, String text) {
        return text.length() > LONGEST ? List.of(text)
                : sign.splitAsStream(text).map(Line::stripped).filter(part -> !part.isEmpty()).toList();
    }

    /// Whether only one of the listed values applies.
    static boolean listsAlternatives(String text) {
        return ALTERNATIVE.matcher(text).find();
    }

    /// The values that a cell lists; only its text if that may be one value.
    List<String> values(SourcedValue cell, MachineField field) {
        boolean isOneName = isOwnExport || existing.contains(CellValues.nameKey(cell.text()));
        return isOneName ? List.of(cell.text()) : listed(cell, field);
    }

    private List<String> listed(SourcedValue cell, MachineField field) {
        String text = cell.text();
        List<String> clear = clearParts(text);
        List<String> parts = completed(clear.size() > 1 ? clear : allParts(text), text, field);
        if (parts.size() < 2 || WHOLE_NUMBER.matcher(text).matches()) {
            return List.of(text);
        }
        boolean areKnown = parts.stream().allMatch(part -> isKnown(part, cell.at()));
        boolean areNumbered = areAlike(parts, CellLists::withoutNumbers) && parts.getFirst().chars().anyMatch(Character::isLetter);
        boolean areLettered = areAlike(parts, CellLists::withoutLabels);
        boolean isList = switch (field) {
            case OUTLET, PDU_ADDRESS -> clear.size() > 1 || areLettered;
            case FEED -> clear.size() > 1 || areKnown || areLettered;
            case PDU, SWITCH, BOND_SWITCH, BMC_SWITCH -> areKnown || areNumbered
                    || (clear.size() > 1 || areLettered) && parts.stream().skip(1).noneMatch(PORT.asMatchPredicate());
            case NAME, RACK, SITE, ZONE -> areKnown || areNumbered;
            default -> false;
        };
        return isList ? parts : List.of(text);
    }

    /// `Feed A+B` means `Feed A` and `Feed B`. After a slash or a comma, a number can also be a port or a position.
    private static List<String> completed(List<String> parts, String text, MachineField field) {
        if (parts.size() < 2) {
            return parts;
        }
        boolean areLetters = parts.stream().skip(1).allMatch(part -> part.matches("\\p{L}"));
        boolean areNumbers = parts.stream().skip(1).allMatch(part -> part.matches("\\d+"))
                && (field == MachineField.FEED || !text.contains("/") && !text.contains(","));
        Matcher first = (areLetters ? LAST_LETTER : LAST_NUMBER).matcher(parts.getFirst());
        if (!(areLetters || areNumbers) || !first.matches()) {
            return parts;
        }
        List<String> names = new ArrayList<>(List.of(parts.getFirst()));
        parts.stream().skip(1).forEach(part -> names.add(first.group(1) + part));
        return names;
    }

    private static boolean areAlike(List<String> parts, UnaryOperator<String> shape) {
        return parts.stream().map(CellValues::nameKey).map(shape).distinct().count() == 1;
    }

    private static String withoutNumbers(String name) {
        return name.replaceAll("\\d+", "#");
    }

    private static String withoutLabels(String name) {
        return withoutNumbers(name).replaceAll("(?<!\\p{L})\\p{L}(?!\\p{L})", "@");
    }

    /// Whether the design has the name, or another cell of the column has it alone.
    private boolean isKnown(String name, int at) {
        Set<String> texts = textsByColumn.computeIfAbsent(at,
                _ -> new HashSet<>(rows.stream().map(row -> CellValues.nameKey(row.cell(at))).toList()));
        return Stream.of(existing, texts).anyMatch(names -> names.contains(CellValues.nameKey(name)));
    }

    /// Reports a name that is imported as one, but could be a list.
    void reportAmbiguous(SourcedValue name, MachineField field) {
        boolean isName = switch (field) {
            case NAME, RACK, SITE, ZONE, SWITCH, BOND_SWITCH, BMC_SWITCH, PDU, FEED -> true;
            default -> false;
        };
        String text = name.text();
        boolean mayBeBothFeeds = field == MachineField.FEED && BOTH_FEEDS.matcher(text).matches();
        if (!isName || allParts(text).size() < 2 && !mayBeBothFeeds) {
            return;
        }
        boolean looksLikeList = listed(name, field).size() > 1;
        if (!existing.contains(CellValues.nameKey(text))) {
            boolean isLikely = looksLikeList || mayBeBothFeeds || field == MachineField.FEED || clearParts(text).size() > 1;
            name.problems().note(isLikely ? Severity.WARNING : Severity.INFO, name.line(), name.at(),
                    "is read as one name. If the cell lists several, " + advice(field));
        } else if (looksLikeList) {
            name.problems().note(Severity.INFO, name.line(), name.at(),
                    "is read as one name, because the design has an object of this name.");
        }
    }

    /// How to correct a list, as the end of a sentence.
    static String advice(MachineField field) {
        if (field.isPerSupply() || field.isPerLink()) {
            return "give each %s its own column.".formatted(field.isPerLink() ? "link" : "power supply");
        }
        return field == MachineField.NAME ? "give each its own row."
                : "keep only one. In a row for several machines, write a range such as R1..R2.";
    }
}
