package org.quorate.importing.source;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.quorate.cib.CibSections;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.importing.Form;
import org.quorate.importing.shell.KnownCommands;
import org.quorate.importing.shell.ShellLines;
import org.quorate.importing.source.PrintedTexts.Printed;
import org.quorate.importing.source.Transcript.Entry;
import org.quorate.importing.source.Transcript.Kind;

/// Names the lines that may be misread: those that no reader gets although they could be configuration, and those that a reader may
/// accept although they are two lines in one.
final class DoubtfulLines {

    private static final Pattern TOOL_MESSAGE = Pattern.compile("(?i)\\s*+(?:deprecation )?(?:warning|error|info|usage):");
    /// The start of a section of corosync.conf, a pcs listing or a crmsh definition, behind anything.
    private static final Pattern DEFINITION = Pattern.compile("(?i)\\b(?:(?:totem|nodelist|quorum) ?\\{|Resource: \\S++ \\(class="
            + "|primitive \\S++ (?:@|\\w++:\\w|\\S++ (?:params|op|meta|\\\\))|(?:location|colocation|order) \\S++ (?:\\S++ )?[\\w-]++: "
            + "|(?:property|rsc_defaults|op_defaults) (?:\\S++ )?[\\w-]++=|node \\d++: )");
    /// The start of a section or an object of a CIB. A placeholder such as `<group id>` is neither.
    private static final Pattern CIB_ELEMENT = Pattern.compile("^\\s*+<(?:" + String.join("|", CibSections.all()) + ")>"
            + "|<(?:primitive|group|clone|master|bundle|template|rsc_\\w++|resource_\\w++|op|nvpair|\\w+_attributes|cluster_property_set"
            + "|node|fencing-level|rule|expression|tag|alert|acl_\\w++)(?:\\s++[\\w-]++=|\\s*+$)");

    /// A line whose first word is a name or an argument, and not a label
    private static final Pattern UNLABELLED = Pattern.compile("\\s*+[a-zA-Z][\\w.-]*+(?: [^(]*+)?");
    private static final Map<Form, Pattern> JOINED = Map.of(
            Form.COROSYNC, Pattern.compile("^[^#]*?(?:[:}].*(?:\\s\\w++:(?:\\s|$)|[{}])|\\p{Lu}\\w*+ \\{)"),
            Form.CRMSH, Pattern.compile("^(?!\\s*+(?:#|xml |configure ))\\s*+\\S.*\\s"
                    + "(?:(?:primitive|rsc_template|group|clone|ms|location|colocation|order|rsc_ticket|tag) [\\w.-]++:? [^\\s=]++(?!=)"
                    + "|(?:node \\d++:|property|rsc_defaults|op_defaults|fencing_topology) \\S)"),
            Form.PCS, Pattern.compile(
                    "\\s(?:(?:Corosync|Pacemaker) Nodes|Resources|Stonith Devices|Fencing Levels|Alerts|Tags|Quorum):\\s*+$"
                            + "|=\\S*+\\s++(?:(?:Meta )?Attributes|Operations|Utilization|Resource|Group|Clone|Bundle):|^Quorum: ++\\S"));

    private DoubtfulLines() {
    }

    static List<FileProblem> joined(Printed printed) {
        Pattern joined = JOINED.get(printed.form());
        return IntStream.range(0, printed.lines().size())
                .filter(index -> joined != null && joined.matcher(Prose.unquoted(printed.lines().get(index))).find())
                .mapToObj(index -> new FileProblem(Severity.WARNING, printed.from() + index + 1, 0,
                        "This line looks damaged, or like two lines in one. Compare it with the original."))
                .toList();
    }

    /// @param read      the indexes of the lines that belong to a listing or file
    /// @param isRefused whether the text has no configuration. The problems are then errors.
    static List<FileProblem> skipped(List<String> lines, List<Entry> entries, BitSet read, boolean isRefused) {
        List<FileProblem> doubts = new ArrayList<>();
        Severity severity = isRefused ? Severity.ERROR : Severity.WARNING;
        Entry previous = new Entry(Kind.TEXT, 0, 0);
        for (Entry entry : entries) {
            if (isRefused && entry.kind() == Kind.FAILED) {
                doubts.add(new FileProblem(severity, entry.from() + 1, 0, "This command failed, and the text has no other configuration. "
                        + "To check the command, remove the output below it."));
            }
            doubts.addAll(skipped(lines, entry, previous, read, severity));
            previous = entry;
        }
        return doubts;
    }

    /// A piece of XML and a paragraph beside a block each get one warning, in their first line that is not clearly prose.
    private static List<FileProblem> skipped(List<String> lines, Entry entry, Entry previous, BitSet read, Severity severity) {
        List<FileProblem> doubts = new ArrayList<>();
        boolean isText = entry.kind() == Kind.TEXT || entry.kind() == Kind.OUTPUT;
        boolean isBesideBlock = !read.get(entry.from(), entry.to()).isEmpty()
                || (entry.kind() == Kind.TEXT && previous.kind() == Kind.CONFIGURING);
        boolean isInXml = false;
        // whether the paragraph has a warning already, or is prose
        boolean isExplained = false;
        for (int index = entry.from(); index < entry.to(); index++) {
            String line = lines.get(index);
            boolean isSkipped = isText && !read.get(index) && !line.isBlank();
            boolean isReply = index == entry.from() && previous.kind() == Kind.CONFIGURING && Prose.isMessage(line);
            Optional<String> doubt = doubt(lines, index, entry, previous, read.get(index));
            if (isSkipped && !isInXml && CIB_ELEMENT.matcher(line).find()) {
                isInXml = true;
                doubt = Optional.of("This piece of a CIB is skipped. Put it into one <configuration> with the rest, "
                        + "inside its section, such as <resources> or <constraints>.");
            } else if (doubt.isEmpty() && isSkipped && isBesideBlock && !isExplained && !isReply && !isProse(line)) {
                doubt = Optional.of("This paragraph is skipped. If it is configuration, join it to the text that it belongs to.");
            }
            isInXml &= isSkipped && line.matches("\\s.*|.*[<>].*");
            isExplained = isSkipped && (isExplained || doubt.isPresent() || Prose.isSentence(line) || isReply);
            if (doubt.isPresent()) {
                doubts.add(new FileProblem(severity, index + 1, 0, doubt.get()));
            }
        }
        return doubts;
    }

    private static boolean isProse(String line) {
        return Prose.isSentence(line) || Prose.isTitle(line) || Prose.isPasswordDialogue(line) || TOOL_MESSAGE.matcher(line).lookingAt()
                || line.matches("\\s*+(?:```|~~~).*");
    }

    private static Optional<String> doubt(List<String> lines, int index, Entry entry, Entry previous, boolean isRead) {
        String line = lines.get(index);
        if (entry.kind() == Kind.COMMAND && !lines.getFirst().startsWith("#!") && Prompts.isCommentedCommand(line)) {
            return Optional.of("This command is skipped as a comment. If # is a prompt, remove it.");
        }
        if (entry.kind() == Kind.CONFIGURING && index + 1 < entry.to() && !line.matches(".*[\\\\|&]\\s*+")
                && lines.subList(entry.from(), index + 1).stream().noneMatch(each -> each.contains("<<"))) {
            return Optional.of("A quoted value contains the end of this line. If the line was wrapped, join it with the next one.");
        }
        if ((entry.kind() != Kind.TEXT && entry.kind() != Kind.OUTPUT) || line.isBlank() || TOOL_MESSAGE.matcher(line).lookingAt()) {
            return Optional.empty();
        }
        if (!isRead && ShellLines.mentionsChange(line)) {
            return Optional.of("The command in this line is skipped with the text around it. To apply it, put it on its own line.");
        }
        if (!isRead && PrintedTexts.startsSubsection(line)) {
            return Optional.of("This part of corosync.conf is skipped, because the section around it is missing. Import the whole file.");
        }
        if (!isRead && DEFINITION.matcher(line).find()) {
            return Optional.of("This line looks like configuration, but is skipped with the text around it. Remove that text.");
        }
        boolean mayBeWrapped = index == entry.from() && mayContinue(previous, lines) && !line.matches("\\s*+(?:```|~~~|-- ?$).*")
                && !Prose.isSentence(line) && !Prose.isMessage(line);
        return mayBeWrapped ? Optional.of("This line is skipped. If it continues the previous command, end that line with a backslash.")
                : Optional.empty();
    }

    /// Whether a command makes a change, or would do so with the line below it.
    private static boolean mayContinue(Entry command, List<String> lines) {
        String below = lines.get(command.to());
        return command.kind() == Kind.CONFIGURING || (command.kind() == Kind.COMMAND && UNLABELLED.matcher(below).matches()
                && KnownCommands.configures(ShellLines.outline(lines.get(command.from()) + " " + below)));
    }
}
