package org.quorate.importing.shell;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Classifies the lines of a text that may contain shell commands, without interpreting the commands.
public final class ShellLines {

    /// `crm(live/node1)configure# primitive ...`: the level, and the statement
    static final Pattern CRM_PROMPT = Pattern.compile("\\s*crm\\([^)]{0,80}\\) ?([\\w /]{0,40})[#>]\\s*(.*)");

    private static final Pattern TOOL_CALL = Pattern.compile(
            "(?m)(?:^(?![ \\t]*#)|(?<=[;&|] )|(?<=\\bdo )|(?<=\\bthen ))"
                    + "[ \\t]*+(?:sudo +(?:-\\w+ +){0,3})?(?:/usr/s?bin/)?((?:pcs|crm)\\b.*)");

    /// In `the pcs config command`, the sentence continues where a subcommand would be.
    private static final Pattern MENTION =
            Pattern.compile("(?i)(?<![\\w./-])(?:pcs|crm)(?= \\S++ (?!(?:commands?|output|shows)\\b)\\S++ \\S)");
    private static final Pattern ARGUMENTS =
            Pattern.compile("\\s*+(?:(?:op|meta|params|rule) |--?\\w|[\\w.#-]++=|\\+?(?:INFINITY|\\d++|\\\\)\\s*+$)");
    private static final int MAX_MENTIONS = 8;

    private ShellLines() {
    }

    /// Whether a text has pcs or crm commands that change a cluster. A listing has none.
    public static boolean hasClusterChanges(String text) {
        return program(text).isPresent();
    }

    /// `pcs` or `crm`: the program of the first command that changes the cluster.
    public static Optional<String> program(String text) {
        if (!text.contains("pcs") && !text.contains("crm")) {
            return Optional.empty();
        }
        return TOOL_CALL.matcher(text).results().filter(call -> !isInComment(text, call)).map(call -> call.group(1))
                .map(ShellLines::outline).filter(KnownCommands::configures)
                .map(List::getFirst).findFirst();
    }

    private static boolean isInComment(String text, MatchResult call) {
        return text.substring(text.lastIndexOf('\n', call.start()) + 1, call.start()).contains("#");
    }

    /// The words of the first command of a line, without expansion. The line may be the start of a longer command.
    public static List<String> outline(String line) {
        Matcher prompt = CRM_PROMPT.matcher(line);
        String start = (prompt.matches() ? "crm " + prompt.group(1) + " " + prompt.group(2) : line)
                .replaceAll("['\"`]|\\$[({]|<<.*|\\\\\\s*$", "");
        return ShellLexer.read(List.of(start), 0).commands().stream().findFirst().map(SimpleCommand::outline).orElse(List.of());
    }

    /// Whether a line starts with a pcs or crm command, and not with a sentence or a package list that names these programs.
    public static boolean isClusterCommand(String line) {
        if (!line.contains("pcs") && !line.contains("crm") || hasCrmPrompt(line)) {
            return false;
        }
        List<String> words = outline(line);
        return KnownCommands.CHANGES_THE_CLUSTER.has(words)
                || words.size() > 1 && KnownCommands.isClusterTool(words) && KnownCommands.isQuery(words);
    }

    /// Whether a pcs or crm command that changes the cluster starts anywhere in a line, in upper or lower case.
    public static boolean mentionsChange(String line) {
        return MENTION.matcher(line).results().limit(MAX_MENTIONS)
                .anyMatch(tool -> KnownCommands.configures(outline(tool.group().toLowerCase(Locale.ROOT) + line.substring(tool.end()))));
    }

    /// Whether a line starts like the rest of a command that was wrapped without a backslash.
    public static boolean startsWithArgument(String line) {
        return ARGUMENTS.matcher(line).lookingAt();
    }

    public static boolean hasCrmPrompt(String line) {
        return CRM_PROMPT.matcher(line).matches();
    }

    /// The number of the last line of the command that starts at an index, including quotes and here-documents.
    public static int lastLine(List<String> lines, int index) {
        return ShellLexer.read(lines, index).lastLine();
    }

    /// The number of the first line, from an index on, that does not end with a backslash.
    public static int lastContinuedLine(List<String> lines, int index) {
        return ShellLexer.lastContinuedLine(lines, index);
    }

    /// Whether a shell would ask for another line.
    public static boolean isUnfinished(List<String> lines) {
        return ShellLexer.read(lines, 0).error().isPresent();
    }

    public static boolean isCrmStatement(String line) {
        return KnownCommands.CRM_STATEMENT.has(List.of(line.strip().split("\\s", 2)[0]));
    }
}
