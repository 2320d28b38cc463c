package org.quorate.rules.fencing.sbd;

import static org.quorate.rules.ExpectedProblem.on;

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
import org.quorate.rules.MissingData;
import org.quorate.rules.RuleVerdict;

class Fen38DiskCountTest {

    private final Fen38DiskCount rule = new Fen38DiskCount();

    @Test
    void two() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).sbd("/dev/a", "/dev/b").fence("s", "fence_sbd"))
                .finds(on().ofCase("two-disks").at("SBD_DEVICE").stating("2"));
    }

    @Test
    void disksThatNoDeviceUses() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).fenceEach().sbd("/dev/a", "/dev/b"))
                .finds(on().ofCase("unused").at("SBD_DEVICE").stating("2"));
        RuleVerdict.of(rule, Designs.cluster().nodes(3).fenceEach().sbd("/dev/a"))
                .finds(on().ofCase("unused").at("SBD_DEVICE").as(Severity.INFO).stating("1"));
    }

    @Test
    void four() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).sbd("/dev/a", "/dev/b", "/dev/c", "/dev/d"))
                .finds(on().ofCase("too-many").at("SBD_DEVICE").as(Severity.ERROR).stating("4", "3"));
    }

    @Test
    void noneForADeviceThatWritesToThem() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).sbd().fence("s", "fence_sbd"))
                .finds(on().ofCase("no-disk").at("SBD_DEVICE").as(Severity.ERROR).stating("fence_sbd"));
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
        RuleVerdict.of(rule, Assumption.SBD_WATCHDOG_TIMEOUT.of("5").apply(design)).lacks(MissingData.SBD_DEVICE);
        RuleVerdict.of(rule, Assumption.SBD_DEVICE.of("").apply(design))
                .finds(on().ofCase("no-disk").at("SBD_DEVICE").as(Severity.ERROR).stating("A", "fence_sbd"));
        RuleVerdict.of(rule, Assumption.SBD_DEVICE.of("/dev/sdb").apply(design)).findsNothing();
    }
}
