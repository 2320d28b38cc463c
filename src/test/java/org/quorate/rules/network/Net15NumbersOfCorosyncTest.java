package org.quorate.rules.network;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Net15NumbersOfCorosyncTest {

    private final Net15NumbersOfCorosync rule = new Net15NumbersOfCorosync();

    @ParameterizedTest
    @ValueSource(strings = {"10 000", "10000 # ms", "10_000"})
    void whereOneNumberCanBeMeant(String token) {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).totem("token", token))
                .finds(on().at("token").stating(token)).everyFixRemoves();
    }

    @ParameterizedTest
    @ValueSource(strings = {"10s", "1e4", "10.000", "-1", "5000000000", "0x10"})
    void whereNobodyKnows(String token) {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).totem("token", token))
                .finds(on().at("token").stating(token));
    }

    @Test
    void switchesAreNumbers() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).quorum("wait_for_all", "on"))
                .finds(on().at("wait_for_all").stating("on")).everyFixRemoves();
    }

    @Test
    void numbersAndTexts() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).quorum("wait_for_all", "1").totem("token", "+5000").totem("secauth", "on"))
                .findsNothing();
    }

    @Test
    void words() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).totem("link_mode", "Active"))
                .finds(on().at("link_mode").stating("Active"));
        RuleVerdict.of(rule, Designs.cluster().nodes(2).totem("crypto_cipher", "aes-256"))
                .finds(on().at("crypto_cipher").stating("aes-256"));
        RuleVerdict.of(rule, Designs.cluster().nodes(2).totem("rrp_mode", "both"))
                .finds(on().at("rrp_mode").stating("both"));
        RuleVerdict.of(rule, Designs.cluster().nodes(2).totem("rrp_mode", "both").totem("link_mode", "rr")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).totem("crypto_cipher", "camellia")).findsNothing();
    }
}
