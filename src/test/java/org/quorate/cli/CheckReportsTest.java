package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// What `check` says beside the findings.
class CheckReportsTest {

    private static final String TWO_NODES = """
            quorate: 1
            topology:
              hosts: [{name: h1}, {name: h2}]
            cluster:
              nodes: [{node: n1, machine: h1, nodeId: 1}, {node: n2, machine: h2, nodeId: 2}]
            """;

    @TempDir
    private Path folder;

    private JsonNode json(String design) throws IOException {
        Path file = Files.writeString(folder.resolve("design.yaml"), design);
        return new ObjectMapper().readTree(Answer.to("check", file.toString(), "--format", "json").out());
    }

    private static String message(String design, String rule) throws IOException {
        return Answer.typing(design, "check", "-", "--format", "json").field(rule, "message");
    }

    @Test
    void jsonHasWhatIsAcceptedAndWhy() throws IOException {
        JsonNode report = json(TWO_NODES + """
                settings:
                  waivers: [{rule: NOD-10, reason: The name comes in spring.}]
                """);

        assertThat(report.get("findings")).extracting(each -> each.get("rule").asString()).isNotEmpty().doesNotContain("NOD-10");
        assertThat(report.get("accepted")).singleElement().satisfies(accepted -> {
            assertThat(accepted.get("rule").asString()).isEqualTo("NOD-10");
            assertThat(accepted.get("message").asString()).isEqualTo(message(TWO_NODES, "NOD-10"));
            assertThat(accepted.get("reason").asString()).isEqualTo("The name comes in spring.");
        });
    }

    @Test
    void jsonHasTheRulesThatCouldNotJudge() throws IOException {
        assertThat(json(TWO_NODES).get("unjudged")).extracting(each -> each.get("rule").asString()).contains("DOM-01");
        assertThat(json(TWO_NODES).get("unjudged")).allMatch(each -> each.get("reason").asString().endsWith("."));
    }

    @Test
    void jsonSaysWhichHarmFollows() throws IOException {
        assertThat(json(TWO_NODES).get("findings")).filteredOn(each -> each.get("rule").asString().equals("FEN-02"))
                .singleElement().satisfies(finding -> assertThat(finding.get("harm").asString()).isEqualTo("recovery-hangs"));
    }

    @Test
    void whatOneRemedySettlesStandsBelowIt() throws IOException {
        Answer json = Answer.to("check", "samples/review-me", "--format", "json");

        assertThat(Answer.to("check", "samples/review-me").out())
                .contains("  Fix: %s.\nsamples/review-me/cib.xml:14: error FEN-03: "
                        .formatted(json.field("FEN-09", "fix")));
    }

    @Test
    void findingsOfOneCorrectionHaveItsNumberInJson() throws IOException {
        JsonNode findings = new ObjectMapper().readTree(Answer.to("check", "samples/review-me", "--format", "json").out()).get("findings");
        Map<Integer, List<String>> rules = new TreeMap<>();
        findings.forEach(
                each -> rules.computeIfAbsent(each.get("correction").asInt(), _ -> new ArrayList<>()).add(each.get("rule").asString()));

        assertThat(findings).hasSize(13);
        assertThat(rules).hasSize(10).containsValue(List.of("FEN-21", "FEN-23"));
    }

    @Test
    void anAcceptedFindingSaysByWhomAndUntilWhen() throws IOException {
        String design = TWO_NODES + """
                settings:
                  waivers: [{rule: NOD-10, reason: The name comes in spring, by: A. Miller, until: 9999-03-01}]
                """;
        JsonNode accepted = json(design).get("accepted").get(0);

        assertThat(accepted.get("by").asString()).isEqualTo("A. Miller");
        assertThat(accepted.get("until").asString()).isEqualTo("9999-03-01");
        assertThat(Answer.to("check", folder.resolve("design.yaml").toString()).lines("Accepted"))
                .containsExactly("NOD-10: " + message(TWO_NODES, "NOD-10") + " (The name comes in spring; by A. Miller; until 9999-03-01)");
    }

    @Test
    void aFindingThatComesBackSaysWhyInJson() throws IOException {
        JsonNode findings = json(TWO_NODES + """
                settings:
                  waivers: [{rule: NOD-10, reason: The name comes in spring., until: 2020-03-01}]
                """).get("findings");

        assertThat(findings).filteredOn(each -> each.get("rule").asString().equals("NOD-10")).singleElement()
                .satisfies(finding -> assertThat(finding.get("because")).extracting(JsonNode::asString)
                        .anySatisfy(fact -> assertThat(fact).contains("2020-03-01", "The name comes in spring.")));
    }

    @Test
    void aProfileCountsForCheckFixAndTheListOfRules() throws IOException {
        String design = Files.writeString(folder.resolve("design.yaml"), TWO_NODES).toString();
        String profile = Files.writeString(folder.resolve("team.yaml"), """
                severities: {NOD-10: off}
                rules: [{rule: SHOP-1, says: A node has a rack in its name., for: nodes, require: {name: "*-r*"}}]
                """).toString();

        assertThat(Answer.to("check", design, "--profile", profile, "--format", "json").objects("SHOP-1")).containsExactly("n1", "n2");
        assertThat(Answer.to("fix", design, "--dry-run").err()).contains("NOD-10");
        assertThat(Answer.to("fix", design, "--dry-run", "--profile", profile).err()).doesNotContain("NOD-10");
        assertThat(Answer.to("rules", "--profile", profile).out()).contains("SHOP-1  warning  A node has a rack in its name.");
        assertThat(Answer.to("explain", "SHOP-1", "--profile", profile).out()).startsWith("# SHOP-1 A node has a rack in its name.");
    }
}
