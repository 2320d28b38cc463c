package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Res16ProbeLoadTest {

    private final Res16ProbeLoad rule = new Res16ProbeLoad();

    private static Designs reference(boolean confined) {
        Designs designs = Designs.cluster().nodes(16);
        for (int i = 1; i <= 64; i++) {
            designs.guest("vm" + i, "g" + i).resource("app" + i);
            designs = confined ? designs.confine("app" + i, "g" + i) : designs.location("app" + i, "g" + i, "100");
        }
        return designs;
    }

    @Test
    void preferencesAreNotEnough() {
        RuleVerdict.of(rule, reference(false))
                .finds(on(IntStream.rangeClosed(1, 64).mapToObj(i -> "app" + i).toArray(String[]::new)).stating("7104", "64"));
    }

    @Test
    void confinedServices() {
        RuleVerdict.of(rule, reference(true)).findsNothing();
    }
}
