package org.quorate.cli;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.quorate.analysis.Facts;
import org.quorate.analysis.replicas.RecordedReplicas;
import org.quorate.analysis.unknown.MissingFiles;
import org.quorate.cli.output.DiffReport;
import org.quorate.cli.output.ImportSummary;
import org.quorate.cli.output.Streams;
import org.quorate.cli.output.Terminal;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.FollowingDevices;
import org.quorate.designfile.yaml.Comments;
import org.quorate.diff.Restoration;
import org.quorate.export.change.Differences;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.drift.DriftImport;
import org.quorate.export.pcs.OperatorSetting;
import org.quorate.export.pcs.OperatorSettings;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Form;
import org.quorate.importing.Imported;
import org.quorate.importing.Importer;
import org.quorate.importing.Merged;
import org.quorate.importing.NamedText;
import org.quorate.importing.RecordedTimes;
import org.quorate.importing.Survey;
import org.quorate.model.Design;
import org.quorate.model.edit.Edit;
import org.quorate.spreadsheet.SheetImport;
import org.quorate.spreadsheet.Spreadsheet;
import org.quorate.text.Count;
import org.quorate.text.Names;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `quorate import`
@Command(name = "import", description = {"Create a design from a cluster's files, pcs or crm text, or a spreadsheet.",
        "If the design exists, take over the differences that diff lists and keep the rest.",
        "A spreadsheet of hosts and VMs (.xlsx or CSV) is merged by name, and deletes nothing."}, mixinStandardHelpOptions = true)
final class ImportCommand implements Callable<Integer> {

    private final Streams streams;
    private final DesignFiles files;
    private final InputLog log = new InputLog();

    @Parameters(paramLabel = "FILE", arity = "1..*", description = "Files or folders, recognised by content. Use ssh:NODE for a running cluster and - for standard input.")
    private List<String> inputs = List.of();

    @Option(names = "-o", paramLabel = "DESIGN", required = true, description = "The design to create or update. Use - for standard output.")
    private String output = "";

    @Option(names = "--keep-secrets", description = "Store passwords in the design instead of placeholders.")
    private boolean keepSecrets;

    @Mixin
    private final PartlyOption partly = new PartlyOption();

    @Mixin
    private final SheetInput table = new SheetInput();

    @Option(names = "--ask", description = "Confirm each change to an existing design.")
    private boolean asks;

    @Option(names = "--times", description = "Use the times in the CIB's status as typical times, where the design has none.")
    private boolean usesTimes;

    ImportCommand(Streams streams, DesignFiles files) {
        this.streams = streams;
        this.files = files;
    }

    @Override
    public Integer call() throws Refusal, IOException, UnusableFileException {
        if (asks && inputs.contains(DesignFiles.STANDARD)) {
            throw new Refusal("--ask reads your answers from standard input. Save the cluster's configuration to a file and import that.");
        }
        Optional<Spreadsheet> sheet = table.read(inputs, streams.in());
        if (sheet.isPresent()) {
            return importSheet(sheet.get());
        }
        List<NamedText> texts = files.logging(log).texts(inputs);
        if (texts.size() == 1 && Spreadsheet.isSheet(texts.getFirst().text())) {
            return importSheet(Spreadsheet.of(texts.getFirst()));
        }
        Design design;
        try {
            if (output.equals(DesignFiles.STANDARD) || !Files.exists(Path.of(output))) {
                Imported cluster = imported(texts);
                log.add(Severity.INFO, 0, () -> files.tellRuntimeValues(cluster, Design.EMPTY));
                design = timed(concealed(RecordedReplicas.withoutState(cluster.design()), Design.EMPTY), texts);
                files.write(output, DesignFiles.Named.fresh(output, design));
                say(ImportSummary.created(design, output.equals(DesignFiles.STANDARD) ? "standard output" : output));
            } else {
                design = update(files.logging(log).read(output), texts);
            }
        } finally {
            log.printMessages();
        }
        if (!usesTimes) {
            recorded(texts).offer(design).ifPresent(offer -> say(offer + " To use them in predictions, import again with --times."));
        }
        MissingFiles.of(Facts.of(design.topology())).forEach(this::say);
        return ExitCode.FINE;
    }

    private Design concealed(Design imported, Design stored) {
        return keepSecrets ? imported : files.logging(log).concealment().of(output, imported, stored);
    }

    private static RecordedTimes recorded(List<NamedText> texts) throws UnusableFileException {
        return new RecordedTimes(Importer.status(texts));
    }

    private Design timed(Design design, List<NamedText> texts) throws UnusableFileException {
        if (!usesTimes) {
            return design;
        }
        RecordedTimes times = recorded(texts);
        int count = times.completed(design).size();
        say(count == 0 ? "No typical times were added: the input has no cluster status with times that the design lacks."
                : "Added the typical times of %s.".formatted(Count.of(count, "resource")));
        return count == 0 ? design : times.edit().apply(design);
    }

    private int importSheet(Spreadsheet sheet) throws Refusal, IOException, UnusableFileException {
        boolean isNew = output.equals(DesignFiles.STANDARD) || !Files.exists(Path.of(output));
        if (!isNew) {
            files.requireDesign(output);
        }
        DesignFiles.Named target = isNew ? DesignFiles.Named.fresh(output, Design.EMPTY) : files.read(output);
        SheetImport merged = table.merge(target.design(), sheet, partly.isAsked(), streams.display().isVerbose());
        files.tell(sheet.file(), merged.problems());
        FollowingDevices following = isNew ? FollowingDevices.NONE : DesignText.parse(output, target.comments().text()).followingDevices();
        Design after = following.with(Edit.of("", _ -> merged.design())).apply(target.design());
        List<ObjectChange> changes = Differences.between(target.design(), after);
        if (isNew && after.equals(target.design())) {
            throw new Refusal(sheet.file() + " lists no hosts. Add one row per host below the header.");
        } else if (after.equals(target.design())) {
            say("Nothing changed: %s already matches the input.".formatted(output));
            return ExitCode.FINE;
        }
        files.write(output, target.with(asks ? chosen(target.design(), after, changes) : after));
        if (!asks) {
            say(isNew ? "Imported %s into %s.".formatted(merged.added(), output.equals(DesignFiles.STANDARD) ? "standard output" : output)
                    : ImportSummary.updated(changes, output));
            boolean verbose = streams.display().isVerbose();
            changes.stream().filter(_ -> verbose || !isNew).flatMap(change -> DiffReport.lines(change).stream()
                    .limit(verbose || change.kind() == ObjectChange.Kind.CHANGED ? Long.MAX_VALUE : 1))
                    .forEach(line -> streams.notes().println(Terminal.line(line)));
        }
        return ExitCode.FINE;
    }

    private Imported imported(List<NamedText> texts) throws UnusableFileException {
        try {
            Imported imported = PartlyOption.read(texts, keepSecrets, partly.isAsked());
            files.logging(log).tell(texts.getFirst().name(), imported);
            return imported;
        } finally {
            log.printShortfall("import", streams.errorText());
        }
    }

    private Merged merged(Design design, List<NamedText> texts) throws UnusableFileException {
        if (texts.stream().anyMatch(text -> Form.of(text.text()) != Form.SURVEY)) {
            Imported cluster = imported(texts);
            log.add(Severity.INFO, 0, () -> files.tellRuntimeValues(cluster, design));
            return DriftImport.into(design, cluster);
        }
        log.printShortfall("import", streams.errorText());
        Survey survey = new Survey(texts);
        Merged merged = Importer.into(design, survey);
        files.logging(log).tell(texts.getFirst().name(), survey.problems(merged.design().topology()));
        return merged;
    }

    private Design update(DesignFiles.Named existing, List<NamedText> texts) throws Refusal, IOException, UnusableFileException {
        Merged merged = merged(existing.design(), texts);
        if (merged.changes().isEmpty()) {
            Design design = timed(existing.design(), texts);
            if (design.equals(existing.design())) {
                say("Nothing changed: %s already matches the input.".formatted(output));
            } else {
                files.write(output, existing.with(design));
            }
            return design;
        }
        Design updated = concealed(merged.design(), existing.design());
        List<ObjectChange> changes = Differences.between(existing.design(), updated);
        Design design = timed(asks && !changes.isEmpty() ? chosen(existing.design(), updated, changes) : updated, texts);
        files.write(output, existing.with(design));
        if (changes.isEmpty()) {
            say("Updated %s.".formatted(output));
            merged.changes().forEach(this::say);
        } else if (!asks) {
            say(ImportSummary.updated(changes, output));
            changes.forEach(change -> DiffReport.lines(change).stream().limit(streams.display().isVerbose() ? Long.MAX_VALUE : 1)
                    .forEach(line -> streams.notes().println(Terminal.line(line))));
        }
        warnOfListedDevices(existing.comments().text());
        for (OperatorSetting setting : OperatorSettings.missingIn(existing.design(), design)) {
            streams.notes().println(Terminal.line("warning: The design now has a setting of operators, and scripts will apply it: %s."
                    .formatted(setting.description())));
        }
        return design;
    }

    /// The key `fencing` loses a method if the cluster lacks one of its devices.
    private void warnOfListedDevices(String oldText) throws Refusal, IOException, UnusableFileException {
        List<String> lost = new ArrayList<>(fencingMethods(oldText));
        if (!lost.isEmpty()) {
            lost.removeAll(fencingMethods(files.read(output).comments().text()));
        }
        if (!lost.isEmpty()) {
            streams.notes().println(Terminal.line(("warning: The key fencing no longer generates the devices for %s, because it cannot "
                    + "omit one. The design now lists them. Edit them when you add or change a host.").formatted(Names.listed(lost))));
        }
    }

    private List<String> fencingMethods(String text) throws UnusableFileException {
        return DesignText.parse(output, text).followingDevices().methods();
    }

    /// The end of the input means no.
    private Design chosen(Design before, Design after, List<ObjectChange> changes) throws Refusal, IOException {
        BufferedReader answers = new BufferedReader(new InputStreamReader(streams.in(), StandardCharsets.UTF_8));
        Design design = after;
        int taken = 0;
        log.printMessages();
        for (ObjectChange change : changes) {
            DiffReport.lines(change).forEach(line -> streams.err().println(Terminal.line(line)));
            streams.err().print("Import this change? (y, Enter for no) ");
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
            throw new Refusal("Nothing was written, because an accepted change depends on a rejected one: "
                    + broken.problems().getFirst().message());
        }
        say("Imported %d of %s.".formatted(taken, Count.of(changes.size(), "change")));
        return chosen;
    }

    private void say(String line) {
        streams.notesText().line(line);
    }
}
