package org.quorate.export.pcs;

import java.util.Collection;
import java.util.stream.Collectors;

/// Writes parts of XPath 1.0 expressions, whose strings have no escapes.
final class XPaths {

    private XPaths() {
    }

    static String literal(String text) {
        return text.contains("\"") ? "concat(\"" + text.replace("\"", "\",'\"',\"") + "\")" : "\"" + text + "\"";
    }

    /// Returns a predicate, with its brackets.
    static String where(String attribute, String value) {
        return "[@" + attribute + "=" + literal(value) + "]";
    }

    /// Returns a condition, without brackets.
    static String isOneOf(String attribute, Collection<String> values) {
        return values.stream().map(value -> "@" + attribute + "=" + literal(value)).collect(Collectors.joining(" or "));
    }
}
