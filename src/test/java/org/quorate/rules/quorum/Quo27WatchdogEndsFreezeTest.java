package org.quorate.rules.quorum;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Quo27WatchdogEndsFreezeTest {

    private final Quo27WatchdogEndsFreeze rule = new Quo27WatchdogEndsFreeze();

    @Test
    void freezeHasNoLastingEffect() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).sbd().property("no-quorum-policy", "freeze"))
                .finds(on().at("no-quorum-policy"));
    }

    @Test
    void withDisksOrWithStop() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).sbd("/dev/disk/by-id/a").property("no-quorum-policy", "freeze")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(3).sbd()).findsNothing();
    }
}
