package org.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.analysis.Facts;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.AgentName;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

class UnknownConditionTest {

    private static final String SECRET = "{secret: mode}";

    private static Design design(String statements, String mode) throws UnusableFileException {
        Design design = DesignText.parse("shop.yaml", """
                quorate: 2
                topology:
                  hosts: [{name: node1..node3}]
                cluster:
                  nodes: [{node: node1..node3}]
                  resources:
                    - {primitive: one, agent: "ocf:shop:mine", parameters: {mode: MODE}}
                    - {primitive: two, agent: "ocf:shop:mine", parameters: {mode: MODE}}
                """.replace("MODE", mode)).design();
        return design.withTopology(design.topology().withOwnAgents(Map.of("mine", statements)));
    }

    private static AgentBehaviour agent(String statements, String mode) throws UnusableFileException {
        Facts facts = Facts.of(design(statements, mode).topology());
        return facts.agent(facts.topology().named(Primitive.class, "one").orElseThrow());
    }

    @ParameterizedTest
    @ValueSource(strings = {"if mode=a", "unless mode=a", "if mode", "unless mode"})
    void aSecretNeitherMeetsNorFailsACondition(String condition) throws UnusableFileException {
        for (String mode : List.of(SECRET, "\"lrm://\"")) {
            AgentBehaviour agent = agent("is server " + condition, mode);
            assertThat(agent.is(AgentTrait.SERVER)).isFalse();
            assertThat(agent.mayBe(AgentTrait.SERVER)).isTrue();
        }
    }

    @Test
    void aConditionThatFailsDecidesDespiteASecret() throws UnusableFileException {
        assertThat(agent("is server if mode=a if other=b", SECRET).mayBe(AgentTrait.SERVER)).isFalse();
    }

    @Test
    void noLaterStatementCountsInThePlaceOfAnUnknownOne() throws UnusableFileException {
        String text = "score promoted 1 if mode=a; score promoted 2; score replica 3; sets up 1 if mode=a; sets up 2; sets on 3";
        assertThat(agent(text, "b").value(Verb.SCORE, "promoted")).contains("2");
        assertThat(agent(text, SECRET).value(Verb.SCORE, "promoted")).isEmpty();
        assertThat(agent(text, SECRET).value(Verb.SCORE, "replica")).contains("3");
        assertThat(agent(text, SECRET).attributes()).isEqualTo(Map.of("on", "3"));
    }

    @Test
    void aPlaceholderInACibIsASecret() {
        AgentDescription hana = AgentDescriptions.bundled().describe(AgentName.ocf("heartbeat", "SAPHana"));
        assertThat(hana.of("db", _ -> Optional.of("hidden")).value(Verb.REJOINS)).isPresent();
        assertThat(hana.of("db", _ -> Optional.of("hidden"), "hidden"::equals).value(Verb.REJOINS)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"a, 0", "b, 1", SECRET + ", 0"})
    void anUnknownConditionGivesNoFinding(String mode, int findings) throws UnusableFileException {
        assertThat(new Checker(RuleCatalogue.standard()).check(design("owns address 10.0.0.1 unless mode=a", mode)).findings())
                .filteredOn(finding -> finding.rule().equals("RES-25")).hasSize(findings);
    }
}
