package org.quorate.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.FixedDesigns;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.report.AcceptanceTest.Deed;
import org.quorate.report.AcceptanceTest.Line;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.template.Templates;

/// Page 1 tells what is promised and what must be decided, and the other pages agree with it.
@Tag("wording")
class SignOffTest {

    private static final String NETWORK = "goals: [{survive: [host, network], within: 120}]\n";
    private static final String WAIVER =
            "settings: {waivers: [{rule: GOAL-01, object: shop, reason: A switch is ordered, by: Kim, until: %s}]}\n";
    /// By the number of guests.
    private static final Map<Integer, byte[]> REFERENCE_REPORTS = new HashMap<>();

    private static String source(String name) throws IOException {
        return Files.readString(Path.of("src/test/resources/paths", name + ".yaml"));
    }

    private static Review review(Design design) {
        return Review.of(design, "", Optional.empty(), new Checker(RuleCatalogue.standard(), Map.of(), () -> LocalDate.of(2030, 1, 1)));
    }

    private static Review review(String yaml) throws UnusableFileException {
        return review(DesignText.parse("design.yaml", yaml).design());
    }

    private static Review withGoals(String name, String goals) throws Exception {
        return review(source(name).replaceFirst("quorate: \\d", "quorate: 4").replaceFirst("intentions: .*", "") + goals);
    }

    private static String text(Review review) {
        return ReportText.html(review).replaceAll("(?s)<style>.*?</style>|<svg.*?</svg>", "").replace("<h2>", "##")
                .replaceAll("<(td|th|small)\\b[^>]*>", " ").replaceAll("<[^>]*>", "").replaceAll("\\s+", " ");
    }

    private static String section(String report, String title) {
        return Stream.of(report.split("##", -1)).filter(each -> each.startsWith(title)).findFirst().orElseThrow();
    }

    private static String firstPage(PDDocument pdf) throws IOException {
        PDFTextStripper stripper = new PDFTextStripper();
        stripper.setEndPage(1);
        return stripper.getText(pdf).replaceAll("\\s+", " ");
    }

    @Test
    void aMetGoalIsPromisedAndOtherOutagesAreNot() throws Exception {
        String report = text(withGoals("san-one-switch", "goals: [{survive: [host], within: 120}]\n"));

        assertThat(report).contains("Ready for acceptance tests 1 of 1 service meets", "Required decisions None.", "Design accepted",
                "Promised: shop recovers within 120 s from host failures.", "until repair after network and storage failures",
                "Goal: shop is available again within 120 s.", "Accepted risks None.");
        assertThat(section(report, "Outages that no goal covers")).contains("sw-san", "shop stops");
        String tolerated = section(report, "Tolerated failures");
        assertThat(tolerated).contains("This holds only if sw-san keeps its power");
        assertThat(tolerated.replaceAll("This holds only if [^.]*\\.", "")).doesNotContain("sw-san");
    }

    @Test
    void withoutGoalsEachOutageIsADecision() throws Exception {
        String report = text(withGoals("san-one-switch", ""));

        assertThat(report).contains("Ready for acceptance tests after the next steps", "The report promises");
        assertThat(section(report, "Required decisions")).contains("sw-san", "No goal covers this failure.");
    }

    @Test
    void anAcceptedRiskHasReasonOwnerAndDateUntilItExpires() throws Exception {
        String accepted = text(withGoals("san-one-switch", NETWORK + WAIVER.formatted("2031-01-01")));
        String expired = text(withGoals("san-one-switch", NETWORK + WAIVER.formatted("2029-01-01")));

        assertThat(accepted).contains("Ready for acceptance tests", "within 120 s from host failures.", "Required decisions None.");
        assertThat(section(accepted, "Accepted risks")).containsSubsequence("sw-san", "shop stops", "A switch is ordered Kim 2031-01-01");
        assertThat(expired).contains("Not ready: 1 of 1 service misses a goal").doesNotContain("Design accepted", "A switch is ordered")
                .doesNotContainPattern("Accepted risks(?! None\\.)");
        assertThat(section(expired, "Required decisions")).contains("sw-san", "Goal: survive any network failure within 120 s.");
    }

    @Test
    void anUnknownVerdictIsNotReady() throws Exception {
        assertThat(text(withGoals("base", "goals: [{survive: [rack]}]\n")))
                .contains("Not ready: the verdict is unknown", "The design has no racks.", "cannot promise a recovery yet")
                .doesNotContain("Ready for");
    }

    @ParameterizedTest
    @CsvSource({"survive-two, app stops", "idle-node, app is down for about 148 s", "scenario-fails, Scenario: "})
    void aMissedIntentionOrScenarioIsNotReady(String name, String decision) throws Exception {
        String report = text(review(source(name)));

        assertThat(report).contains("Not ready: ").doesNotContain("Ready for", "Design accepted");
        assertThat(section(report, "Required decisions")).contains(decision);
    }

    @Test
    void aFailingScenarioCannotBePassed() throws Exception {
        Review review = review(source("scenario-fails"));
        String name = review.design().scenarios().getFirst().name();

        assertThat(AcceptanceTests.of(review)).filteredOn(test -> test.title().equals(name)).singleElement()
                .matches(test -> test.stages().isEmpty());
        assertThat(text(review)).containsPattern(Pattern.quote(name) + "(Expected that [^.]*\\. )+cannot pass");
    }

    @Test
    void aTestThatMissesItsGoalCannotBePassed() {
        assertThat(text(review(FixedDesigns.named("stretched-two-site"))))
                .contains("available again within 180 s. The prediction is 319 s. cannot pass", "623/udp", "161/udp",
                        "site link north-south")
                .doesNotContain("826 s");
    }

    @Test
    void theSlowestFailoverIsTestedAfterAMove() throws Exception {
        Review review = withGoals("idle-node", "goals: [{survive: [power], within: 150}]\n");
        AcceptanceTest test =
                AcceptanceTests.of(review).stream().filter(each -> each.title().equals("The slowest required failover")).findFirst()
                        .orElseThrow();

        assertThat(test.stages().getFirst().deeds()).map(Deed::text)
                .containsExactly("crm_resource --resource app --move --node n3", "crm_resource --wait",
                        "crm_resource --resource app --clear");
        assertThat(test.stages().getLast().goals()).map(Line::bound).containsExactly(150_000L);
        assertThat(text(review)).contains("Slowest automatic failover: if feed-b fails, app is down for about 148 s");
    }

    @Test
    void fortyRemoteNodesShareTheirRowsAndOneService() throws Exception {
        String watchdogs = """
                    - {level: fl-head1-3, node: head1, index: 3, devices: [watchdog]}
                    - {level: fl-head2-3, node: head2, index: 3, devices: [watchdog]}
                """;
        Review review = review(source("many-remotes").replaceFirst(" *- \\{level: fl-head3-1", watchdogs + "$0"));
        String report = text(review);
        Pattern downtime = Pattern.compile("down for about (?:\\d+ to )?(\\d+) s");
        List<Integer> times = downtime.matcher(report).results().map(each -> Integer.valueOf(each.group(1))).toList();

        assertThat(report).contains("Recovering licence also interrupts all 40 instances of worker-clone.",
                "head1 on esx-a and head2 on esx-b");
        assertThat(ReportText.html(review)).contains("2 services").doesNotContainPattern("\\d\\d services");
        assertThat(times.getFirst()).as("the slowest failover").isEqualTo(Collections.max(times));
        assertThat(section(report, "Tolerated failures")).doesNotContain("stops", "stopped", "blocked");
        assertThat(report).doesNotContainPattern("(on|of|fence-) ?rn17\\b|rn17's");
    }

    @Test
    void longTablesShareTheFirstPage() throws Exception {
        List<String> names = IntStream.range(0, 14).mapToObj(i -> "service" + (char) ('a' + i)).toList();
        Designs designs = Designs.cluster().hosts(7).links(2).fenceEach();
        for (String name : names) {
            designs = designs.resource(name).confine(name, "node" + (1 + names.indexOf(name) / 2));
        }
        String waivers =
                names.stream().limit(6).map("{rule: GOAL-01, object: %1$s, reason: The licence of %1$s is tied to its host}"::formatted)
                        .collect(Collectors.joining(", ", "settings: {waivers: [", "]}\n"));
        String monitored = DesignText.print(designs.design(), Comments.NONE).replaceAll(" *operations: \\[]\n", "");
        Review review = review(monitored + NETWORK + waivers);

        try (PDDocument pdf = Loader.loadPDF(ReportText.pdf(review))) {
            assertThat(firstPage(pdf)).contains("Not ready", "more rows follow", "Required decisions", "The licence of servicea");
            assertThat(new PDFTextStripper().getText(pdf)).contains("(continued)", "The licence of servicef");
            PDFTextStripper second = new PDFTextStripper();
            second.setStartPage(2);
            second.setEndPage(2);
            assertThat(second.getText(pdf)).as("the diagram comes before the other rows").contains("Diagram", "node1");
        }
    }

    @Test
    void theFirstPageOfTheReferenceDeploymentIsComplete() throws IOException {
        try (PDDocument pdf = referenceReport(64)) {
            assertThat(firstPage(pdf)).contains("Promised:", "Which service survives what", "Required decisions", "Accepted risks")
                    .doesNotContain("more row");
        }
    }

    /// Equal objects share their rows. A few more lines can always move a page break.
    @Test
    void fourTimesAsManyGuestsAddAtMostOnePage() throws IOException {
        try (PDDocument few = referenceReport(16); PDDocument many = referenceReport(64)) {
            assertThat(many.getNumberOfPages()).isLessThanOrEqualTo(few.getNumberOfPages() + 1);
        }
    }

    private static PDDocument referenceReport(int guests) throws IOException {
        Design design = Templates.named("scale-out-16-64-64").orElseThrow().create(Map.of("guests", guests));
        return Loader.loadPDF(REFERENCE_REPORTS.computeIfAbsent(guests, _ -> ReportText.pdf(review(design))));
    }

    @Test
    void theSubtitleDoesNotRepeatTheTitle() throws UnusableFileException {
        Design design = DesignText.parse("two", """
                quorate: 4
                cluster: {name: "2 cluster nodes, 0 services", nodes: [{node: node1..node2}]}
                """).design();
        assertThat(new FrontPage(review(design), 0, List.of()).head().toString()).containsOnlyOnce("2 cluster nodes, 0 services");
    }
}
