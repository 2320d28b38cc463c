package org.quorate.rules.operation;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.Components;
import org.quorate.model.LocationConstraint;
import org.quorate.rules.RuleVerdict;

class Ops08DrbdIsInSyncTest {

    private final Ops08DrbdIsInSync rule = new Ops08DrbdIsInSync();

    @Test
    void theHandlerHasLeftAConstraint() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("r0").location("r0", "node1", "-INFINITY")
                .change(LocationConstraint.class, "loc-r0-node1", each -> Components.with(each, "name", "drbd-fence-by-handler-r0-ms_r0")))
                .finds(on("loc-r0-node1").stating("drbd-fence-by-handler-r0-ms_r0", "r0"))
                .offersNothing();
    }

    @Test
    void otherConstraints() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("r0").location("r0", "node1", "-INFINITY")).findsNothing();
    }
}
