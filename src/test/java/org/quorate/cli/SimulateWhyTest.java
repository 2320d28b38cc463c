package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class SimulateWhyTest {

    private static final String CLUSTER = """
            node node1
            node node2
            node node3
            primitive db ocf:pacemaker:Dummy
            primitive web ocf:pacemaker:Dummy
            location first db 200: node1
            location never2 db -inf: node2
            location never3 db -inf: node3
            order db-web Mandatory: db web
            property stonith-enabled=false
            """;

    private static Answer simulate(String... options) {
        return Answer.typing(CLUSTER, Stream.concat(Stream.of("simulate", "-"), Stream.of(options)).toArray(String[]::new));
    }

    @Test
    void jsonHasTheTermsOfEachScore() throws IOException {
        JsonNode why = new ObjectMapper().readTree(simulate("--why", "db", "--format", "json").out()).get("why");

        assertThat(why.get("nodes")).map(JsonNode::asString).containsExactly("node1");
        assertThat(why.get("reason").asString()).isEqualTo("only-node");
        assertThat(why.get("scores").findValuesAsString("total")).containsExactly("200", "-1000000", "-1000000");
        assertThat(why.get("scores").findValuesAsString("constraint")).containsExactly("first", "never2", "never3");
        assertThat(why.get("rootCause").isNull()).isTrue();
    }

    @Test
    void jsonHasTheRootCauseAfterAFailure() throws IOException {
        JsonNode json = new ObjectMapper().readTree(simulate("--why", "web", "--fail", "node1", "--format", "json").out());

        assertThat(json.at("/why/reason").asString()).isEqualTo("stopped");
        assertThat(json.at("/why/rootCause/resource").asString()).isEqualTo("db");
        assertThat(json.at("/why/rootCause/dependents")).map(JsonNode::asString).containsExactly("web");
        assertThat(json.at("/placement/web").isNull()).isTrue();
    }

    @Test
    @Tag("wording")
    void textStartsWithTheAnswer() {
        assertThat(simulate("--why", "db").out()).startsWith("db runs on node1, its only eligible node")
                .containsPattern("node1 \\* +200 +0 +200 +first\n");
    }

    @Test
    void aWrongNameGetsASuggestion() {
        Answer answer = simulate("--why", "wep");

        assertThat(answer.code()).isEqualTo(2);
        assertThat(answer.err()).contains("Did you mean web?");
        assertThat(answer.out()).isEmpty();
    }

    @Test
    void otherEnginesAndRollingUpgradesAreRefused() {
        assertThat(simulate("--why", "db", "--rolling").code()).isEqualTo(2);
        assertThat(simulate("--why", "db", "--engine", "crm_simulate").code()).isEqualTo(2);
    }

    private static String why(String cluster, String... options) {
        String[] arguments = Stream.concat(Stream.of("simulate", "-", "--why"), Stream.of(options)).toArray(String[]::new);
        return Answer.typing("node n1\nnode n2\nproperty stonith-enabled=false\n" + cluster, arguments).out().replaceAll("\\s+", " ");
    }

    /// crm_simulate 2.1.5 stops the member too, and moves the group without the constraint.
    @ParameterizedTest
    @ValueSource(strings = {"gb", "b2", "b3"})
    @Tag("wording")
    void theColocationThatHoldsAGroupIsNamed(String subject) {
        String groups = """
                primitive a ocf:pacemaker:Dummy
                primitive b1 ocf:pacemaker:Dummy
                primitive b2 ocf:pacemaker:Dummy
                primitive b3 ocf:pacemaker:Dummy
                group gb b1 b2 b3
                location home a inf: n1
                colocation apart -5000: gb a
                """;
        String failing = subject.equals("b2") ? "b2" : "b3";

        assertThat(why(groups, subject, "--do", "start-fails:" + failing + "@n2"))
                .contains("the colocation with a (apart, score -5000) excludes n1");
    }

    @Test
    @Tag("wording")
    void theDefaultCloneMaxExplainsSurplusInstances() {
        String clone = """
                primitive r1 ocf:pacemaker:remote params server=192.0.2.11
                primitive app ocf:pacemaker:Dummy
                clone apps app %s
                location not-remote apps %s: r1
                """;

        assertThat(why(clone.formatted("", "-inf"), "apps")).contains("number of nodes (3)", "1 surplus instance", "clone-max=2");
        assertThat(why(clone.formatted("meta clone-max=2", "-inf"), "apps")).doesNotContain("surplus");
        assertThat(why(clone.formatted("", "0"), "apps", "--fail", "r1")).startsWith("apps runs on").doesNotContain("surplus");
    }
}
