package org.quorate.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.output.Streams;
import org.quorate.cli.output.Terminal;
import org.quorate.designfile.AtomicWrite;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.DesignMerge;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.Passwords;
import org.quorate.designfile.yaml.TreeMerge.Side;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `quorate merge`
@Command(
        name = "merge",
        description = "Merge two versions of a design, object by object. Git can use this command as a merge driver.",
        mixinStandardHelpOptions = true)
final class MergeCommand implements Callable<Integer> {

    private final Streams streams;
    private final DesignFiles files;

    @Parameters(index = "0", paramLabel = "BASE", description = "The common ancestor of both versions.")
    private String base = "";

    @Parameters(index = "1", paramLabel = "OURS", description = "Your version. The result replaces it.")
    private String ours = "";

    @Parameters(index = "2", paramLabel = "THEIRS", description = "The other version.")
    private String theirs = "";

    @Option(names = "-o", paramLabel = "DESIGN", description = "Write the result to this file instead. Use - for standard output.")
    private @Nullable String output;

    MergeCommand(Streams streams, DesignFiles files) {
        this.streams = streams;
        this.files = files;
    }

    @Override
    public Integer call() throws Refusal, IOException, UnusableFileException {
        try {
            DesignText.Parsed none = DesignText.parse(base, "quorate: 1");
            // both have added the file
            DesignMerge merge = new DesignMerge(Files.size(Path.of(base)) == 0 ? none : files.readDesign(base), files.readDesign(ours),
                    files.readDesign(theirs));
            if (merge.conflicts().isEmpty()) {
                String text = merge.text(Side.OURS);
                DesignText.Parsed merged = DesignText.parse("the merged design", text);
                List<String> clashes = clashes(merged.design(), merge.sides());
                write(merge.areSidesFormatted() ? DesignText.format(merged) : text, Passwords.of(merged.design()));
                clashes.forEach(
                        clash -> streams.err().println(Terminal.line("The merge introduces an error that neither version has: " + clash)));
                return clashes.isEmpty() ? ExitCode.FINE : ExitCode.FOUND;
            }
            merge.conflicts().forEach(conflict -> streams.err().println(Terminal.line("Conflict: both versions changed " + conflict)));
            write(marked(merge), Passwords.of(merge.sides().toArray(Design[]::new)));
        } catch (UnusableFileException apart) {
            // A file that is not even text ends the command here, with one message.
            List<String> texts = List.of(text(base), text(ours), text(theirs));
            Commands.ended(apart, streams);
            write(GitMerge.of(texts.get(0), texts.get(1), texts.get(2)).orElseThrow(MergeCommand::withoutGit), Passwords.UNKNOWN);
        }
        return ExitCode.FOUND;
    }

    /// Also reads a text that has conflict markers.
    private static String text(String name) throws IOException, UnusableFileException {
        return DesignFile.readText(Path.of(name));
    }

    /// Errors of which neither side has any: two new nodes with one id, or a name that one side has taken away and the other one uses.
    private List<String> clashes(Design merged, List<Design> sides) {
        Checker checker = ProfileOption.checkerOf(merged, ours, streams);
        Set<String> known = sides.stream().flatMap(side -> errors(checker, side)).flatMap(MergeCommand::points).collect(Collectors.toSet());
        return errors(checker, merged).filter(error -> !points(error).allMatch(known::contains))
                .map(error -> error.rule() + " " + error.message()).toList();
    }

    private static Stream<Finding> errors(Checker checker, Design design) {
        return checker.check(design).findings().stream().filter(finding -> finding.severity() == Severity.ERROR);
    }

    private static Stream<String> points(Finding error) {
        return error.subjects().isEmpty() ? Stream.of(error.id().toString())
                : error.subjects().stream().map(subject -> error.rule() + " " + subject);
    }

    /// Without -o as git's own merge does it: git has what was there.
    private void write(String text, Passwords passwords) throws IOException {
        if (output == null) {
            AtomicWrite.replace(Path.of(ours), text, passwords);
        } else {
            files.outputs(passwords).writeText(output, text, false);
        }
    }

    private static Refusal withoutGit() {
        return new Refusal("Nothing was written, because marking the conflicts needs git. Install git and merge again.");
    }

    /// The merged text, with git's marks where both have changed the same.
    private String marked(DesignMerge merge) throws Refusal, IOException, UnusableFileException {
        String our = merge.text(Side.OURS);
        String their = merge.text(Side.THEIRS);
        // equal if another edit overrides the conflicting value, as `blocks` overrides `when`
        boolean areEqual = our.equals(their);
        return GitMerge.ofAlternatives(areEqual ? text(base) : merge.text(Side.BASE), areEqual ? text(ours) : our,
                areEqual ? text(theirs) : their).orElseThrow(MergeCommand::withoutGit);
    }
}
