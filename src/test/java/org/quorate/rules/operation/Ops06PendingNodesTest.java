package org.quorate.rules.operation;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.Components;
import org.quorate.rules.RuleVerdict;

class Ops06PendingNodesTest {

    private final Ops06PendingNodes rule = new Ops06PendingNodes();

    private static Designs of(String featureSet) {
        return Designs.cluster().nodes(2).cluster(each -> Components.with(each, "cibAttributes", Map.of("crm_feature_set", featureSet)));
    }

    @Test
    void forEverByDefault() {
        RuleVerdict.of(rule, of("3.19.0")).finds(on().at("node-pending-timeout")).everyFixRemoves();
    }

    @Test
    void aLimit() {
        RuleVerdict.of(rule, of("3.20.0").property("node-pending-timeout", "2h")).findsNothing();
    }

    @Test
    void olderReleasesDoNotKnowIt() {
        RuleVerdict.of(rule, of("3.16.1")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(2)).findsNothing();
    }
}
