package org.quorate.importing.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.quorate.importing.Form;
import org.quorate.importing.ansible.HaClusterVariables;

/// Finds the CIBs, listings and configuration files in the text between commands.
final class PrintedTexts {

    /// @param from    the index of the first line
    /// @param lines   without the indentation that all lines of a listing share
    /// @param command the command that printed it; empty if unknown
    record Printed(Form form, int from, List<String> lines, String command) {

        int to() {
            return from + lines.size();
        }

        /// Whether it shows the whole configuration of the cluster.
        boolean isComplete() {
            return switch (form) {
                case CIB -> true;
                case PCS -> count(CLUSTER_NAME) > 0 && count(PROPERTIES) > 0;
                case CRMSH -> count(NODE) > 0 && count(PROPERTIES) > 0;
                default -> false;
            };
        }

        long resources() {
            return count(RESOURCE);
        }

        private long count(Pattern start) {
            return lines.stream().filter(line -> start.matcher(line).lookingAt()).count();
        }
    }

    private static final Pattern XML = Pattern.compile("[ \\t]*+<(\\?xml|cib|configuration)\\b");
    private static final Pattern CLUSTER_NAME = Pattern.compile("\\s*+Cluster Name:");
    private static final Pattern PROPERTIES = Pattern.compile("\\s*+(?:Cluster Properties:|property )");
    private static final Pattern NODE = Pattern.compile("node ");
    private static final Pattern RESOURCE = Pattern.compile("\\s*+(?:Resource: \\S+ \\(class=|<?primitive )");
    /// a line of a letter; a heading of pcs is none
    private static final Pattern PROSE = Pattern.compile("(?!\\w+:$|No |Target)\\p{Lu}[^={}]*|-- ?");

    private final List<String> lines;
    private final String command;
    private final List<Printed> found = new ArrayList<>();

    private PrintedTexts(List<String> lines, String command) {
        this.lines = lines;
        this.command = command;
    }

    /// Searches the lines from the index `from` up to `to`.
    static List<Printed> find(List<String> lines, int from, int to, String command) {
        PrintedTexts texts = new PrintedTexts(lines, command);
        if (HaClusterVariables.isDocument(String.join("\n", lines.subList(from, to)))) {
            return List.of(new Printed(Form.HA_CLUSTER, from, lines.subList(from, to), command));
        }
        texts.divide(from, to);
        return texts.found;
    }

    /// XML ends with its root element, and a second `Cluster Name:` starts another listing.
    private void divide(int first, int to) {
        int from = first;
        boolean isNamed = false;
        for (int line = first; line < to; line++) {
            Optional<String> root = root(line, to);
            if (root.isPresent()) {
                text(from, line);
                String closing = "</" + root.get();
                from = IntStream.range(line, to).filter(each -> lines.get(each).contains(closing)).findFirst().orElse(to - 1) + 1;
                found.add(new Printed(Form.CIB, line, lines.subList(line, from), command));
                line = from - 1;
            } else if (CLUSTER_NAME.matcher(lines.get(line)).lookingAt()) {
                if (isNamed) {
                    text(from, line);
                    from = line;
                }
                isNamed = true;
            }
        }
        text(from, to);
    }

    /// The name of the element that starts in a line, or after the XML declaration in that line.
    private Optional<String> root(int line, int to) {
        Matcher xml = XML.matcher(lines.get(line));
        if (!xml.lookingAt()) {
            return Optional.empty();
        }
        return Optional.of(!xml.group(1).equals("?xml") ? xml.group(1)
                : line + 1 < to && lines.get(line + 1).contains("<configuration") ? "configuration" : "cib");
    }

    private void text(int from, int to) {
        Form form = Form.of(String.join("\n", lines.subList(from, to)));
        if (form != Form.COROSYNC && form != Form.HA_CLUSTER && form != Form.PCS_STATUS && listing(from, to)) {
            return;
        }
        if (form != Form.UNKNOWN && form != Form.CIB && form != Form.EMPTY && form != Form.PCS_COMMANDS) {
            found.add(new Printed(form, from, lines.subList(from, to), command));
        }
    }

    /// Takes a listing without the sentences before and after it.
    ///
    /// @return whether there is one
    private boolean listing(int from, int to) {
        int first = IntStream.range(from, to).filter(this::isListed).findFirst().orElse(to);
        int end = IntStream.iterate(to - 1, line -> line >= first, line -> line - 1).filter(this::isListed).findFirst().orElse(to - 1) + 1;
        // a sentence directly below a listing may be a line of it that is not understood
        while (end < to && !lines.get(end).isBlank()) {
            end++;
        }
        String text = String.join("\n", lines.subList(first, end)).stripIndent();
        Form form = Form.of(text);
        if (form.isListing() && form != Form.PCS_COMMANDS) {
            found.add(new Printed(form, first, List.of(text.split("\n", -1)), command));
            return true;
        }
        return false;
    }

    private boolean isListed(int index) {
        String line = lines.get(index);
        return !line.isBlank() && !(PROSE.matcher(line).matches() && Form.of(line) == Form.UNKNOWN);
    }
}
