package org.quorate.importing;

import java.util.List;
import java.util.Locale;

/// The text of a file.
///
/// @param name as the user gave it, for messages
/// @param node of which it is, by the report that it comes from; empty: it is not known
/// @param copies the same file as other nodes have it, where that is another text
public record NamedText(String name, String text, String node, List<NamedText> copies) {

    public NamedText {
        copies = List.copyOf(copies);
    }

    public NamedText(String name, String text, String node) {
        this(name, text, node, List.of());
    }

    public NamedText(String name, String text) {
        this(name, text, "");
    }

    public NamedText of(String newNode) {
        return new NamedText(name, text, newNode, copies);
    }

    /// Corosync would refuse prose, omissions and invisible characters in its own file, so they are faults to report.
    public static boolean isCorosyncFile(String name) {
        return name.endsWith("corosync.conf");
    }

    /// Its node, else its name.
    public String origin() {
        return node.isEmpty() ? name : node;
    }

    /// Whether it is of a node, with or without the node's domain. A file from no report is of the node that its folder is named after.
    public boolean isOf(String other) {
        String one = (node.isEmpty() ? name.replaceFirst("/?[^/]*$", "").replaceFirst(".*/", "") : node).toLowerCase(Locale.ROOT) + ".";
        String two = other.toLowerCase(Locale.ROOT) + ".";
        return one.startsWith(two) || two.startsWith(one);
    }
}
