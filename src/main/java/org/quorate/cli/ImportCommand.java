package org.quorate.cli;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.quorate.cli.output.DiffReport;
import org.quorate.cli.output.OpenQuestions;
import org.quorate.cli.output.Streams;
import org.quorate.cli.output.Terminal;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.diff.Restoration;
import org.quorate.export.change.Differences;
import org.quorate.export.change.ObjectChange;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Form;
import org.quorate.importing.Imported;
import org.quorate.importing.Importer;
import org.quorate.importing.Merged;
import org.quorate.importing.NamedText;
import org.quorate.importing.Survey;
import org.quorate.model.Design;
import org.quorate.text.Count;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `quorate import`
@Command(name = "import", description = {"Makes a design of what there is of a cluster: CIB, corosync.conf, 'pcs config', 'crm configure show'.",
        "Into an existing design it replaces what the files define and keeps the rest."}, mixinStandardHelpOptions = true)
final class ImportCommand implements Callable<Integer> {

    private final Streams streams;
    private final DesignFiles files;
    private final InputLog log = new InputLog();

    @Parameters(paramLabel = "FILE", arity = "1..*", description = "files or folders, recognised by content; ssh:NODE is a running cluster; - is standard input")
    private List<String> inputs = List.of();

    @Option(names = "-o", paramLabel = "DESIGN", required = true, description = "the design to make or to update; - is standard output")
    private String output = "";

    @Option(names = "--keep-secrets", description = "keep passwords in the design instead of naming them")
    private boolean keepSecrets;

    @Mixin
    private final PartlyOption partly = new PartlyOption();

    @Option(names = "--ask", description = "into an existing design: ask of each difference whether to take it over")
    private boolean asks;

    ImportCommand(Streams streams, DesignFiles files) {
        this.streams = streams;
        this.files = files;
    }

    @Override
    public Integer call() throws Refusal, IOException, UnusableFileException {
        if (asks && inputs.contains(DesignFiles.STANDARD)) {
            throw new Refusal("--ask reads the answers from standard input; save the cluster's text in a file, and name that");
        }
        List<NamedText> texts = files.logging(log).texts(inputs);
        Design design;
        if (output.equals(DesignFiles.STANDARD) || !Files.exists(Path.of(output))) {
            design = imported(texts).design();
            files.write(output, DesignFiles.Named.fresh(output, design));
        } else {
            design = update(files.read(output), texts);
        }
        OpenQuestions.of(design).forEach(this::say);
        return ExitCode.FINE;
    }

    private Imported imported(List<NamedText> texts) throws UnusableFileException {
        try {
            Imported imported = PartlyOption.read(texts, keepSecrets, partly.isAsked());
            files.logging(log).tell(texts.getFirst().name(), imported);
            return imported;
        } finally {
            log.print("import", streams.err());
        }
    }

    private Merged merged(Design design, List<NamedText> texts) throws UnusableFileException {
        if (texts.stream().anyMatch(text -> Form.of(text.text()) != Form.SURVEY)) {
            Imported cluster = imported(texts);
            files.tellRuntimeValues(cluster, design);
            return Importer.into(design, cluster);
        }
        log.print("import", streams.err());
        Survey survey = new Survey(texts);
        Merged merged = Importer.into(design, survey);
        files.tell(texts.getFirst().name(), survey.problems(merged.design().topology()));
        return merged;
    }

    private Design update(DesignFiles.Named existing, List<NamedText> texts) throws Refusal, IOException, UnusableFileException {
        Merged merged = merged(existing.design(), texts);
        if (merged.changes().isEmpty()) {
            say("Nothing changed.");
            return existing.design();
        }
        List<ObjectChange> changes = Differences.between(existing.design(), merged.design());
        Design design = asks && !changes.isEmpty() ? chosen(existing.design(), merged.design(), changes) : merged.design();
        files.write(output, existing.with(design));
        if (changes.isEmpty()) {
            merged.changes().forEach(this::say);
        } else if (!asks) {
            changes.forEach(change -> DiffReport.lines(change).forEach(this::say));
        }
        return design;
    }

    /// The end of the input means no.
    private Design chosen(Design before, Design after, List<ObjectChange> changes) throws Refusal, IOException {
        BufferedReader answers = new BufferedReader(new InputStreamReader(streams.in(), StandardCharsets.UTF_8));
        Design design = after;
        int taken = 0;
        for (ObjectChange change : changes) {
            DiffReport.lines(change).forEach(line -> streams.err().println(Terminal.line(line)));
            streams.err().print("Take it over? (y, Enter for no) ");
            streams.err().flush();
            if (Objects.requireNonNullElse(answers.readLine(), "").strip().matches("(?i)y|yes")) {
                taken++;
            } else {
                design = Restoration.alone(change, before, design);
            }
        }
        Design chosen = taken == 0 ? before : design;
        try {
            DesignText.parse(output, DesignText.print(chosen, Comments.NONE));
        } catch (UnusableFileException broken) {
            throw new Refusal("nothing is written, since what you took over needs something that you left: "
                    + broken.problems().getFirst().message());
        }
        say("Taken over: %d of %s.".formatted(taken, Count.of(changes.size(), "difference")));
        return chosen;
    }

    private void say(String line) {
        streams.notes().println(Terminal.line(line));
    }
}
