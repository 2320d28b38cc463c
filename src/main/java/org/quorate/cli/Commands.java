package org.quorate.cli;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.quorate.agents.CostlyPatternException;
import org.quorate.analysis.work.LongWork;
import org.quorate.blueprint.BlueprintException;
import org.quorate.cli.output.Streams;
import org.quorate.cli.output.Terminal;
import org.quorate.cli.output.TerminalProgress;
import org.quorate.cli.output.Version;
import org.quorate.designfile.FileTrouble;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.finding.Similar;
import org.quorate.finding.UnusableFileException;
import org.quorate.lesson.Progress;
import org.quorate.platform.OperatingSystem;
import org.quorate.profile.Manual;
import org.quorate.profile.Places;
import org.quorate.rules.UnusableRulesException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/// All subcommands behind one name, with one way to end.
public final class Commands {

    private static final Set<String> WITH_DETAILS = Set.of("check", "fix", "simulate", "sweep", "diff", "import", "test");

    private final Streams streams;
    private final Progress progress;

    /// @param progress in the lessons
    Commands(Streams streams, Progress progress) {
        this.streams = streams;
        this.progress = progress;
    }

    public static Commands onStandardStreams() {
        return new Commands(Streams.standard(), new Progress(Optional.of(Places.ofUser().lessons())));
    }

    /// Whether the arguments ask for a subcommand or an option, or for nothing that there is, and not for the window.
    public static boolean isCommand(List<String> arguments) {
        return !arguments.isEmpty() && (isWord(arguments.getFirst()) && names().contains(arguments.getFirst()) || !new File(arguments.getFirst()).exists());
    }

    /// Nearly every file's name has another sign, and then the window need not ask for all subcommands.
    private static boolean isWord(String argument) {
        return argument.chars().allMatch(Character::isLetter);
    }

    /// The words behind `quorate`.
    static Set<String> names() {
        Set<String> names = new LinkedHashSet<>(onStandardStreams().subcommands().keySet());
        names.add("help");
        return names;
    }

    /// @return the exit code
    public int run(String... arguments) {
        // asked before the subcommand is made, which gets the streams
        List<String> options = Arrays.stream(arguments).takeWhile(each -> !each.equals("--")).toList();
        Streams chosen = options.contains("-q") || options.contains("--quiet") ? streams.quiet() : streams;
        if (options.contains("-v") || options.contains("--verbose")) {
            chosen = chosen.with(chosen.display().verbose());
        }
        int code;
        try {
            Commands commands = new Commands(chosen, progress);
            code = LongWork.monitored(new TerminalProgress(chosen, InstantSource.system()), () -> commands.answer(arguments));
        } catch (RuntimeException | Error defect) {
            streams.err().println(Defect.report(defect));
            return ExitCode.DEFECT;
        }
        if (streams.out().checkError()) {
            streams.err().println("quorate: The output could not be written completely. Check whether the disk is full.");
            return Math.max(code, ExitCode.UNUSABLE);
        }
        return code;
    }

    private int answer(String... arguments) {
        if (AssumeOption.isHelp(List.of(arguments))) {
            streams.out().print(AssumeOption.help());
            return ExitCode.FINE;
        }
        // picocli reads arguments from @FILE, and prints a stack trace if that is a directory.
        for (String argument : Arrays.stream(arguments).filter(each -> each.startsWith("@")).toList()) {
            if (new File(argument.substring(1)).isDirectory()) {
                return ended(new Refusal("%s is a directory, so no arguments can be read from it.".formatted(argument.substring(1))), streams);
            }
        }
        Map<String, Supplier<Object>> all = subcommands();
        Optional<String> first = Arrays.stream(arguments).findFirst();
        Set<String> wanted = first.equals(Optional.of("--version")) ? Set.of() : first.filter(all::containsKey).map(Set::of).orElse(all.keySet());
        return commandLine(wanted).execute(arguments);
    }

    private Map<String, Supplier<Object>> subcommands() {
        DesignFiles files = new DesignFiles(streams);
        Map<String, Supplier<Object>> all = new LinkedHashMap<>();
        all.put("new", () -> new NewCommand(streams, files));
        all.put("add", () -> new AddCommand(streams, files));
        all.put("import", () -> new ImportCommand(streams, files));
        all.put("check", () -> new CheckCommand(streams, files));
        all.put("rules", () -> new RulesCommand(streams));
        all.put("explain", () -> new ExplainCommand(streams));
        all.put("fix", () -> new FixCommand(streams, files));
        all.put("export", () -> new ExportCommand(streams, files));
        all.put("simulate", () -> new SimulateCommand(streams, files));
        all.put("sweep", () -> new SweepCommand(streams, files));
        all.put("lab", () -> LabCommand.of(streams, files));
        all.put("diff", () -> new DiffCommand(streams, files));
        all.put("layout", () -> new LayoutCommand(files));
        all.put("format", () -> new FormatCommand(streams, files));
        all.put("rename", () -> new RenameCommand(streams, files));
        all.put("merge", () -> new MergeCommand(streams, files));
        all.put("learn", () -> new LearnCommand(streams, files, progress));
        all.put("schema", () -> new SchemaCommand(streams));
        all.put("completion", () -> new CompletionCommand(streams, this::whole));
        return all;
    }

    /// The whole command line, to be described in a manual.
    public CommandLine whole() {
        return commandLine(subcommands().keySet());
    }

    /// @param wanted the subcommands to know: reading the options of one by reflection takes longer than many a command
    CommandLine commandLine(Set<String> wanted) {
        CommandLine line = new CommandLine(new Root());
        subcommands().forEach((name, subcommand) -> {
            if (wanted.contains(name)) {
                line.addSubcommand(described(subcommand.get()));
            }
        });
        line.addSubcommand(new CommandLine.HelpCommand());
        line.getCommandSpec().usageMessage().footerHeading("%nExamples:%n").footer(Stream.concat(Stream.of(Examples.first("new", "check", "simulate", "export")),
                Manual.page().map(page -> "%nManual: " + page.toString().replace("%", "%%")).stream()).toArray(String[]::new));
        line.setCaseInsensitiveEnumValuesAllowed(true);
        line.setOut(new PrintWriter(streams.out(), true, StandardCharsets.UTF_8));
        line.setErr(new PrintWriter(streams.err(), true, StandardCharsets.UTF_8));
        line.setParameterExceptionHandler((wrong, _) -> usage(wrong));
        line.setExecutionExceptionHandler((failed, _, _) -> ended(failed, streams));
        return line;
    }

    /// With what all subcommands have.
    private static CommandLine described(Object subcommand) {
        CommandLine line = subcommand instanceof CommandLine group ? group : new CommandLine(subcommand);
        line.getSubcommands().values().forEach(Commands::described);
        CommandSpec spec = line.getCommandSpec();
        spec.addOption(OptionSpec.builder("-q", "--quiet").description("Print only the result and errors.").build());
        if (WITH_DETAILS.contains(spec.name())) {
            spec.addOption(OptionSpec.builder("-v", "--verbose").description("Print all details.").build());
        }
        spec.usageMessage().footerHeading("%nExamples:%n").footer(Examples.of(spec.qualifiedName()));
        return line;
    }

    private int usage(CommandLine.ParameterException wrong) {
        String command = wrong.getCommandLine().getCommandSpec().qualifiedName();
        if (wrong instanceof CommandLine.UnmatchedArgumentException unmatched && wrong.getCommandLine().getParent() == null
                && !unmatched.getUnmatched().getFirst().startsWith("-")) {
            String word = unmatched.getUnmatched().getFirst();
            streams.err().println(Terminal.line("quorate: '%s' is neither a subcommand nor a file.%s (see quorate --help)"
                    .formatted(word, Similar.hint(word, names()) + Unsaved.hint(Places.ofUser(), word))));
            return ExitCode.UNUSABLE;
        }
        streams.err().println("quorate: " + Terminal.line(Misuse.of(wrong)) + " (see " + command + " --help)");
        return ExitCode.UNUSABLE;
    }

    /// Says why something could not be done.
    ///
    /// @return the exit code
    static int ended(Exception failed, Streams streams) {
        switch (failed) {
            case UnusableFileException file -> file.problems().stream().filter(problem -> problem.severity() == Severity.ERROR)
                    .forEach(problem -> streams.err().println(line(file.file(), problem)));
            case IOException trouble -> streams.err().println("quorate: " + Terminal.line(FileTrouble.sentence(trouble)));
            case UncheckedIOException trouble -> {
                return ended(trouble.getCause(), streams);
            }
            case InvalidPathException unfit -> streams.err().println("quorate: " + Terminal.line(
                    "The file name %s cannot be used: %s. %s".formatted(unfit.getInput(), unfit.getReason(),
                            OperatingSystem.current().fileNameAdvice())));
            case Refusal refusal -> streams.err().println("quorate: " + Terminal.line(refusal.getMessage()));
            case BlueprintException wrong -> wrong.reason().lines().forEach(line -> streams.err().println("quorate: " + Terminal.line(line)));
            case CostlyPatternException costly -> streams.err().println("quorate: " + Terminal.line(costly.getMessage()));
            case UnusableRulesException jar -> streams.err().println("quorate: " + Terminal.line(jar.getMessage()));
            case CompletionException elsewhere when elsewhere.getCause() instanceof Exception cause -> {
                return ended(cause, streams);
            }
            default -> {
                streams.err().println(Defect.report(failed));
                return ExitCode.DEFECT;
            }
        }
        return ExitCode.UNUSABLE;
    }

    /// `shop.yaml:41:7: votes is "many"; ...`: the form that editors and terminals make a link of
    static String line(String file, FileProblem problem) {
        String at = problem.line() == 0 ? "" : ":" + problem.line() + (problem.column() == 0 ? "" : ":" + problem.column());
        return Terminal.line((problem.file().isEmpty() ? file : problem.file()) + at + ": " + problem.message());
    }

    @Command(name = "quorate", description = "Design, check and export Pacemaker clusters. Without a subcommand, Quorate opens its window.", mixinStandardHelpOptions = true,
            versionProvider = Version.class, synopsisSubcommandLabel = "[DESIGN] | COMMAND", exitCodeListHeading = "Exit codes:%n",
            exitCodeList = {"0:Success. simulate and sweep also return 0 when they predict an outage.",
                "1:A check failed, diff found a difference, or a scenario or lesson did not meet its expectations.",
                "2:The input or the options are invalid.", "70:Internal error in Quorate."})
    private static final class Root implements Runnable {

        @Spec
        private CommandSpec spec;

        @Override
        public void run() {
            throw new CommandLine.ParameterException(spec.commandLine(), "No subcommand specified.");
        }
    }
}
