package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.Design;
import org.quorate.simulate.work.CountedWork;

class LargeChangeTest {

    @Test
    void theWorkForOneChangedValueGrowsOnlyWithTheNumberOfResources() {
        allocationFor(10); // loads the classes

        assertThat(allocationFor(400)).isLessThan(5 * allocationFor(100));
    }

    private static long allocationFor(int resources) {
        Design before = design(resources, "100");
        Design after = design(resources, "200");
        return CountedWork.of(() -> ChangeScriptTest.ownPart(before, after)).allocatedBytes();
    }

    private static Design design(int resources, String stickiness) {
        Designs designs = Designs.cluster().nodes(3).resourceDefault("resource-stickiness", stickiness);
        for (int number = 1; number <= resources; number++) {
            designs.resource("service" + number);
        }
        return designs.design();
    }
}
