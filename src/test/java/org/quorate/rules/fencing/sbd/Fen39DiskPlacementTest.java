package org.quorate.rules.fencing.sbd;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.SharedStorage;
import org.quorate.rules.RuleVerdict;

class Fen39DiskPlacementTest {

    private final Fen39DiskPlacement rule = new Fen39DiskPlacement();

    @Test
    void aMirror() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).sbd("/dev/drbd0")).finds(on().ofCase("mirror").stating("/dev/drbd0"));
    }

    @Test
    void aLogicalVolume() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).sbd("/dev/vg0/sbd")).finds(on().ofCase("logical-volume").stating("/dev/vg0/sbd"));
    }

    @Test
    void aFile() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).sbd("/srv/sbd.img"))
                .finds(on().ofCase("no-block-device").stating("/srv/sbd.img"));
    }

    @Test
    void notShared() {
        RuleVerdict.of(rule, Designs.cluster().hosts(2)
                .sbd("/dev/disk/by-id/a").with(new SharedStorage(Designs.id("array"), "array", Optional.empty(), Optional.empty(),
                List.of(new SharedStorage.Lun("sbd", Optional.of("/dev/disk/by-id/a"), Optional.empty(), List.of(Designs.id("host1")),
                        List.of(), Optional.empty())),
                        List.of(), List.of())))
                .finds(on("node2").stating("/dev/disk/by-id/a")).about("node2");
    }

    @Test
    void aSharedLun() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).sbd("/dev/disk/by-id/scsi-1", "/dev/mapper/mpatha", "/dev/sdb1")).findsNothing();
    }
}
