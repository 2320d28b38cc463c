package org.quorate.export.cib;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/// Writes parts of XPath 1.0 expressions, whose strings have no escapes.
public final class XPaths {

    private static final int NAMES_PER_CONDITION = 500;

    private XPaths() {
    }

    /// The result has no two dashes in a row, so it can stand in an XML comment.
    public static String literal(String text) {
        String pieces = text.replace("\"", "\",'\"',\"").replaceAll("-(?=-)", "-\",\"");
        return pieces.equals(text) ? "\"" + text + "\"" : "concat(\"" + pieces + "\")";
    }

    /// Returns a predicate, with its brackets.
    public static String where(String attribute, String value) {
        return "[@" + attribute + "=" + literal(value) + "]";
    }

    /// Returns a condition, without brackets.
    public static String isOneOf(String attribute, Collection<String> values) {
        return values.stream().map(value -> "@" + attribute + "=" + literal(value)).collect(Collectors.joining(" or "));
    }

    /// Returns conditions without brackets, one of which holds for each of the names. Each fits into an argument of a command.
    ///
    /// @param names without spaces
    public static List<String> areAmong(String attribute, List<String> names) {
        return names.stream().gather(Gatherers.windowFixed(NAMES_PER_CONDITION)).map(some -> literal(" " + String.join(" ", some) + " "))
                .map(list -> "contains(%s,concat(\" \",@%s,\" \"))".formatted(list, attribute)).toList();
    }
}
