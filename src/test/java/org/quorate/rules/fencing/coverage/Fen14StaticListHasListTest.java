package org.quorate.rules.fencing.coverage;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Fen14StaticListHasListTest {

    private final Fen14StaticListHasList rule = new Fen14StaticListHasList();

    @Test
    void noList() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fence("vc", "fence_vmware_rest").param("vc", "pcmk_host_check", "static-list"))
                .finds(on("vc").at("pcmk_host_check").stating("pcmk_host_check=static-list")).everyFixRemoves();
    }

    @Test
    void aList() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fence("vc", "fence_vmware_rest", "node1")
                .param("vc", "pcmk_host_check", "static-list")).findsNothing();
    }

    @Test
    void noFixLetsABmcAnswerForEveryNode() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).fence("f", "fence_ipmilan").param("f", "pcmk_host_check", "static-list"))
                .about("f").offersNothing();
    }

    @Test
    void thePluginsOwnListDoesNotCount() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).fence("f", "external/ipmi").param("f", "hostname", "node1")
                .param("f", "pcmk_host_check", "static-list")).about("f").everyFixRemoves();
    }
}
