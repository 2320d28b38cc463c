package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.RequiredResources;
import org.quorate.finding.Finding;
import org.quorate.model.Design;
import org.quorate.rules.catalogue.RuleCatalogue;

/// Checks the general rules on a lock manager that only a profile describes.
class DescribedServiceTest {

    private static Designs locking() {
        return Designs.cluster().nodes(2).resource("locks", "ocf:shop:locks").resource("lvmlockd", "ocf:heartbeat:lvmlockd");
    }

    private static Design described(Designs designs) {
        Design design = designs.design();
        return design.withTopology(design.topology().withOwnAgents(Map.of("locks", "provides service dlm")));
    }

    private static List<String> rules(Designs designs) {
        return new Checker(RuleCatalogue.standard()).check(described(designs)).findings().stream().map(Finding::rule).toList();
    }

    @Test
    void itCountsAsTheLockManager() {
        assertThat(RequiredResources.lacking(Facts.of(locking().design().topology()))).hasSize(1);
        assertThat(RequiredResources.lacking(Facts.of(described(locking()).topology()))).isEmpty();
    }

    @Test
    void anyPositiveScoreColocatesItsUser() {
        assertThat(rules(locking().order("locks", "lvmlockd"))).contains("RES-27");
        assertThat(rules(locking().order("locks", "lvmlockd").colocation("lvmlockd", "locks", "100"))).doesNotContain("RES-27");
    }

    @Test
    void aGroupWithoutOrderingDoesNotOrderItsUser() {
        assertThat(rules(locking().group("both", "locks", "lvmlockd"))).doesNotContain("RES-27");
        assertThat(rules(locking().group("both", "locks", "lvmlockd").meta("both", "ordered", "false"))).contains("RES-27");
    }
}
