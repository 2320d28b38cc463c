package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Res38RunsWhereItsFilesAreTest {

    private final Res38RunsWhereItsFilesAre rule = new Res38RunsWhereItsFilesAre();

    private static Designs shop() {
        return Designs.cluster()
                .nodes(2)
                .resource("fs", "ocf:heartbeat:Filesystem")
                .param("fs", "directory", "/var/lib/mysql/")
                .resource("db", "ocf:heartbeat:mysql")
                .param("db", "datadir", "/var/lib/mysql");
    }

    @Test
    void aDatabaseWhoseFilesMayBeMountedElsewhere() {
        RuleVerdict.of(rule, shop())
                .finds(on("db").ofCase("mount").stating("/var/lib/mysql", "fs"))
                .everyFixRemoves();
    }

    @Test
    void whatIsTiedOrUsesOtherFilesIsFine() {
        RuleVerdict.of(rule, shop().group("g", "fs", "db")).findsNothing();
        RuleVerdict.of(rule, shop().colocation("db", "fs", "INFINITY")).findsNothing();
        RuleVerdict.of(rule, shop().param("db", "datadir", "/var/lib/mysql2")).findsNothing();
    }

    @Test
    void aMountOnEveryNodeMayHaveFailedOnOne() {
        RuleVerdict.of(rule, shop().clone("mounts", "fs"))
                .finds(on("db").ofCase("cloned-mount").stating("/var/lib/mysql", "fs"))
                .everyFixRemoves();
        RuleVerdict.of(rule, shop().clone("mounts", "fs").colocation("db", "mounts", "INFINITY")).findsNothing();
    }

    @Test
    void aChainThroughAnotherCloneTiesThem() {
        Designs design = shop().clone("mounts", "fs").resource("libvirtd", "systemd:libvirtd").clone("libvirtds", "libvirtd")
                .colocation("db", "libvirtds", "INFINITY");
        RuleVerdict.of(rule, design).finds(on("db").ofCase("cloned-mount").stating("/var/lib/mysql", "fs"));
        RuleVerdict.of(rule, design.colocation("libvirtds", "mounts", "INFINITY")).findsNothing();
    }

    @Test
    void bothOnTheOnlyNodeThatTheyMayRunOn() {
        RuleVerdict.of(rule, shop().location("fs", "node2", "-INFINITY").location("db", "node2", "-INFINITY")).findsNothing();
    }

    private static Designs volume(String device) {
        return Designs.cluster().nodes(2).resource("vg", "ocf:heartbeat:LVM-activate").param("vg", "vgname", "web-data")
                .resource("fs", "ocf:heartbeat:Filesystem").param("fs", "directory", "/srv").param("fs", "device", device);
    }

    @Test
    void aFileSystemNeedsItsVolume() {
        RuleVerdict.of(rule, volume("/dev/web-data/lv"))
                .finds(on("fs").ofCase("volume").stating("/dev/web-data/lv", "vg"))
                .everyFixRemoves();
        RuleVerdict.of(rule, volume("/dev/mapper/web--data-lv"))
                .finds(on("fs").ofCase("volume").stating("/dev/mapper/web--data-lv", "vg"));
        RuleVerdict.of(rule, volume("/dev/web/lv")).findsNothing();
        RuleVerdict.of(rule, volume("/dev/web-data/lv").group("g", "vg", "fs")).findsNothing();
    }

    @Test
    void aVolumeOfAlmostThatName() {
        RuleVerdict.of(rule, volume("/dev/mapper/web--data--old-lv")).findsNothing();
        RuleVerdict.of(rule, volume("/dev/web-data/my-lv").param("vg", "lvname", "lv")).findsNothing();
        RuleVerdict.of(rule, volume("/dev/mapper/web--data-my--lv").param("vg", "lvname", "my-lv"))
                .finds(on("fs").ofCase("volume").stating("/dev/mapper/web--data-my--lv", "vg"));
    }

    @Test
    void oneOfTwoMountsOfADirectoryIsEnough() {
        RuleVerdict.of(rule, shop().group("g", "fs", "db").resource("fs2", "ocf:heartbeat:Filesystem")
                .param("fs2", "directory", "/var/lib/mysql")).findsNothing();
    }
}
