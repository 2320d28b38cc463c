package org.quorate.rules.fencing.sbd;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.rules.RuleVerdict;

class Fen60NodesReturnInTimeTest {

    private final Fen60NodesReturnInTime rule = new Fen60NodesReturnInTime();

    @Test
    void aVirtualMachineBootsSoonerThanItIsFenced() {
        RuleVerdict.of(rule, slow().resource("probe", "ocf:heartbeat:azure-lb")).as(Severity.WARNING);
        RuleVerdict.of(rule, slow()).as(Severity.INFO);
        RuleVerdict.of(rule, slow().sbdOption("SBD_DELAY_START", "yes")).findsNothing();
        RuleVerdict.of(rule, slow().sbdOption("SBD_DELAY_START", "90")).findsNothing();
        RuleVerdict
                .of(rule,
                        slow().sbdOption("SBD_DELAY_START", "90")
                                .cluster(cluster -> cluster.withImportedCib(true)))
                .as(Severity.INFO);
        RuleVerdict.of(rule, slow().sbdOption("SBD_DELAY_START", "130")).findsNothing();
    }

    @Test
    void aSlotThatSomebodyHasToClear() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).sbd("/dev/a").sbdOption("SBD_STARTMODE", "clean"))
                .finds(on().ofCase("start-mode").at("SBD_STARTMODE").as(Severity.INFO));
    }

    private static Designs slow() {
        return Designs.cluster().nodes(3).sbd("/dev/a")
                .cluster(cluster -> cluster.withSbd(cluster.sbd().map(sbd -> sbd.withHeader(Map.of("msgwait", 120)))));
    }
}
