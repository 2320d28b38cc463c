package org.quorate.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.designfile.DesignText;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

/// Only what is shown gets a tick, and no later page contradicts page 1.
@Tag("wording")
class ConditionsOnPageOneTest {

    private static final String CONDITION = "qnetd is in neither east nor west";

    private static String source(String name) throws Exception {
        return Files.readString(Path.of("src/test/resources/conditions", name + ".yaml"));
    }

    /// Returns the text, with `##` before headings and each sign as `[ok]`.
    private static String report(String yaml) throws Exception {
        Design design = DesignText.parse("design.yaml", yaml).design();
        String html = ReportText
                .html(Review.of(design, "", Optional.empty(), new Checker(RuleCatalogue.standard(), Map.of(), () -> LocalDate.of(2030, 1,
                        1))));
        return html.replaceAll("<svg[^>]*class=\"sign (\\w+)\".*?</svg>", "[$1]").replaceAll("(?s)<style>.*?</style>|<svg.*?</svg>", "")
                .replace("<h2>", "##").replaceAll("<(td|th|small)\\b[^>]*>", " ").replaceAll("<[^>]*>", "").replaceAll("\\s+", " ");
    }

    private static String section(String report, String title) {
        return Stream.of(report.split("##", -1)).filter(each -> each.startsWith(title)).findFirst().orElseThrow();
    }

    @Test
    void anOpenConditionFollowsThePromisesAndMustBeDecided() throws Exception {
        String report = report(source("two-rooms"));

        assertThat(section(report, "[unknown]Not ready")).containsSubsequence("Promised: shop recovers from host failures.",
                "Only under conditions: shop recovers from site failures.", "Met if " + CONDITION, "Not promised:");
        assertThat(section(report, "Which service")).containsPattern("\\[unknown]\\d+ s Met if…");
        assertThat(section(report, "Required decisions")).contains(CONDITION, "Specify the location of qnetd", "add data accept");
        assertThat(section(report, "Tolerated failures")).contains("Promised only under conditions.");
        assertThat(report).doesNotContain("Ready for", "Design accepted");
    }

    @Test
    void anAcceptedAssumptionIsARiskWithoutATick() throws Exception {
        String report = report(source("two-rooms")
                + "settings: {waivers: [{rule: GOAL-01, object: qnetd, failure: 'assumed:place', reason: It is in the cloud}]}\n");

        assertThat(section(report, "[only]Ready for acceptance tests")).contains("Promised: shop recovers from host failures.")
                .doesNotContain("Only under conditions");
        assertThat(section(report, "Accepted risks")).containsSubsequence(CONDITION, "It is in the cloud");
    }

    @Test
    void anAcceptedFindingPromisesNothing() throws Exception {
        String report = report(source("overcommitted"));

        assertThat(section(report, "[only]Ready for")).contains("promises no recovery", "because of an accepted risk, after host failures");
        assertThat(section(report, "Which service")).doesNotContainPattern("\\[ok]\\d");
        assertThat(section(report, "Tolerated failures")).contains("Not promised, because a risk is accepted.");
    }

    @Test
    void anOpenWarningIsNamedWithTheDecisions() throws Exception {
        assertThat(section(report(source("file-server")), "Required decisions")).contains("Fix or accept each warning");
    }

    @Test
    void aDesignWithErrorsHasNoTickAndItsFencingDelayDecidesASplit() throws Exception {
        String report = report(source("file-server") + "settings: {severities: {DOM-02: error}}\n");

        assertThat(report).contains("Nothing is promised", "Because of the fencing delay, nfs2 is fenced").doesNotContain("unpredictable",
                "A network split separates");
        assertThat(section(report, "Which service")).containsPattern("\\[withheld]\\d+ s").doesNotContain("[ok]");
    }
}
