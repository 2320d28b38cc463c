package org.quorate.rules.fencing.sbd;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.Sbd;
import org.quorate.rules.MissingData;
import org.quorate.rules.RuleVerdict;

class Fen44WatchdogOutlastsQdeviceTest {

    private final Fen44WatchdogOutlastsQdevice rule = new Fen44WatchdogOutlastsQdevice();

    @Test
    void theDefaults() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).qdevice("ffsplit").sbd().property("stonith-watchdog-timeout", "10"))
                .finds(on("qdevice").ofCase("no-start").stating("5s", "30s")).about("qdevice")
                .everyFixRemoves();
    }

    @Test
    void itStartsAllTheSame() {
        RuleVerdict.of(rule, withDisk(Map.of("watchdog", 5))).as(Severity.INFO).offersNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).qdevice("ffsplit").sbd().sbdOption("SBD_WATCHDOG_TIMEOUT", "30"))
                .as(Severity.WARNING).everyFixRemoves();
    }

    @Test
    void longEnough() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).qdevice("ffsplit").sbd().sbdOption("SBD_WATCHDOG_TIMEOUT", "35")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).qdevice("ffsplit", "sync_timeout", "4000").sbd()).findsNothing();
    }

    @Test
    void noQuorumDevice() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).sbd()).findsNothing();
    }

    @Test
    void withDisksOnlyTheirHeaderTells() {
        RuleVerdict.of(rule, withDisk(Map.of()))
                .lacks(MissingData.SBD_HEADER);
        RuleVerdict.of(rule, withDisk(Map.of("watchdog", 35))).findsNothing();
    }

    private static Design withDisk(Map<String, Integer> header) {
        Design design = Designs.cluster().nodes(2).qdevice("ffsplit").design();
        return design.withTopology(design.topology().withCluster(design.topology().cluster()
                .withSbd(Optional.of(new Sbd(List.of("/dev/sdb"), Map.of("SBD_WATCHDOG_TIMEOUT", "35"), header)))));
    }
}
