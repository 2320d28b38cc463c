package org.quorate.rules.remote.connections;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.Facts;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.AgentKind;
import org.quorate.model.Design;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;
import org.quorate.rules.Problem;

class Rem36ConnectionHasNoTemplateTest {

    private static final String DESIGN = """
            quorate: 9
            cluster:
              nodes: [{node: n1..n2}]
              resources:
                - template: connection
                  agent: ocf:pacemaker:remote
                  parameters: {reconnect_interval: 300s}
                  operations: [{name: monitor, interval: 30s}]
                - {primitive: edge, from: connection, parameters: {server: 10.0.0.21}}
                - {template: service, agent: "ocf:pacemaker:Dummy"}
                - {primitive: app, from: service}
            """;

    private static List<Problem> problems(Design design) {
        return new Rem36ConnectionHasNoTemplate().check(Facts.of(design.topology())).toList();
    }

    @Test
    void theFixKeepsTheSettingsOfTheConnection() throws UnusableFileException {
        Design design = DesignText.parse("design", DESIGN).design();
        assertThat(problems(design)).hasSize(1);

        Design fixed = problems(design).getFirst().fixes().getFirst().edit().apply(design);

        Primitive edge = fixed.topology().named(Primitive.class, "edge").orElseThrow();
        assertThat(problems(fixed)).isEmpty();
        assertThat(AgentKind.REMOTE.includes(edge.agent())).isTrue();
        assertThat(edge.parameter("reconnect_interval")).contains("300s");
        assertThat(edge.parameter("server")).contains("10.0.0.21");
        assertThat(edge.operations()).extracting(Operation::interval).containsExactly("30s");
    }

    @Test
    void aConstraintOnTheTemplateNeedsAManualFix() throws UnusableFileException {
        String constrained = DESIGN + "  constraints: [{location: near, resource: connection, node: n1, score: 100}]\n";

        assertThat(problems(DesignText.parse("design", constrained).design())).extracting(Problem::fixes).containsExactly(List.of());
    }
}
