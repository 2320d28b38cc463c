package org.quorate.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.effective.Observed;
import org.quorate.cli.output.Streams;
import org.quorate.cli.output.Terminal;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.Passwords;
import org.quorate.drawing.goals.GoalOverview;
import org.quorate.drawing.scene.Overlay;
import org.quorate.drawing.shape.Palette;
import org.quorate.export.DeploymentStages;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.Exporter;
import org.quorate.export.HardwarePicture;
import org.quorate.export.SlidePicture;
import org.quorate.export.TaskNotice;
import org.quorate.export.UnknownParts;
import org.quorate.export.cib.PacemakerTarget;
import org.quorate.export.deployment.Loader;
import org.quorate.export.flows.FirewallExporter;
import org.quorate.export.flows.FlowsExporter;
import org.quorate.export.formats.Exporters;
import org.quorate.export.hosts.HostsExporter;
import org.quorate.export.pcs.PcsExporter;
import org.quorate.export.pcs.Runner;
import org.quorate.export.picture.Picture;
import org.quorate.export.svg.ClusterPicture;
import org.quorate.export.svg.GoalsPicture;
import org.quorate.export.svg.ServicesPicture;
import org.quorate.finding.Finding;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.DirectCable;
import org.quorate.model.ElementId;
import org.quorate.platform.FileNames;
import org.quorate.report.ReportText;
import org.quorate.report.Review;
import org.quorate.rules.Assessment;
import org.quorate.rules.Checker;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.GoalScope;
import org.quorate.simulate.Status;
import org.quorate.spreadsheet.CsvText;
import org.quorate.spreadsheet.HostTable;
import org.quorate.spreadsheet.XlsxWriter;
import org.quorate.text.NameRanges;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `quorate export`
@Command(name = "export", description = "Export a design as a script, CIB, playbook, picture, report or host table.", mixinStandardHelpOptions = true)
final class ExportCommand implements Callable<Integer> {

    private static final String PCS = "pcs";
    private static final String REPORT = "report";
    private static final List<String> WITHOUT_HARDWARE = List.of("cib", "pcs", "crmsh");
    private static final List<String> WITHOUT_VALUES = List.of("svg", "drawio", "flows", "firewall");
    private static final String PNG = "png";
    private static final String PDF = "pdf";
    private static final String LOADER = "loader";
    private static final String CSV = "csv";
    private static final String XLSX = "xlsx";

    private final Streams streams;
    private final DesignFiles files;

    @Parameters(paramLabel = "DESIGN", arity = "1..*", description = "A design, or a CIB and its corosync.conf.")
    private List<String> inputs = List.of();

    @Option(names = "--format", required = true, description = "One of: pcs, cib, crmsh, ansible, corosync, svg, png, pdf, drawio, report, csv (the host table), "
            + "xlsx (hosts and VMs), hosts (a script that checks and prepares each machine), "
            + "loader (load.py, which loads a crmsh export with its secrets), "
            + "firewall (rules for the network team), flows (a row for each connection). Both are CSV, or a workbook with -o FILE.xlsx. "
            + "A report is HTML, or PDF with -o FILE.pdf.")
    private String format = "";

    @Option(names = "--target", description = "The version to export for, such as pcs-0.11, pacemaker-2.1 or 2.1.7.")
    private @Nullable String target;

    @Option(names = "--style", description = "Style of the pcs script: guarded (default) shows a plan and asks for approval; plain has only pcs commands.")
    private @Nullable String style;

    @Option(names = "--build", paramLabel = "MODE",
            description = "How the guarded pcs script builds the configuration: pcs (default) runs a command for each object; cib loads an embedded CIB, "
                    + "which is faster but does not check parameters.")
    private @Nullable String build;

    @Option(names = "--runner", paramLabel = "FILE",
            description = "Write the generic part of the guarded pcs script to FILE. Keep FILE in the same folder as the script.")
    private @Nullable String runner;

    @Option(names = "--stage", paramLabel = "N",
            description = "Export stage N of a first deployment: omit the resources that wait for later tasks outside the cluster.")
    private @Nullable Integer stage;

    @Option(names = "--section", paramLabel = "NAME", description = "Export only this section.")
    private @Nullable String section;

    @Option(names = "--select", paramLabel = "NAME", arity = "1..*", split = NameRanges.COMMA, splitSynopsisLabel = ",",
            description = "Export only these objects, by name or ID.")
    private List<String> select = List.of();

    @Option(names = "--with-needs", description = "With --select: include the constraints, resources, templates and tags that the objects depend on.")
    private boolean withNeeds;

    @Option(names = "--scale", defaultValue = "1", description = "Scale of a picture: 2 doubles the size; 0.3 omits details that would be too small to read (default: ${DEFAULT-VALUE}).")
    private double scale = 1;

    @Option(names = "--theme", defaultValue = "PRINT", description = "Theme of a picture: print (default), light, dark or high_contrast.")
    private Palette theme = Palette.PRINT;

    @Option(names = "--overlay", defaultValue = "NONE",
            description = "Overlay of a picture: none (default), power, network, fencing, quorum, placement, services or findings.")
    private Overlay overlay = Overlay.NONE;

    @Option(names = "--view", defaultValue = "HARDWARE", description = "View of a picture: hardware (default), cluster, services or goals.")
    private PictureView view = PictureView.HARDWARE;

    @Option(names = "--legend", description = "Add a legend below the picture.")
    private boolean legend;

    @Option(names = "--slide", description = "Create a 16:9 picture (1920x1080 as PNG). Details are folded until the names are readable.")
    private boolean slide;

    @Option(names = "--since", paramLabel = "EARLIER", arity = "1..*",
            description = "In a report, also list the changes since this earlier design or these cluster files.")
    private List<String> since = List.of();

    @Option(names = "-o", paramLabel = "OUT", description = "The output file (default: standard output).")
    private @Nullable String output;

    /// The values of `--view`.
    enum PictureView { HARDWARE, CLUSTER, SERVICES, GOALS }

    @Mixin
    private final ExhaustiveOption search = new ExhaustiveOption();

    ExportCommand(Streams streams, DesignFiles files) {
        this.streams = streams;
        this.files = files;
    }

    @Override
    public Integer call() throws Refusal, IOException, UnusableFileException {
        if ((build != null || runner != null) && !format.equals(PCS)) {
            throw new Refusal((build != null ? "--build" : "--runner") + " applies only to --format pcs in the guarded style.");
        }
        if (view != PictureView.HARDWARE && !List.of("svg", PNG, PDF).contains(format)) {
            throw new Refusal("--view " + view.name().toLowerCase(Locale.ROOT) + " applies only to --format svg, png or pdf.");
        }
        if (slide && (!List.of("svg", PNG, PDF).contains(format) || scale != 1)) {
            throw new Refusal("--slide applies only to --format svg, png or pdf, without --scale.");
        }
        if (view == PictureView.GOALS && (overlay != Overlay.NONE || !select.isEmpty())) {
            throw new Refusal("The Goals view shows all services and has no overlay. Remove --overlay and --select.");
        }
        if (view != PictureView.HARDWARE && overlay != Overlay.NONE && overlay != Overlay.FINDINGS) {
            throw new Refusal("The Cluster and Services views have only the overlay findings. Remove --overlay or --view.");
        }
        if (stage != null && (!List.of(PCS, "cib", "crmsh", "ansible", "hosts").contains(format) || "plain".equals(style))) {
            throw new Refusal("--stage applies only to --format pcs in the guarded style, cib, crmsh, ansible and hosts.");
        }
        if (output != null && formats().contains(format)) {
            ExportEndings.mismatch(format, output).ifPresent(warning -> streams.err().println("warning: " + Terminal.line(warning)));
        }
        if (format.equals(REPORT)) {
            return report();
        }
        if (!since.isEmpty()) {
            throw new Refusal("--since applies only to --format report.");
        }
        if (format.equals(CSV) || format.equals(XLSX)) {
            return hostTable();
        }
        if (format.equals(LOADER)) {
            files.outputs(Passwords.NONE).export(output == null ? DesignFiles.STANDARD : output, Loader.text(), true);
            return ExitCode.FINE;
        }
        if (format.equals(PNG) || format.equals(PDF)) {
            return picture();
        }
        Exporter exporter = Exporters.named(format).orElseThrow(() -> new Refusal("Format " + format + " does not exist. Use one of: "
                + String.join(", ", formats())));
        DesignFiles.Named named = files.concealment().of(read());
        Checker checker = checker(named);
        Design design = checker.described(targeted(named.design()));
        ExportOptions chosen = options(design, checker);
        Assessment checked = DesignCheck.of(checker, design).assess(exporter.printsVerdict(chosen) ? GoalScope.REQUIRED : GoalScope.NONE);
        List<String> errors = UnknownParts.before(checked.result().errors(), design);
        ExportOptions options = chosen.withFindings(errors).withGoals(checked.goalSummary());
        RunnerFile runnerFile = runner == null ? null : new RunnerFile(runner);
        ExportResult result = export(exporter, design, runnerFile == null ? options : options.withRunner(runnerFile.fileName()));
        errors.forEach(error -> streams.err().println("error: " + Terminal.line(error)));
        result.warnings().forEach(warning -> streams.err().println("warning: " + Terminal.line(warning)));
        result.leftOut().forEach(left -> streams.notes().println((left.isLoss() ? "not exported: " : "converted: ") + Terminal.line(left.message())));
        if (result.text().isEmpty()) {
            throw new Refusal("Nothing was exported, for the reasons above.");
        }
        TaskNotice.of(design.info()).forEach(streams.notes()::println);
        exporter.caution(design, options).ifPresent(caution -> streams.notes().println("info: " + caution));
        String file = output == null ? DesignFiles.STANDARD : output;
        boolean isSheet = exporter instanceof FlowsExporter || exporter instanceof FirewallExporter;
        if (isSheet && XlsxWriter.isWorkbookName(file)) {
            write(XlsxWriter.of("Flows", CsvText.rows(result.text())));
            return ExitCode.FINE;
        }
        if (runnerFile != null) {
            runnerFile.write(files, file, inputs);
        }
        Outputs writer = files.outputs(WITHOUT_VALUES.contains(format) ? Passwords.NONE : Passwords.of(design));
        writer.export(file, result.text(), format.equals(PCS) || format.equals(HostsExporter.FORMAT));
        if (format.equals(PCS) && PcsExporter.isGuarded(options)) {
            streams.notes().println("runner: SHA-256 " + Runner.checksum());
            streams.notes().println("  The runner is the generic part of the script. Review it once for each checksum.");
        }
        if (runnerFile != null) {
            runnerFile.adviceFor(file).ifPresent(advice -> streams.notes().println("info: " + Terminal.line(advice)));
        }
        return ExitCode.FINE;
    }

    private Checker checker(DesignFiles.Named named) {
        return search.apply(named.checkedBy(ProfileOption.checkerOf(named.design(), named.name(), streams)));
    }

    private Design targeted(Design design) throws Refusal {
        try {
            return PacemakerTarget.applied(design, Optional.ofNullable(target));
        } catch (IllegalArgumentException unknown) {
            throw new Refusal(unknown.getMessage());
        }
    }

    /// The words behind `--format`.
    static List<String> formats() {
        return Stream.concat(Exporters.all().stream().map(Exporter::format), Stream.of(PNG, PDF, REPORT, CSV, XLSX, LOADER)).toList();
    }

    private DesignFiles.Named read() throws Refusal, IOException, UnusableFileException {
        DesignFiles.Named named = files.readOne(inputs);
        if (List.of("svg", "drawio", PNG, PDF).contains(format) && named.hasStatus()) {
            streams.notes().println("info: The picture shows a fresh start, not the imported status.");
        }
        return named;
    }

    private int hostTable() throws Refusal, IOException, UnusableFileException {
        if (target != null || style != null || section != null || !select.isEmpty()) {
            throw new Refusal("The host table lists all hosts. Remove --target, --style, --section and --select.");
        }
        Design design = files.readOne(inputs).design();
        List<String> cables = DirectCable.all(design.topology()).stream().map(cable -> cable.name(design.topology())).toList();
        if (!cables.isEmpty()) {
            streams.notes().println("warning: The table has no column for direct cables: %s. To keep them, import it into this design."
                    .formatted(String.join(", ", cables)));
        }
        boolean isWorkbook = format.equals(XLSX) || output != null && XlsxWriter.isWorkbookName(output);
        write(isWorkbook ? HostTable.workbook(design) : HostTable.csv(design).getBytes(StandardCharsets.UTF_8));
        return ExitCode.FINE;
    }

    private int picture() throws Refusal, IOException, UnusableFileException {
        DesignFiles.Named named = read();
        Checker checker = checker(named);
        Design design = checker.described(named.design());
        try {
            ExportOptions options = options(design, checker);
            write(format.equals(PNG) ? Picture.png(design, options) : Picture.pdf(design, options));
        } catch (IllegalArgumentException impossible) {
            throw new Refusal(impossible.getMessage());
        }
        return ExitCode.FINE;
    }

    private void write(byte[] bytes) throws Refusal, IOException {
        files.outputs(Passwords.NONE).export(output == null ? DesignFiles.STANDARD : output, bytes);
    }

    /// The document that a review ends with.
    private int report() throws Refusal, IOException, UnusableFileException {
        DesignFiles.Named read = files.usingStatus().readOne(inputs);
        // The report describes the design that an import would store. A comparison needs the real values, and withholds them itself.
        DesignFiles.Named named = since.isEmpty() ? files.concealment().of(read) : read;
        boolean isImported = named.comments().text().isEmpty();
        String text = isImported ? DesignText.print(named.design(), named.comments()) : named.comments().text();
        Checker checker = checker(named);
        DesignFiles.Earlier earlier = since.isEmpty() ? null : files.readEarlier(since, named.design());
        Optional<Observed> status = Status.of(earlier == null ? named.status() : earlier.status());
        Review review = Review.of(named.design(), text, status, checker).importedFrom(isImported
                ? inputs.stream().map(ExportCommand::fileName).toList() : List.of());
        review.states().ifPresent(states -> streams.notes().println("info: " + states));
        if (earlier != null) {
            review = review.since(earlier.design(), earlier.alone(), since.stream().map(ExportCommand::fileName).toList(), checker);
            review.uncompared().ifPresent(gap -> streams.notes().println(gap + " List all files of the cluster after --since."));
        } else if (!isImported && named.design().topology().cluster().importedCib()) {
            streams.notes().println("This design was imported from a cluster. Add --since with that cluster's files to report the original findings"
                    + " and the changes to apply.");
        }
        Path file = Path.of(output == null ? "-" : output);
        ReportText.missing(named.design(), file).ifPresent(missing -> streams.err().println(Terminal.line(missing)));
        write(ReportText.bytes(review, file));
        return ExitCode.FINE;
    }

    private static String fileName(String input) {
        return input.equals(DesignFiles.STANDARD) ? "standard input"
                : FileNames.path(input).map(path -> String.valueOf(path.toAbsolutePath().normalize().getFileName())).orElse(input);
    }

    private ExportResult export(Exporter exporter, Design design, ExportOptions options) throws Refusal {
        try {
            return exporter.export(stage == null ? design : DeploymentStages.design(design, stage), options);
        } catch (IllegalArgumentException impossible) {
            throw new Refusal(impossible.getMessage());
        }
    }

    private ExportOptions options(Design design, Checker checker) throws Refusal {
        ExportOptions options = ExportOptions.DEFAULT.withSelect(selected(design)).withLook(look(design, checker));
        options = withNeeds ? options.withNeeds(design.topology()) : options;
        options = slide ? SlidePicture.options(options, "", "", true) : options;
        options = target == null ? options : options.withTarget(target);
        options = style == null ? options : options.withStyle(style);
        options = build == null ? options : options.withBuild(build);
        return section == null ? options : options.withSection(section);
    }

    private ExportOptions.Look look(Design design, Checker checker) throws Refusal {
        DesignCheck check = DesignCheck.of(checker, design);
        List<Finding> found = overlay == Overlay.FINDINGS ? check.findings() : List.of();
        try {
            return ExportOptions.Look.PRINT.withColours(theme).withOverlay(overlay, found).withLegend(legend).withScale(scale)
                    .withView(switch (view) {
                        case HARDWARE -> HardwarePicture.NORMAL;
                        case CLUSTER -> ClusterPicture.NORMAL;
                        case SERVICES -> ServicesPicture.WHOLE;
                        case GOALS -> new GoalsPicture(() -> GoalOverview.of(check.goals(GoalScope.ALL), check.facts()));
                    });
        } catch (IllegalArgumentException impossible) {
            throw new Refusal(impossible.getMessage());
        }
    }

    private List<ElementId> selected(Design design) throws Refusal {
        if (withNeeds && select.isEmpty()) {
            throw new Refusal("--with-needs applies only together with --select.");
        }
        SelectedObjects objects = new SelectedObjects(design.topology());
        List<ElementId> ids = new ArrayList<>();
        for (String name : ListedNames.expand("--select", select, objects::exists)) {
            ids.addAll(WITHOUT_HARDWARE.contains(format) ? objects.inCluster(name) : List.of(objects.any(name)));
        }
        return ids;
    }
}
