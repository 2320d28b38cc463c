package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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

        assertThat(why.get("nodes")).map(JsonNode::asText).containsExactly("node1");
        assertThat(why.get("reason").asText()).isEqualTo("only-node");
        assertThat(why.get("scores").findValuesAsText("total")).containsExactly("200", "-1000000", "-1000000");
        assertThat(why.get("scores").findValuesAsText("constraint")).containsExactly("first", "never2", "never3");
        assertThat(why.get("rootCause").isNull()).isTrue();
    }

    @Test
    void jsonHasTheRootCauseAfterAFailure() throws IOException {
        JsonNode json = new ObjectMapper().readTree(simulate("--why", "web", "--fail", "node1", "--format", "json").out());

        assertThat(json.at("/why/reason").asText()).isEqualTo("stopped");
        assertThat(json.at("/why/rootCause/resource").asText()).isEqualTo("db");
        assertThat(json.at("/why/rootCause/dependents")).map(JsonNode::asText).containsExactly("web");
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
}
