package org.quorate.report;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ForkJoinTask;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.work.LongWork;
import org.quorate.export.picture.PdfWriter;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.text.DataFile;
import org.quorate.text.Sentence;

/// The report as one file that needs nothing else: no script, no link, fonts inside. The same review gives the same bytes.
public final class ReportText {

    private static final List<String> FONTS =
            List.of("Inter 400 Inter-Regular", "Inter 600 Inter-SemiBold", "JetBrains_Mono 400 JetBrainsMono-Regular");

    /// what the PDF renderer does not do by itself: heads on each page, and signs within a line
    private static final String PAPER =
            "table{-fs-table-paginate:paginate;-fs-page-break-min-height:26mm}.tests{-fs-page-break-min-height:65mm}"
                    + ".fixes{-fs-page-break-min-height:70mm}.prepare{-fs-page-break-min-height:38mm}"
                    + ".tests tbody{-fs-page-break-min-height:27mm}.sign,.votes,.sample{display:inline-block}"
                    + "h2{-fs-page-break-min-height:32mm}"
                    + "tbody,.first h2,.first table{-fs-page-break-min-height:0}\n";

    private ReportText() {
    }

    /// @param file whose name says what it wants: a PDF for `.pdf`, else HTML
    public static byte[] bytes(Review review, Path file) {
        return isPdf(file) ? pdf(review) : html(review).getBytes(StandardCharsets.UTF_8);
    }

    /// What is to be told of letters that a file of that name cannot show; mostly nothing.
    public static Optional<String> missing(Design design, Path file) {
        String names = design.title() + design.topology().elements().stream().map(Element::name).collect(Collectors.joining());
        return Optional.of(isPdf(file) ? PdfWriter.missing(names) : "").filter(letters -> !letters.isEmpty())
                .map(letters -> "The PDF fonts lack these characters: %s. Create the report as HTML to show them.".formatted(letters));
    }

    private static boolean isPdf(Path file) {
        return file.toString().toLowerCase(Locale.ROOT).endsWith(".pdf");
    }

    public static String html(Review review) {
        return "<!DOCTYPE html>\n" + page(review, String.join("", FONTS.stream().map(ReportText::face).toList()));
    }

    /// Tagged, on A4.
    static byte[] pdf(Review review) {
        return PdfWriter.pdf(page(review, PAPER));
    }

    private static String page(Review review, String more) {
        List<Object> body = body(review);
        StringBuilder out = new StringBuilder();
        Html.of("html",
                Html.of("head",
                        Html.of("meta").with("charset", "utf-8"),
                        Html.of("meta").with("name", "viewport").with("content", "width=device-width, initial-scale=1"),
                        Html.of("title", new Html.Text(review.title() + ": design review")),
                        Html.of("style", new Html.Made(more + style(review)))),
                Html.of("body", Html.of("main", body)))
                .with("lang", "en")
                .with("xmlns", "http://www.w3.org/1999/xhtml")
                .write(out);
        return out.toString();
    }

    /// Five parts take long for a large design, and none needs another: they are made at the same time.
    private static List<Object> body(Review review) {
        ForkJoinTask<List<Html>> figure = LongWork.fork(() -> Figure.of(review));
        ForkJoinTask<List<Html>> services = LongWork.fork(() -> ServicesSection.of(review));
        ForkJoinTask<List<Html>> sizing = forked(review, () -> SizingSection.of(review));
        ForkJoinTask<List<Html>> upkeep = forked(review, () -> new RollingUpdateSection(review).section());
        ForkJoinTask<List<Html>> tests = forked(review, () -> TestSheet.of(AcceptanceTests.of(review), review));
        ForkJoinTask<List<Html>> capacity = LongWork.fork(() -> CapacitySection.of(review));
        FailureResults results = new FailureResults(review);
        ExternalRisks external = new ExternalRisks(review);
        FailuresSection failures = new FailuresSection(review, results);
        Decisions decisions = new Decisions(review, results, external);
        FrontPage front = new FrontPage(review, decisions.count(), failures.gaps());
        EvidenceSections foundations = new EvidenceSections(review, failures.gaps());
        FindingSections findings = new FindingSections(review);
        Optional<FoundSection> found = review.found().map(FoundSection::new);
        NextSteps.Sections steps = new NextSteps(review, decisions.count()).sections();
        FirstPage.Parts first = FirstPage.of(List.of(List.of(front.head()), found.map(FoundSection::summary).orElse(List.of()),
                List.of(front.verdict()), WorstRisks.of(review, results, external), steps.first()),
                tables(review, results, decisions), review.isForOwner());

        Scope allUp = Scope.ALL_NODES_UP;
        Scope drawn = Scope.of(review.facts());
        // Without a status, there is only one state to tell the design from.
        Function<List<Html>, List<Html>> design = found.isPresent() ? Scope.DESIGN::mark : Function.identity();
        Optional<Changes> changes = review.changes();
        List<Html> diagrams = figure.join();
        return List.of(first.page(), drawn.mark(diagrams.getFirst()), ClusterSection.of(review),
                found.map(FoundSection::details).orElse(List.of()), design.apply(steps.further()), allUp.mark(front.basis()),
                first.continued(), front.notes(),
                drawn.mark(changes.map(each -> each.section(review.rules())).orElse(List.of())), design.apply(findings.fixes()),
                allUp.mark(new ErrorEffectsSection(review, results).section()), allUp.mark(failures.section(external)),
                allUp.mark(foundations.quorum()), allUp.mark(foundations.fencing()), allUp.mark(capacity.join()),
                design.apply(findings.notes()), design.apply(foundations.unknown()),
                design.apply(foundations.ground(results.all().size() + external.pingTargets())),
                design.apply(changes.map(Changes::values).orElse(List.of())),
                changes.filter(_ -> !review.isRefused()).map(each -> each.applying(review.rules())).orElse(List.of()),
                design.apply(new Inventory(review).section()), drawn.mark(sizing.join()), design.apply(FlowsSection.of(review.facts())),
                drawn.mark(services.join()), design.apply(Software.of(review)), diagrams.subList(1, diagrams.size()),
                design.apply(review.isRefused() || review.isInstalled() ? List.of() : Checklist.of(review)),
                design.apply(Checklist.outside(review)),
                drawn.mark(tests.join()), drawn.mark(upkeep.join()), signatures(review, decisions.count() > 0));
    }

    /// Empty tables are omitted with errors, and for a cluster with a status.
    private static List<FirstPage.Section> tables(Review review, FailureResults results, Decisions decisions) {
        List<FirstPage.Section> tables = new ArrayList<>(List.of(decisions.section(), new AcceptedRisks(review, results).section()));
        tables.removeIf(section -> (review.isRefused() || review.found().isPresent()) && section.table().isEmpty());
        PlanSection.of(review).ifPresent(tables::addFirst);
        decisions.optionalSection().ifPresent(tables::add);
        if (!review.goals().columns().isEmpty()) {
            tables.addFirst(MatrixSection.of(review));
        }
        return tables;
    }

    /// A section that a refused design does not have.
    private static ForkJoinTask<List<Html>> forked(Review review, Supplier<List<Html>> section) {
        return LongWork.fork(() -> review.isRefused() ? List.<Html>of() : section.get());
    }

    private static Html signatures(Review review, boolean hasRisks) {
        List<String> who = Stream.of(review.isOfCluster() ? "Reviewed" : "", "Design accepted",
                review.isAheadOfCluster() ? "Changes applied" : "", "Tests passed", "Handed over").filter(step -> !step.isEmpty()).toList();
        String scope = "The signatures apply only to this version of the design%s. Sign each line when its step is complete."
                .formatted(hasRisks ? " and to the risk decisions above" : "");
        if (review.isRefused()) {
            who = List.of("Reviewed", "Fixes assigned");
            scope = "This review does not accept the design. Apply the fixes and create a new report to get the acceptance tests, "
                    + "because the fixes change the expected results.";
        } else if (review.hasOpenGoals()) {
            who = List.of("Reviewed", "Decisions made");
            scope = "This review does not accept the design. Enter the required decisions in the design, and create a new report.";
        }
        Table table = new Table().column("", 25).column("Name", 27).column("Date", 14).column("Signature", 34);
        who.forEach(each -> table.row(Table.rowHead(each), "", "", ""));
        return Html.of("section",
                Html.of("h2", "Signatures"),
                Html.of("p", scope),
                table.html("sign-off"),
                Html.of("p",
                        review.files().isEmpty() ? "SHA-256 of the design: "
                                : "SHA-256 of the design that quorate import creates from these files: ",
                        Html.of("code", review.hash()).styled("sha")).styled("small"))
                .styled("keep");
    }

    private static String style(Review review) {
        String revision = review.design().info().revision();
        // a page may be read alone
        String head = Stream.of(revision.isBlank() ? "" : "Revision " + css(revision), review.isAheadOfCluster() ? "with the changes" : "",
                review.isRefused() || review.hasOpenGoals() ? "not accepted" : "").filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
        return DataFile.text(ReportText.class, "report.css")
                .replace("@@TITLE@@", css(review.title()))
                .replace("@@REVISION@@", Sentence.capitalised(head))
                .replace("@@HASH@@", review.hash().substring(0, 12));
    }

    /// A text within quotes in a style sheet, which stands in HTML.
    private static String css(String text) {
        StringBuilder out = new StringBuilder();
        text.codePoints().forEach(point -> out.append(
                Character.isLetterOrDigit(point) || " .,:-_".indexOf(point) >= 0 ? Character.toString(point) : "\\%06x".formatted(point)));
        return out.toString();
    }

    private static String face(String font) {
        String[] parts = font.split(" ");
        return "@font-face{font-family:\"%s\";font-weight:%s;src:url(data:font/woff2;base64,%s) format(\"woff2\")}\n"
                .formatted(parts[0].replace('_', ' '), parts[1],
                        Base64.getEncoder().encodeToString(DataFile.bytes(ReportText.class, parts[2] + ".woff2")));
    }
}
