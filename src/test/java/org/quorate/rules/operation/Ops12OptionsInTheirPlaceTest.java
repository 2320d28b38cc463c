package org.quorate.rules.operation;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Ops12OptionsInTheirPlaceTest {

    private final Ops12OptionsInTheirPlace rule = new Ops12OptionsInTheirPlace();

    @Test
    void optionsOfTheClone() {
        RuleVerdict.of(rule, redis().meta("r", "interleave", "true"))
                .finds(on("r").at("interleave").stating("c"));
        RuleVerdict.of(rule, redis().meta("r", "interleave", "true").meta("c", "interleave", "true")).findsNothing();
        RuleVerdict.of(rule, redis().meta("r", "master-max", "1").meta("r", "clone-max", "2").meta("r", "notify", "true")).findsNothing();
    }

    @Test
    void parametersAndMetaAttributes() {
        RuleVerdict.of(rule, redis().meta("r", "port", "1"))
                .finds(on("r").at("port"));
        RuleVerdict.of(rule, redis().param("r", "is-managed", "false"))
                .finds(on("r").ofCase("parameter").at("is-managed"));
        RuleVerdict.of(rule, redis().param("r", "is-managed", "false").property("dc-version", "1.1.23")).findsNothing();
        RuleVerdict.of(rule, redis().meta("r", "owner", "us")).findsNothing();
    }

    @Test
    void operations() {
        RuleVerdict.of(rule, redis().meta("r", "on-fail", "fence"))
                .finds(on("r").at("on-fail"));
        RuleVerdict.of(rule, redis().operation("r", "monitor", "5s", "failure-timeout", "60"))
                .finds(on("r").at("failure-timeout"));
    }

    @Test
    void ofTheCluster() {
        RuleVerdict.of(rule, redis().resourceDefault("no-quorum-policy", "freeze"))
                .finds(on().at("no-quorum-policy"));
        RuleVerdict.of(rule, redis().totem("two_node", "1"))
                .finds(on().at("two_node"));
    }

    private static Designs redis() {
        return Designs.cluster().nodes(2).resource("r", "ocf:heartbeat:redis").clone("c", "r");
    }
}
