package org.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.model.AgentName;

class AgentDescriptionsTest {

    private static AgentBehaviour own(String statements, Map<String, String> parameters) {
        return AgentDescriptions.bundled().with(Map.of("mine", statements)).describe(AgentName.ocf("shop", "mine")).of("r",
                name -> Optional.ofNullable(parameters.get(name)));
    }

    private static AgentBehaviour bundled(String agent) {
        return AgentDescriptions.bundled().describe(AgentName.parse(agent)).byDefault();
    }

    @Test
    void aValueWithoutItsParameterIsLeftOut() {
        assertThat(own("owns device {disk}", Map.of("disk", "/dev/a")).owned(Asset.DEVICE)).containsExactly("/dev/a");
        assertThat(own("owns device {disk}", Map.of()).owned(Asset.DEVICE)).isEmpty();
        assertThat(own("owns device {disk}", Map.of()).claims(Asset.DEVICE)).isTrue();
        assertThat(own("uses path {dir=/srv/}", Map.of()).used(Asset.PATH)).containsExactly("/srv");
    }

    @Test
    void allConditionsMustHold() {
        String text = "is server if mode=a|b unless off";
        assertThat(own(text, Map.of("mode", "b")).is(AgentTrait.SERVER)).isTrue();
        assertThat(own(text, Map.of("mode", "ab")).is(AgentTrait.SERVER)).isFalse();
        assertThat(own(text, Map.of("mode", "b", "off", "yes")).is(AgentTrait.SERVER)).isFalse();
    }

    @Test
    void attributesAreComputed() {
        assertThat(own("sets {id}-up {weight=1} * {hosts|count}", Map.of("weight", "10", "hosts", "a  b c")).attributes())
                .isEqualTo(Map.of("r-up", "30"));
    }

    @Test
    void likeTakesOverABuiltInAgentAndEarlierStatementsWin() {
        AgentBehaviour agent = own("score promoted 7; like pgsqlms", Map.of());
        assertThat(agent.is(AgentTrait.NEEDS_NOTIFY)).isTrue();
        assertThat(agent.value(Verb.SCORE, "promoted")).contains("7");
        assertThat(agent.value(Verb.SCORE, "replica")).contains("1000");
    }

    @Test
    void aUnitSharesOnlyWhatIsSaidOfItsProgram() {
        assertThat(bundled("systemd:redis@6379.service").is(AgentTrait.DATABASE)).isTrue();
        assertThat(bundled("systemd:redis").is(AgentTrait.ANONYMOUS)).isFalse();
        assertThat(bundled("ocf:heartbeat:redis").is(AgentTrait.ANONYMOUS)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"has address {ip}", "owns adress {ip}", "owns address", "owns address {ip", "is adress", "cuts water",
            "is server if", "is server if a=(", "is server if a b", "sets a {b|first}", "like NoSuchAgent", "plug ( words", "cloud nine"})
    void aMalformedDescriptionIsRefused(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> own(text, Map.of()));
    }
}
