package org.quorate.rules.fencing.sbd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.compose.Assumption;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;
import org.quorate.rules.RuleVerdict;

class Fen38DiskCountTest {

    private final Fen38DiskCount rule = new Fen38DiskCount();

    @Test
    void two() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).sbd("/dev/a", "/dev/b").fence("s", "fence_sbd"))
                .finds("SBD has 2 disks: when one is lost, no node can be fenced by way of them.");
    }

    @Test
    void disksThatNoDeviceUses() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).fenceEach().sbd("/dev/a", "/dev/b"))
                .finds("SBD has 2 disks, which no fence device uses.");
        RuleVerdict.of(rule, Designs.cluster().nodes(3).fenceEach().sbd("/dev/a"))
                .finds("SBD has 1 disk, which no fence device uses.").as(Severity.INFO);
    }

    @Test
    void four() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).sbd("/dev/a", "/dev/b", "/dev/c", "/dev/d"))
                .finds("SBD has 4 disks, and takes 3 at most.").as(Severity.ERROR);
    }

    @Test
    void noneForADeviceThatWritesToThem() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).sbd().fence("s", "fence_sbd"))
                .finds("A fence_sbd device is configured and SBD has no disk.").as(Severity.ERROR);
    }

    @Test
    void oneOrThreeOrWatchdogOnly() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).sbd("/dev/a").fence("s", "fence_sbd")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(3).sbd("/dev/a", "/dev/b", "/dev/c").fence("s", "fence_sbd")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(3).sbd()).findsNothing();
    }

    /// A CIB with a device of external/sbd does not say where the disks are; one option of sbd told beside it changes nothing of that.
    @Test
    void whatIsToldOfTheWatchdogSaysNothingOfDisks() throws IOException, UnusableFileException {
        String cib = Files.readString(Path.of("src/test/resources/cases/sbd-external.xml"));
        Design design = Importer.read(List.of(new NamedText("cib.xml", cib)), true).design();
        RuleVerdict.of(rule, Assumption.SBD_WATCHDOG_TIMEOUT.of("5").apply(design)).lacks("Which disks sbd has is not known (SBD_DEVICE).");
        RuleVerdict.of(rule, Assumption.SBD_DEVICE.of("").apply(design)).finds("A fence_sbd device is configured and SBD has no disk.");
        RuleVerdict.of(rule, Assumption.SBD_DEVICE.of("/dev/sdb").apply(design)).findsNothing();
    }
}
