package org.quorate.importing.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.quorate.importing.Form;
import org.quorate.importing.Omissions;
import org.quorate.importing.ansible.HaClusterVariables;
import org.quorate.importing.shell.KnownCommands;
import org.quorate.importing.shell.ShellLines;

/// Divides a script, a terminal session or a guide into commands and the text between them, and removes the prompts.
final class Transcript {

    enum Kind {
        /// a pcs or crm command that changes the cluster, or a statement typed into crm
        CONFIGURING,
        /// any other command, or a comment between commands
        COMMAND,
        /// a command whose output reports an error
        FAILED,
        /// a command that a guide or a reply shows a second time
        REPEATED,
        /// what follows a command, up to the next one
        OUTPUT,
        /// prose, and anything before the first command
        TEXT
    }

    /// A run of lines.
    ///
    /// @param from the index of the first line
    /// @param to   the index after the last line
    record Entry(Kind kind, int from, int to) {}

    /// What a line without a prompt is taken for, unless it is a pcs or crm command.
    private enum Context {
        SCRIPT,
        /// output, until the next prompt
        SESSION,
        /// output or file content in a script, until the next known command
        SCRIPT_OUTPUT, PROSE
    }

    private static final Pattern FENCE = Pattern.compile("\\s*(?:```|~~~)\\s*([\\w-]*).*");
    private static final Pattern SHELL_LANGUAGE = Pattern.compile("(?i)|bash|sh|shell|console|terminal|shell-session|azurecli.*");
    /// what `script` writes around a session, and supportconfig before each output
    private static final Pattern FRAME = Pattern.compile("Script (?:started|done) .*|#==\\[ .* \\]=+#");
    /// A command starts with a name in lower case, a path, an assignment or shell syntax. `key: value`, `key = value` and
    /// `name (class:agent)` do not.
    private static final Pattern COMMAND_SHAPE = Pattern.compile("\\s*+(?:[A-Za-z_]\\w*+\\+?=|\\w++\\(\\)|[$\"'({}]|\\[\\[? |[.:] "
            + "|(?:[a-z_]|\\.{0,2}/|~/)[\\w./+-]*+(?![:,=]| +[={:](?: |$)|\\s++\\(\\w++:)).*");
    private static final Pattern ERROR = Pattern.compile("(?i)\\s*error:.*|-?bash: .*(?:command not found|syntax error.*)");
    private static final Pattern DONE_ANYWAY =
            Pattern.compile("Do you still want to commit.* y(?:es)?\\s*|Error: .* is not running on any node");

    private final List<String> original;
    private final List<String> lines;
    private final Prompts prompts;
    private final GuideSentences sentences;
    private final List<Entry> entries = new ArrayList<>();
    private final boolean hasBareCommands;
    private final boolean isShellScript;
    private Context context;
    private boolean inFence;
    /// the words of the latest command
    private List<String> latest = List.of();
    /// the index of the next line with a certain prompt, which no command extends beyond
    private int nextPrompt;
    /// the index of the next code fence or prompt
    private int nextBlock;

    private Transcript(List<String> text) {
        original = text;
        lines = new ArrayList<>(text);
        prompts = new Prompts(text);
        isShellScript = text.getFirst().startsWith("#!");
        int first = IntStream.range(0, text.size()).filter(index -> ShellLines.isClusterCommand(text.get(index))).findFirst().orElse(0);
        hasBareCommands =
                ShellLines.hasClusterChanges(String.join("\n", text.stream().filter(line -> prompts.typed(line).isEmpty()).toList()));
        String before = String.join("\n", text.subList(0, first));
        boolean startsWithListing = !before.contains("<<") && Form.of(before) == Form.PCS;
        boolean hasFences = text.stream().anyMatch(FENCE.asMatchPredicate());
        sentences = new GuideSentences(text, hasFences);
        context = hasBareCommands && !startsWithListing && !hasFences ? Context.SCRIPT : Context.PROSE;
    }

    static Transcript of(List<String> lines) {
        Transcript transcript = new Transcript(lines);
        for (int index = 0; index < lines.size();) {
            index = transcript.read(index);
        }
        transcript.markFailures();
        transcript.markRepetitions();
        return transcript;
    }

    /// The lines without prompts.
    List<String> lines() {
        return lines;
    }

    /// Every line is in exactly one entry.
    List<Entry> entries() {
        return entries;
    }

    /// @return the index of the next line to read
    private int read(int index) {
        int afterPlaybook = playbook(index);
        if (afterPlaybook > index) {
            return afterPlaybook;
        }
        String line = lines.get(index);
        Matcher fence = FENCE.matcher(line);
        if (fence.matches() || FRAME.matcher(line).matches()) {
            inFence = fence.matches() && !inFence;
            context = !inFence || !hasBareCommands ? Context.PROSE
                    : SHELL_LANGUAGE.matcher(fence.group(1)).matches() ? Context.SCRIPT : Context.SCRIPT_OUTPUT;
            entries.add(new Entry(Kind.TEXT, index, index + 1));
            entries.add(new Entry(Kind.TEXT, index + 1, index + 1));
            return index + 1;
        }
        if (ShellLines.hasCrmPrompt(line)) {
            context = Context.SESSION;
            return command(index, withoutContinuationPrompts(index, ShellLines.lastContinuedLine(lines, index)));
        }
        Optional<String> typed = prompts.typed(line);
        if (typed.isPresent()) {
            lines.set(index, typed.get());
            context = Context.SESSION;
            int prompted = withoutContinuationPrompts(index, index + 1);
            return command(index, Math.max(prompted, end(index)));
        }
        boolean isSentence = !inFence && sentences.includes(index);
        return line.isBlank() || isSentence ? text(index) : withoutPrompt(index);
    }

    /// Takes a playbook as one text, so that the commands of its tasks are not read as typed. It fills the whole text, a code block or
    /// the output of a command.
    ///
    /// @return the index after the playbook, or the same index if none starts there
    private int playbook(int index) {
        boolean startsBlock = index == 0 || startsOrEndsBlock(original.get(index - 1));
        if (!startsBlock) {
            return index;
        }
        if (index == 0 && HaClusterVariables.isDocument(String.join("\n", lines))) {
            entries.add(new Entry(Kind.TEXT, 0, lines.size()));
            return lines.size();
        }
        int end = nextBlock(index);
        if (!HaClusterVariables.isDocument(String.join("\n", lines.subList(index, end)))) {
            return index;
        }
        entries.add(new Entry(Kind.TEXT, index, end));
        return end;
    }

    private int nextBlock(int index) {
        while (nextBlock < index || (nextBlock < lines.size() && !startsOrEndsBlock(lines.get(nextBlock)))) {
            nextBlock++;
        }
        return nextBlock;
    }

    private boolean startsOrEndsBlock(String line) {
        return FENCE.matcher(line).matches() || prompts.typed(line).isPresent();
    }

    private int withoutPrompt(int index) {
        String line = lines.get(index);
        if (PrintedTexts.startsSection(line) || PrintedTexts.startsSubsection(line)) {
            int end = PrintedTexts.startsSection(line) ? PrintedTexts.endOfSection(lines, index, nextBlock(index))
                    : PrintedTexts.endOfFragment(lines.subList(0, nextBlock(index)), index);
            IntStream.range(index, end).forEach(this::text);
            return end;
        }
        if (ShellLines.isClusterCommand(line)) {
            context = context == Context.SESSION || !hasBareCommands ? context : Context.SCRIPT;
            return command(index, end(index));
        }
        if (ShellLines.isCrmStatement(line) && acceptsCrmStatements()) {
            entries.add(new Entry(Kind.CONFIGURING, index, ShellLines.lastContinuedLine(lines, index)));
            return entries.getLast().to();
        }
        boolean hidesCommand = !line.stripLeading().startsWith("#") && ShellLines.mentionsChange(line);
        boolean continuesCommands = (ShellLines.startsWithArgument(line) || (context == Context.SCRIPT && Omissions.areIn(line)))
                && followsChange();
        if (((hidesCommand || continuesCommands) && !Prose.isSentence(line)) || isScriptLine(line)) {
            context = context == Context.SCRIPT_OUTPUT ? Context.SCRIPT : context;
            return command(index, end(index));
        }
        if (context == Context.SCRIPT && printsOrOpensFile()) {
            context = Context.SCRIPT_OUTPUT;
        }
        return text(index);
    }

    private boolean followsChange() {
        return entries.reversed().stream().filter(entry -> !isBlank(entry)).limit(1).anyMatch(entry -> entry.kind() == Kind.CONFIGURING);
    }

    private boolean isScriptLine(String line) {
        if (context != Context.SCRIPT && context != Context.SCRIPT_OUTPUT) {
            return hasBareCommands && line.stripLeading().startsWith("sudo ");
        }
        List<String> words = ShellLines.outline(line);
        boolean isKnown = !words.isEmpty() && KnownCommands.isProgram(words.getFirst());
        boolean hasShape = COMMAND_SHAPE.matcher(line).matches();
        if (context == Context.SCRIPT_OUTPUT || KnownCommands.EDITOR.has(latest)) {
            return isKnown && hasShape || context == Context.SCRIPT && line.stripLeading().startsWith("#");
        }
        boolean isPrinted = ShellLines.isCrmStatement(line) && printsOrOpensFile();
        return line.stripLeading().startsWith("#") || isKnown || (hasShape && !isPrinted && (isShellScript || !Prose.isSentence(line)));
    }

    /// Statements follow a call of crm without a command, stand between crm commands, or are the content of a file that crm loads.
    private boolean acceptsCrmStatements() {
        if (KnownCommands.OPENS_CRM.has(latest)) {
            return true;
        }
        if (latest.size() == 2 && (KnownCommands.EDITOR.has(latest) || latest.getFirst().equals("cat"))) {
            String file = latest.getLast().replaceFirst(".*/", "");
            return lines.stream().anyMatch(line -> line.contains(" load ") && line.contains(file));
        }
        return context == Context.SCRIPT && !printsOrOpensFile();
    }

    private boolean printsOrOpensFile() {
        return KnownCommands.PRINTS.has(latest) || KnownCommands.EDITOR.has(latest)
                || KnownCommands.isClusterTool(latest) && KnownCommands.isQuery(latest);
    }

    /// Removes the `>` that a shell prints before the further lines of a command.
    private int withoutContinuationPrompts(int index, int to) {
        int end = index + 1;
        for (; end < lines.size() && lines.get(end).matches("\\s*>(?: .*)?") && (end < to || isUnfinished(index, end)); end++) {
            lines.set(end, lines.get(end).replaceFirst("\\s*> ?", ""));
        }
        return Math.max(to, end);
    }

    private boolean isUnfinished(int index, int end) {
        return prompts.typed(lines.get(end)).isEmpty() || ShellLines.isUnfinished(lines.subList(index, end));
    }

    private int end(int index) {
        while (nextPrompt <= index || nextPrompt < lines.size() && !prompts.isCertain(lines.get(nextPrompt))) {
            nextPrompt++;
        }
        return ShellLines.lastLine(lines.subList(0, nextPrompt), index);
    }

    private int command(int from, int to) {
        String first = lines.get(from);
        if (!first.stripLeading().startsWith("#")) {
            latest = ShellLines.outline(first);
        }
        boolean configures = ShellLines.hasClusterChanges(String.join("\n", lines.subList(from, to)));
        boolean interrupted = lines.get(to - 1).stripTrailing().endsWith("^C");
        entries.add(new Entry(interrupted ? Kind.FAILED : configures ? Kind.CONFIGURING : Kind.COMMAND, from, to));
        return to;
    }

    private int text(int index) {
        Kind kind = context == Context.PROSE || context == Context.SCRIPT ? Kind.TEXT : Kind.OUTPUT;
        boolean extendsRun = !entries.isEmpty()
                && (entries.getLast().kind() == kind || entries.getLast().kind() == Kind.TEXT && isBlank(entries.getLast()));
        entries.add(new Entry(kind, extendsRun ? entries.removeLast().from() : index, index + 1));
        return index + 1;
    }

    private boolean isBlank(Entry entry) {
        return lines.subList(entry.from(), entry.to()).stream().allMatch(String::isBlank);
    }

    private void markFailures() {
        for (int i = 0; i + 1 < entries.size(); i++) {
            Entry command = entries.get(i);
            Entry next = entries.get(i + 1);
            if (command.kind() == Kind.CONFIGURING && (next.kind() == Kind.OUTPUT || next.kind() == Kind.TEXT)) {
                List<String> output = lines.subList(next.from(), next.to()).stream().takeWhile(line -> !line.isBlank()).toList();
                if (output.stream().anyMatch(ERROR.asMatchPredicate()) && output.stream().noneMatch(DONE_ANYWAY.asMatchPredicate())) {
                    entries.set(i, new Entry(Kind.FAILED, command.from(), command.to()));
                }
            }
        }
    }

    /// Marks the changes after a piece of prose that are the same as the last changes before it.
    private void markRepetitions() {
        List<Integer> changes = IntStream.range(0, entries.size()).filter(i -> entries.get(i).kind() == Kind.CONFIGURING).boxed().toList();
        List<String> texts = changes.stream().map(entries::get)
                .map(entry -> String.join(" ", lines.subList(entry.from(), entry.to())).replaceAll("^\\s*sudo |[\\s\\\\]+", " ").strip())
                .toList();
        for (int next = 1; next < changes.size(); next++) {
            boolean followsProse = entries.subList(changes.get(next - 1), changes.get(next)).stream()
                    .anyMatch(entry -> entry.kind() == Kind.TEXT && !isBlank(entry));
            int count = followsProse ? next - texts.subList(0, next).lastIndexOf(texts.get(next)) : next + 1;
            if (count <= Math.min(next, texts.size() - next) && texts.subList(next - count, next).equals(texts.subList(next, next
                    + count))) {
                changes.subList(next, next + count)
                        .forEach(i -> entries.set(i, new Entry(Kind.REPEATED, entries.get(i).from(), entries.get(i).to())));
            }
        }
    }
}
