package org.quorate.importing.source;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.importing.Form;
import org.quorate.importing.Omissions;
import org.quorate.importing.ansible.HaClusterVariables;
import org.quorate.importing.crmsh.CrmConfiguration;
import org.quorate.importing.pcs.PcsConfig;
import org.quorate.importing.shell.KnownCommands;
import org.quorate.importing.shell.ShellLines;

/// Cuts the text between commands into CIBs, corosync.conf, listings and prose.
final class PrintedTexts {

    /// @param from    the index of the first line
    /// @param lines   without the indentation that all lines of a listing share; prose between them is blank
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

        /// The names of its sections of corosync.conf.
        Stream<String> sections() {
            return lines.stream().filter(PrintedTexts::startsSection).map(line -> line.replaceAll("\\W", ""));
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
    /// a comment or a statement, whose keyword may be misspelt
    private static final Pattern CRM_LINE = Pattern.compile("#.*|[a-z_-]++(?: .*)?");
    /// an empty, indented or continued line, a comment, XML or JSON
    private static final Pattern NO_PROSE = Pattern.compile("|[\\s#<{\\[].*|.*\\\\\\s*+");
    private static final Pattern SECTION = Pattern.compile(
            "\\s*+(?:totem|nodelist|quorum|logging|system|resources|service|uidgid|nozzle)\\s*+\\{");
    private static final Pattern SUBSECTION = Pattern.compile(
            "[-+]?\\s*+(?:node|interface|member|device|net|heuristics|logger_subsys)\\s*+\\{");
    /// a line of corosync.conf, or of a diff of it
    private static final Pattern FRAGMENT =
            Pattern.compile("[-+]?\\s*+(?:[a-z][\\w.]*+:\\s*+\\S.*|\\w++\\s*+\\{|\\}|@@ .*)?\\s*+|\\s++#.*");
    /// a heading of a guide, its underline, or a directive
    private static final Pattern HEADING = Pattern.compile("\\p{Lu}[^={}:]*+|#.*|\\.\\. .*|\\*\\*.*|[=_~^-]{3,}+\\s*+");
    /// what corosync.conf has between its sections
    private static final Pattern TOP_LEVEL = Pattern.compile("\\s*+(?:#.*|[\\w.-]++:(?!//)\\s*+\\S++\\s*+|[^{}]*+[{}].*)?");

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
        boolean isIgnored = KnownCommands.PRINTS_NO_LISTING.has(ShellLines.outline(command));
        int start = from;
        while (isIgnored && start < to && !lines.get(start).isBlank()) {
            start++;
        }
        for (int line = start; line < to && (lines.get(line).isBlank() || Prose.isPasswordDialogue(lines.get(line))); line++) {
            start = lines.get(line).isBlank() ? start : line + 1;
        }
        texts.divide(start, to);
        return texts.found;
    }

    /// Whether a section of corosync.conf starts in the line.
    static boolean startsSection(String line) {
        return SECTION.matcher(line).lookingAt();
    }

    /// Whether a part of corosync.conf that belongs inside a section starts in the line.
    static boolean startsSubsection(String line) {
        return SUBSECTION.matcher(line).lookingAt();
    }

    /// The index after the lines of corosync.conf that follow the start of a subsection. Their braces need not be balanced.
    static int endOfFragment(List<String> lines, int from) {
        int end = from + 1;
        while (end < lines.size() && FRAGMENT.matcher(lines.get(end)).matches() && !startsSection(lines.get(end))) {
            end++;
        }
        return end;
    }

    /// The index after the brace that closes the section, or `to` if there is none.
    static int endOfSection(List<String> lines, int from, int to) {
        long depth = 0;
        int end = from;
        do {
            String line = lines.get(end++).replaceFirst("^\\s*+#.*", "");
            depth += line.chars().filter(c -> c == '{').count() - line.chars().filter(c -> c == '}').count();
        } while (depth > 0 && end < to);
        return end;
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
            } else if (startsSection(lines.get(line))) {
                int start = line;
                while (start > from && TOP_LEVEL.matcher(lines.get(start - 1)).matches() && !isIndentedOption(start - 1, line)) {
                    start--;
                }
                text(from, start);
                // the mark may also end the listing above, so both get it
                from = corosync(start > from && Omissions.areIn(lines.get(start - 1)) ? start - 1 : start, line, to);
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

    /// Such a line is the end of a listing.
    private boolean isIndentedOption(int index, int section) {
        return indent(lines.get(index)) > indent(lines.get(section)) && lines.get(index).matches("\\s*+[^#].*:.*");
    }

    /// Takes the sections from `first` on, and what is between them, up to the next listing or the final prose.
    ///
    /// @return the index after the block
    private int corosync(int from, int first, int to) {
        List<String> block = new ArrayList<>(lines.subList(from, first));
        int end = first;
        boolean isProse = false;
        for (int line = first; line < to && !startsListing(lines.get(line)); line = from + block.size()) {
            String text = lines.get(line);
            if (text.stripTrailing().endsWith("{") || startsSection(text)) {
                end = endOfSection(lines, line, to);
                block.addAll(lines.subList(line, end));
                isProse = false;
            } else if (!isProse && Omissions.areIn(text)) {
                block.add(text);
                end = line + 1;
            } else {
                isProse |= !TOP_LEVEL.matcher(text).matches()
                        || (!text.matches("\\s*+#.*|.*[{}].*") && (Prose.isSentence(text) || Prose.isLetterLine(text)));
                block.add(isProse ? "" : text);
                end = isProse ? end : line + 1;
            }
        }
        found.add(new Printed(Form.COROSYNC, from, block.subList(0, end - from), command));
        return end;
    }

    private static boolean startsListing(String line) {
        return XML.matcher(line).lookingAt() || (Form.of(line.strip()).isListing() && !Prose.isSentence(line));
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

    /// Takes a listing without the prose around it and between its parts.
    ///
    /// @return whether there is one
    private boolean listing(int from, int to) {
        List<String> listed = withoutProse(withoutFragments(lines.subList(from, to)));
        int first = 0;
        int end = listed.size();
        while (first < end && !isListed(listed.get(first))) {
            first++;
        }
        while (end > first && !isListed(listed.get(end - 1))) {
            end--;
        }
        // a sentence directly below a listing may be a line of it that is not understood
        while (end < listed.size() && !listed.get(end).isBlank()) {
            end++;
        }
        List<String> block = unindented(listed.subList(first, end));
        Form form = Form.of(String.join("\n", block));
        if (form.isListing() && form != Form.PCS_COMMANDS) {
            boolean hasParagraphs = form == Form.PCS || form == Form.CRMSH;
            found.add(new Printed(form, from + first, hasParagraphs ? withoutForeignText(block, form) : block, command));
            return true;
        }
        return false;
    }

    /// Blanks each paragraph up to the first line that the reader understands, unless it continues the listing above it.
    private static List<String> withoutForeignText(List<String> block, Form form) {
        List<String> own = new ArrayList<>(block);
        boolean isForeign = false;
        String above = "";
        for (int index = 0; index < block.size(); index++) {
            String line = block.get(index);
            if (line.isBlank()) {
                continue;
            }
            boolean isNested = indent(line) > 0 || above.stripTrailing().endsWith("\\") || hasChildren(block, index);
            boolean startsParagraph = index == 0 || block.get(index - 1).isBlank();
            isForeign = (isForeign || (startsParagraph && !isNested)) && !isUnderstood(line.strip(), form);
            own.set(index, isForeign ? "" : line);
            above = line;
        }
        return own;
    }

    /// Whether an indented line follows. After a label such as `Operations:`, blank lines may precede it.
    private static boolean hasChildren(List<String> block, int index) {
        boolean isLabel = block.get(index).matches("\\w++:\\s*+");
        return block.subList(index + 1, block.size()).stream().dropWhile(line -> isLabel && line.isBlank()).limit(1)
                .anyMatch(line -> !line.isBlank() && indent(line) > 0);
    }

    private static boolean isUnderstood(String line, Form form) {
        if (Omissions.areIn(line) || ShellLines.startsWithArgument(line) || Form.of(line) == form) {
            return true;
        }
        return form == Form.PCS ? PcsConfig.read(line).lines().errors().isEmpty()
                : CRM_LINE.matcher(line).matches() || ShellLines.isCrmStatement(line.toLowerCase(Locale.ROOT));
    }

    private static List<String> withoutFragments(List<String> text) {
        List<String> rest = new ArrayList<>(text);
        for (int index = 0; index < rest.size(); index++) {
            if (startsSubsection(rest.get(index))) {
                Collections.fill(rest.subList(index, endOfFragment(rest, index)), "");
            }
        }
        return rest;
    }

    /// Blanks each paragraph that starts with a sentence, up to a line that is indented or starts a listing. Beside an indented listing,
    /// a heading counts as a sentence.
    private static List<String> withoutProse(List<String> text) {
        List<String> listed = new ArrayList<>(text);
        boolean isIndented = text.stream().noneMatch(line -> indent(line) == 0 && startsListing(line))
                && text.stream().anyMatch(PrintedTexts::startsListing);
        boolean isProse = false;
        for (int index = 0; index < text.size(); index++) {
            String line = text.get(index);
            boolean startsParagraph = index == 0 || text.get(index - 1).isBlank();
            boolean mayBeProse = (isProse || startsParagraph) && !NO_PROSE.matcher(line).matches();
            boolean isHeading = isIndented && (isProse || startsParagraph) && HEADING.matcher(line).matches() && !Omissions.areIn(line)
                    && !ShellLines.startsWithArgument(line);
            isProse = isHeading
                    || (mayBeProse && (Prose.isSentence(line) || (isProse && !startsListing(line) && !ShellLines.isCrmStatement(line))));
            if (isProse) {
                listed.set(index, "");
            }
        }
        return listed;
    }

    /// Text that is copied out of an indented block often lacks the indentation of its first line.
    private static List<String> unindented(List<String> text) {
        List<String> others = text.stream().skip(1).filter(line -> !line.isBlank()).toList();
        int indent = others.stream().mapToInt(PrintedTexts::indent).min().orElse(0);
        boolean isShifted = others.stream().anyMatch(line -> indent(line) == indent && PcsConfig.isSection(line.strip()));
        return isShifted ? text.stream().map(line -> line.substring(Math.min(indent, indent(line)))).toList()
                : List.of(String.join("\n", text).stripIndent().split("\n", -1));
    }

    private static int indent(String line) {
        return line.length() - line.stripLeading().length();
    }

    /// crmsh ignores the case of its keywords.
    private static boolean isListed(String line) {
        boolean mayBeProse = Prose.isLetterLine(line) && !CrmConfiguration.is(line.toLowerCase(Locale.ROOT));
        return !line.isBlank() && !(mayBeProse && Form.of(line) == Form.UNKNOWN);
    }
}
