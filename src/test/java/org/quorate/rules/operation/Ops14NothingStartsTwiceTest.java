package org.quorate.rules.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.Design;
import org.quorate.rules.RuleVerdict;

class Ops14NothingStartsTwiceTest {

    private final Ops14NothingStartsTwice rule = new Ops14NothingStartsTwice();

    @Test
    void withoutProbes() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).property("enable-startup-probes", "false"))
                .finds(on().ofCase("no-probes").at("enable-startup-probes"))
                .everyFixRemoves();
    }

    @Test
    void storageThatDoesNotWaitForFencing() {
        Designs design = Designs.cluster().nodes(2).resourceDefault("requires", "quorum").resource("r");
        RuleVerdict.of(rule, design).findsNothing();
        RuleVerdict.of(rule, design.resource("fs", "ocf:heartbeat:Filesystem"))
                .finds(on("fs").ofCase("requires").at("requires").stating("requires=quorum"));
    }

    @Test
    void theFixRemovesADefaultInsteadOfOverridingIt() {
        Designs sound = Designs.cluster().nodes(2).resource("fs", "ocf:heartbeat:Filesystem").resource("vm", "ocf:heartbeat:VirtualDomain");
        Design expected = sound.design();
        Design faulty = sound.resourceDefault("requires", "quorum").design();

        Design fixed = RuleVerdict.of(rule, faulty).first().fixes().getFirst().edit().apply(faulty);

        assertThat(fixed.topology()).isEqualTo(expected.topology());
    }

    @Test
    void theFixChangesTheValueOfTheResourceItself() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resourceDefault("requires", "quorum").resource("fs", "ocf:heartbeat:Filesystem")
                .meta("fs", "requires", "nothing")).everyFixRemoves();
    }
}
