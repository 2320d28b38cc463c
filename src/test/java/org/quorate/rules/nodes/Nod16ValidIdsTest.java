package org.quorate.rules.nodes;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.model.AgentName;
import org.quorate.model.Primitive;
import org.quorate.rules.RuleVerdict;

class Nod16ValidIdsTest {

    private final Nod16ValidIds rule = new Nod16ValidIds();

    private static Designs withResource(String name) {
        return Designs.cluster().nodes(2).with(Primitive.of(Designs.id("it"), name, AgentName.parse("ocf:heartbeat:Dummy")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1st-web", "rsc_ip_<SID>", "web server", "db:0", "-web"})
    void anInvalidNameIsAnError(String name) {
        RuleVerdict.of(rule, withResource(name)).finds(on("it").at("id").stating(name));
    }

    @Test
    void nodesMayStartWithADigitAndIdsMayHaveAnyLetter() {
        RuleVerdict.of(rule, withResource("_büro.web-1").node("10.0.0.1")).findsNothing();
    }
}
