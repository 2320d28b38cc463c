package org.quorate.importing.shell;

import static org.quorate.importing.shell.ShellCommand.fileName;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.importing.draft.LineLedger;
import org.quorate.importing.draft.SkipReason;
import org.quorate.importing.shell.ShellCommand.Input;
import org.quorate.importing.shell.ShellLexer.LogicalLine;
import org.quorate.importing.shell.SimpleCommand.HereDocument;
import org.quorate.importing.shell.Variables.UnknownValueException;

/// Finds the pcs and crm commands of a shell script, and accounts for all its other lines.
public final class ShellScript {

    private static final Pattern VARIABLE_USE = Pattern.compile("\\$\\{?(\\w+)");
    private static final Pattern OPENS_BLOCK = Pattern.compile("for|while|until|if|case|select|\\{|[\\w-]*\\(\\)\\{");
    private static final Pattern CLOSES_BLOCK = Pattern.compile("done|fi|esac|\\}");
    private static final Pattern CONTINUES_BLOCK = Pattern.compile("do|then|else|elif|!|function|[\\w-]*\\(\\)");
    private static final String OR_USE_THE_CIB = ", or import the output of 'cibadmin --query'.";

    private final List<String> lines;
    private final Set<String> usedVariables;
    private final LineLedger ledger;
    private final List<ShellCommand> commands = new ArrayList<>();
    /// the words of those commands
    private final Set<String> arguments = new HashSet<>();
    private final Variables variables = new Variables();
    /// the files that the text wrote from here-documents
    private final Map<String, Input> files = new HashMap<>();
    /// the files whose content the text shows as bare crmsh statements, which are applied where they are shown
    private final Set<String> shownFiles = new HashSet<>();
    /// unknown commands that do not matter if a later command sets up the cluster
    private final List<SimpleCommand> preparations = new ArrayList<>();
    /// whether a command has set up the cluster, or has left something that the setup does not undo
    private boolean isPastPreparation;
    private Optional<String> openedFile = Optional.empty();
    /// the call of crm that bare statements are typed into
    private List<String> crmSession = List.of("crm", "configure");
    private int blockDepth;

    private ShellScript(String text, LineLedger ledger) {
        lines = SelectionGuards.without(text.lines().toList());
        usedVariables = VARIABLE_USE.matcher(text).results().map(use -> use.group(1)).collect(Collectors.toSet());
        this.ledger = ledger;
    }

    /// Returns the pcs and crm commands that may change the cluster, in order. Every other line is recorded in the ledger.
    public static List<ShellCommand> commands(String text, LineLedger ledger) {
        ShellScript script = new ShellScript(text, ledger);
        for (int index = 0; index < script.lines.size();) {
            index = script.read(index);
        }
        script.accountForPreparations();
        return List.copyOf(script.commands);
    }

    /// @return the index of the next line to read
    private int read(int index) {
        String text = lines.get(index).strip();
        Matcher prompt = ShellLines.CRM_PROMPT.matcher(text);
        if (text.isEmpty() || text.startsWith("#")) {
            ledger.skipped(index + 1, index + 1, SkipReason.COMMENT);
            return index + 1;
        } else if (prompt.matches()) {
            return promptedStatement(index, prompt);
        } else if (blockDepth == 0 && ShellLines.isCrmStatement(text)) {
            return bareStatements(index);
        }
        LogicalLine line = ShellLexer.read(lines, index);
        openedFile = Optional.empty();
        line.error().ifPresent(error -> ledger.rejected(line.firstLine(), line.lastLine(), error, LineLedger.ALL_PARTS));
        Optional<SimpleCommand> previous = Optional.empty();
        for (SimpleCommand command : line.commands()) {
            if (!isInBlock(command)) {
                run(command, previous);
            }
            previous = Optional.of(command);
        }
        return line.lastLine();
    }

    private int promptedStatement(int index, Matcher prompt) {
        int last = ShellLexer.lastContinuedLine(lines, index);
        List<String> statement = new ArrayList<>(lines.subList(index, last));
        statement.set(0, prompt.group(2));
        List<String> words = List.of(("crm " + prompt.group(1)).strip().split("[ /]+"));
        if (prompt.group(2).isBlank() || KnownCommands.isQuery(ShellLines.outline(lines.get(index)))) {
            ledger.skipped(index + 1, last, SkipReason.HARMLESS_COMMAND);
        } else {
            commands.add(new ShellCommand(index + 1, last, words, Optional.of(new Input(index + 1, String.join("\n", statement)))));
        }
        return last;
    }

    private int bareStatements(int index) {
        int last = index;
        for (int next = index; next < lines.size();) {
            if (ShellLines.isCrmStatement(lines.get(next))) {
                last = ShellLexer.lastContinuedLine(lines, next);
                next = last;
            } else if (lines.get(next).isBlank()) {
                next++;
            } else {
                break;
            }
        }
        openedFile.ifPresent(shownFiles::add);
        commands.add(new ShellCommand(index + 1, last, crmSession,
                Optional.of(new Input(index + 1, String.join("\n", lines.subList(index, last))))));
        return last;
    }

    /// Rejects a loop, condition or function, with one error for all its commands.
    private boolean isInBlock(SimpleCommand command) {
        List<String> words = command.words().stream().map(ShellWord::outline).toList();
        List<String> keywords = words.stream().takeWhile(word -> OPENS_BLOCK.matcher(word).matches()
                || CLOSES_BLOCK.matcher(word).matches() || CONTINUES_BLOCK.matcher(word).matches()).toList();
        if (blockDepth == 0 && keywords.isEmpty()) {
            return false;
        }
        if (blockDepth == 0) {
            ledger.error(command.firstLine(), CLOSES_BLOCK.matcher(keywords.getFirst()).matches()
                    ? "This line closes a block whose start is missing. Add the start, or remove the line."
                    : "Loops, conditions and functions are not supported. Write out the commands" + OR_USE_THE_CIB);
        }
        boolean listsValues = keywords.contains("for") || keywords.contains("select");
        omit(listsValues ? command : command.with(command.words().subList(keywords.size(), words.size())));
        blockDepth += keywords.contains("function") && words.getLast().equals("{") ? 1 : 0;
        keywords.forEach(word -> blockDepth += OPENS_BLOCK.matcher(word).matches() ? 1 : CLOSES_BLOCK.matcher(word).matches() ? -1 : 0);
        blockDepth = Math.max(blockDepth, 0);
        command.words().forEach(word -> variables.forget(Variables.name(word)));
        return true;
    }

    private void run(SimpleCommand written, Optional<SimpleCommand> previous) {
        SimpleCommand command = variables.withKnownValues(written);
        List<String> words = command.outline();
        boolean conditional = command.operator().equals("||") || command.operator().equals("&&")
                && previous.filter(each -> KnownCommands.TEST.has(each.outline()) || KnownCommands.isClusterTool(each.outline())
                        && KnownCommands.isQuery(each.outline())
                        && each.outline().stream().anyMatch(word -> word.matches("status|show|config"))).isPresent();
        Optional<SkipReason> reason =
                command.hasInput() && SideEffects.runsInput(words) ? Optional.empty() : SideEffects.skipReason(command);
        if (lacksBackslash(written, reason.isPresent())) {
            reject(command, "This line looks like arguments of the previous command. End the previous line with a backslash.");
        } else if (KnownCommands.isClusterTool(words) && hasSecondCommand(words)) {
            reject(command, "This line has a second pcs or crm command. Start a new line before it.");
        } else if (reason.isPresent() && !savesCib(command) && !setsHostAddresses(words)) {
            skip(command, reason.get(), previous, conditional);
        } else if (!KnownCommands.isClusterTool(words)) {
            if (isPastPreparation || SideEffects.outlastsSetup(command)) {
                rejectUnknown(command);
            } else {
                preparations.add(command);
            }
        } else if (conditional) {
            reject(command, "The command runs only on a condition. Write it on its own line" + OR_USE_THE_CIB);
        } else {
            try {
                add(command, previous.filter(_ -> command.operator().equals("|")));
            } catch (UnknownValueException unknown) {
                reject(command, "The command contains %s%s".formatted(unknown.getMessage(), OR_USE_THE_CIB));
            }
        }
    }

    private void rejectUnknown(SimpleCommand command) {
        omit(command);
        ledger.error(command.firstLine(), ShellLines.mentionsChange(String.join(" ", command.outline()))
                ? "The line must start with pcs or crm, in lower case. Remove any text before the command."
                : "Unknown command%s. If it does not change the cluster, remove the line.".formatted(shownName(command)));
    }

    private void accountForPreparations() {
        if (preparations.isEmpty() || commands.stream().noneMatch(ShellCommand::setsUpCluster)) {
            preparations.forEach(this::rejectUnknown);
            return;
        }
        boolean mayMatter = usesFileOlderThan(preparations.getLast().firstLine());
        for (SimpleCommand command : preparations) {
            if (mayMatter) {
                ledger.rejected(command.firstLine(), command.lastLine(), ("Unknown command%s may write a file that a later command uses. "
                        + "If it does not, remove the line.").formatted(shownName(command)), LineLedger.ALL_PARTS);
            } else {
                ledger.skipped(command.firstLine(), command.lastLine(), SkipReason.BEFORE_SETUP);
                ledger.warning(command.firstLine(), ("Unknown command%s is skipped, because the cluster is set up later. "
                        + "If it writes cluster settings to a file, import that file too.").formatted(shownName(command)));
            }
        }
    }

    /// Whether a command after the line uses a file that the text wrote before that line, or a copy of the CIB that it never saved.
    private boolean usesFileOlderThan(int line) {
        Set<String> savedCibs = new HashSet<>();
        for (ShellCommand command : commands) {
            if (command.words().containsAll(List.of("cluster", "cib"))) {
                command.words().forEach(word -> savedCibs.add(fileName(word)));
            }
            boolean loadsOlderFile = command.firstLine() >= line && command.input().filter(input -> input.firstLine() < line).isPresent();
            if (loadsOlderFile || command.changedFile().filter(file -> !savedCibs.contains(file)).isPresent()) {
                return true;
            }
        }
        return false;
    }

    /// @return nothing if the line does not have the name as it was parsed
    private String shownName(SimpleCommand command) {
        String name = command.outline().isEmpty() ? "" : command.outline().getFirst().replaceFirst("(?s)[=\\s].*", "");
        return lines.get(command.firstLine() - 1).contains(name) ? " '" + name + "'" : "";
    }

    /// `pcs cluster cib > FILE` is the same as `pcs cluster cib FILE`.
    private static boolean savesCib(SimpleCommand command) {
        return command.outline().equals(List.of("pcs", "cluster", "cib")) && command.outputs().size() == 1;
    }

    /// Later pcs commands use these addresses by default.
    private static boolean setsHostAddresses(List<String> words) {
        return words.stream().limit(3).toList().equals(List.of("pcs", "host", "auth"))
                && words.stream().anyMatch(word -> word.startsWith("addr="));
    }

    private void skip(SimpleCommand command, SkipReason reason, Optional<SimpleCommand> previous, boolean conditional) {
        List<String> words = command.outline();
        String program = words.isEmpty() ? "" : words.getFirst();
        ledger.skipped(command.firstLine(), command.hereDocument().map(HereDocument::lastLine).orElse(command.lastLine()), reason);
        for (ShellWord word : program.matches("|export|readonly|declare|unset|read") ? command.words() : List.<ShellWord>of()) {
            if (conditional || program.matches("unset|read")) {
                variables.forget(Variables.name(word));
            } else if (word.isAssignment() && variables.assign(word) && isUsed(word)) {
                ledger.applied(command.firstLine(), command.lastLine());
            }
        }
        if (words.size() == 2 && (KnownCommands.EDITOR.has(words) || program.equals("cat"))) {
            openedFile = Optional.of(fileName(words.getLast()));
        }
        rememberFiles(command, previous.filter(_ -> command.operator().equals("|")));
    }

    /// Whether the line below a pcs or crm command is its rest. That can look like an assignment to a variable that is never used, or
    /// like a harmless program, if a resource has the name of one.
    private boolean lacksBackslash(SimpleCommand command, boolean isHarmless) {
        int above = command.firstLine() - 1;
        while (above > 0 && lines.get(above - 1).isBlank()) {
            above--;
        }
        if (commands.isEmpty() || commands.getLast().lastLine() < above || commands.getLast().lastLine() >= command.firstLine()
                || command.words().isEmpty()) {
            return false;
        }
        boolean isAdjacent = commands.getLast().lastLine() == command.firstLine() - 1;
        ShellWord first = command.words().getFirst();
        List<String> words = command.outline();
        if (first.isAssignment() && (words.isEmpty() || isHarmless)) {
            return words.isEmpty() && !isUsed(first) && (isAdjacent || Character.isLowerCase(first.outline().charAt(0)));
        }
        if (KnownCommands.isClusterTool(words)) {
            return false;
        }
        boolean hasOnlyEarlierWords = isAdjacent && words.stream().allMatch(word -> arguments.contains(word) || word.contains("="));
        return hasOnlyEarlierWords || (!isHarmless && ShellLines.startsWithArgument(lines.get(command.firstLine() - 1)));
    }

    private static boolean hasSecondCommand(List<String> words) {
        return IntStream.range(1, words.size() - 2).filter(index -> words.get(index).equals(words.getFirst()))
                .anyMatch(index -> KnownCommands.CHANGES_THE_CLUSTER.has(words.subList(index, words.size())));
    }

    private boolean isUsed(ShellWord assignment) {
        return usedVariables.contains(Variables.name(assignment));
    }

    private void rememberFiles(SimpleCommand command, Optional<SimpleCommand> pipedFrom) {
        List<String> words = command.outline();
        List<String> targets = new ArrayList<>(command.outputs().stream().map(ShellWord::outline).toList());
        if (KnownCommands.WRITES_FILES.has(words) || KnownCommands.EDITOR.has(words)) {
            targets.addAll(words.subList(1, words.size()));
        }
        boolean copiesInput = words.equals(List.of("cat")) || !words.isEmpty() && words.getFirst().equals("tee");
        for (String target : targets) {
            // a second write may append or edit, so the content is unknown from then on
            if (files.remove(fileName(target)) == null && copiesInput) {
                try {
                    input(command, pipedFrom).ifPresent(content -> files.put(fileName(target), content));
                } catch (UnknownValueException _) {
                    // reported when a command loads the file
                }
            }
        }
    }

    private void add(SimpleCommand command, Optional<SimpleCommand> pipedFrom) throws UnknownValueException {
        List<String> words = new ArrayList<>(variables.arguments(command.call()));
        words.set(0, KnownCommands.program(words.getFirst()));
        if (savesCib(command)) {
            words.add(variables.text(command.outputs().getFirst()));
        }
        arguments.addAll(words);
        boolean isCrm = words.getFirst().equals("crm");
        boolean loads = isCrm && (words.contains("load") || words.contains("-f") || words.contains("--file"));
        Optional<Input> input = isCrm ? input(command, pipedFrom) : Optional.empty();
        if (loads && input.isEmpty()) {
            input = Optional.ofNullable(files.get(fileName(words.getLast())));
        }
        command.hereDocument().ifPresent(document -> ledger.applied(document.lastLine(), document.lastLine()));
        if (loads && input.isEmpty() && words.contains("update") && shownFiles.contains(fileName(words.getLast()))) {
            ledger.applied(command.firstLine(), command.lastLine());
        } else if (input.isEmpty() && KnownCommands.OPENS_CRM.has(words)) {
            crmSession = words;
            ledger.applied(command.firstLine(), command.lastLine());
        } else {
            ShellCommand added = new ShellCommand(command.firstLine(), command.lastLine(), words, input);
            commands.add(added);
            isPastPreparation |= added.setsUpCluster() || added.outlastsSetup();
        }
    }

    /// The standard input of a command. An answer to a question, such as `yes |`, is none.
    private Optional<Input> input(SimpleCommand command, Optional<SimpleCommand> pipedFrom) throws UnknownValueException {
        if (command.hereDocument().isPresent()) {
            HereDocument document = command.hereDocument().get();
            return Optional.of(new Input(document.firstLine(), variables.text(document.body())));
        } else if (command.inputFile().isPresent()) {
            return Optional.of(file(variables.text(command.inputFile().get())));
        } else if (pipedFrom.isEmpty()) {
            return Optional.empty();
        }
        List<String> source = variables.arguments(pipedFrom.get().call());
        if (source.equals(List.of("cat"))) {
            return input(pipedFrom.get(), Optional.empty());
        } else if (source.size() == 2 && source.getFirst().equals("cat")) {
            return Optional.of(file(source.getLast()));
        } else if (String.join(" ", source).matches("yes|(?:echo|yes) (?:y|yes)")) {
            return Optional.empty();
        } else if (source.size() == 2 && source.getFirst().equals("echo")) {
            return Optional.of(new Input(pipedFrom.get().firstLine(), source.getLast()));
        }
        throw new UnknownValueException("input from another program. Use a here-document");
    }

    private Input file(String name) throws UnknownValueException {
        Input content = files.get(fileName(name));
        if (content == null) {
            throw new UnknownValueException("input from a file that the text does not write. Use a here-document");
        }
        return content;
    }

    private void reject(SimpleCommand command, String message) {
        ledger.error(command.firstLine(), message);
        omit(command, true);
    }

    private void omit(SimpleCommand command) {
        omit(command, SideEffects.mayChangeCluster(command));
    }

    private void omit(SimpleCommand command, boolean mayChangeCluster) {
        int last = command.hereDocument().map(HereDocument::lastLine).orElse(command.lastLine());
        boolean namesKnownFile = Stream.concat(command.words().stream(), command.outputs().stream())
                .anyMatch(word -> files.containsKey(fileName(word.outline())));
        if (mayChangeCluster && !namesKnownFile && !SideEffects.outlastsSetup(command)) {
            ledger.omitUntilSetup(command.firstLine(), last, LineLedger.ALL_PARTS);
        } else {
            ledger.omit(command.firstLine(), last, namesKnownFile || mayChangeCluster);
        }
    }
}
