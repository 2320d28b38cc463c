package org.quorate.simulate.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.analysis.Facts;
import org.quorate.simulate.maintenance.RollingUpdate;
import org.quorate.simulate.whatif.WhatIf;

class EquivalentRemotesTest {

    @ParameterizedTest
    @EnumSource(RandomRacks.Difference.class)
    void anOmittedUpgradeStepEqualsThatOfItsExample(RandomRacks.Difference difference) {
        for (RandomRacks.Workload workload : List.of(RandomRacks.Workload.CLONE, RandomRacks.Workload.PAIRS)) {
            Facts facts = RandomRacks.of(workload, difference, List.of(RandomRacks.Difference.values()).indexOf(difference));
            WhatIf whatIf = WhatIf.of(facts);
            Map<String, List<String>> others = EquivalentRemotes.of(whatIf);
            Set<String> omitted = others.values().stream().flatMap(List::stream).collect(Collectors.toSet());
            Map<String, Object> shortened = summaries(RollingUpdate.without(omitted, facts, whatIf));
            others.forEach((example, nodes) -> nodes.forEach(node -> shortened.put(node, shortened.getOrDefault(example, ""))));

            assertThat(shortened).as("%s", workload).isEqualTo(summaries(RollingUpdate.of(facts, whatIf)));
        }
    }

    @Test
    void pairsAreEquivalentButNodesWithRoamingServicesAreNot() {
        assertThat(equivalents(RandomRacks.Workload.PAIRS)).isNotEmpty();
        assertThat(equivalents(RandomRacks.Workload.FLOATING)).isEmpty();
    }

    private static Map<String, List<String>> equivalents(RandomRacks.Workload workload) {
        return EquivalentRemotes.of(WhatIf.of(RandomRacks.of(workload, RandomRacks.Difference.NONE, 0)));
    }

    private static Map<String, Object> summaries(RollingUpdate update) {
        Map<String, Object> byNode = new HashMap<>();
        update.steps().forEach(step -> byNode.put(step.node().name(),
                List.of(step.moved().size(), step.stopped().size(), step.movedBack().size(), step.out().settled(), step.meanwhile())));
        return byNode;
    }
}
