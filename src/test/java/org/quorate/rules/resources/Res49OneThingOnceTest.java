package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.paths.CabledDesigns;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.rules.RuleVerdict;

class Res49OneThingOnceTest {

    private final Res49OneThingOnce rule = new Res49OneThingOnce();

    @Test
    void aUnit() {
        RuleVerdict.of(rule, two("systemd:httpd"))
                .finds(on("b", "a").stating("httpd"));
        RuleVerdict.of(rule, two("systemd:httpd").confine("a", "node1").confine("b", "node2")).findsNothing();
    }

    @Test
    void anFsid() {
        Designs design = two("ocf:heartbeat:exportfs").param("a", "fsid", "1").param("b", "fsid", "1").param("a", "directory", "/a");
        RuleVerdict.of(rule, design.param("b", "directory", "/b"))
                .finds(on("b", "a").stating("fsid", "1"));
        RuleVerdict.of(rule, design.param("b", "directory", "/a")).findsNothing();
    }

    @Test
    void aDevice() {
        Designs design = two("ocf:heartbeat:Filesystem").param("a", "device", "/dev/sdb").param("b", "device", "/dev/sdb")
                .param("a", "fstype", "xfs").param("b", "fstype", "xfs");
        RuleVerdict.of(rule, design)
                .finds(on("b", "a").stating("/dev/sdb"));
        RuleVerdict.of(rule, design.group("g", "a", "b")).findsNothing();
    }

    @Test
    void aMountPointOrADataDirectoryAlsoOnOneNode() {
        RuleVerdict.of(rule, two("ocf:heartbeat:Filesystem").param("a", "device", "/dev/sdb").param("b", "device", "/dev/sdb")
                .param("a", "fstype", "xfs").param("b", "fstype", "xfs").param("a", "directory", "/srv").param("b", "directory", "/srv")
                .group("g", "a", "b")).finds(on("b", "a").stating("/dev/sdb"));
        RuleVerdict.of(rule, two("ocf:heartbeat:pgsql").param("a", "pgdata", "/srv").param("b", "pgdata", "/srv"))
                .finds(on("b", "a").stating("/srv"));
    }

    @Test
    void twoFileSystemsWithOneDirectory() {
        RuleVerdict.of(rule, twoMounts()).finds(on("b", "a").ofCase("mount-point").stating("/srv/data"));
        RuleVerdict.of(rule, twoMounts().clone("all", "a")).finds(on("b", "a").ofCase("mount-point"));
        RuleVerdict.of(rule, twoMounts().colocation("a", "b", "-50")).finds(on("b", "a").ofCase("mount-point"));
        RuleVerdict.of(rule, twoMounts().param("b", "directory", "/srv/other")).findsNothing();
    }

    @Test
    void oneDirectoryOnDifferentNodes() {
        RuleVerdict.of(rule, twoMounts().confine("a", "node1").confine("b", "node2")).findsNothing();
        RuleVerdict.of(rule, twoMounts().colocation("a", "b", "-INFINITY")).findsNothing();
        RuleVerdict.of(rule, twoMounts().clone("all", "a").colocation("all", "b", "-INFINITY")).findsNothing();
        RuleVerdict.of(rule, twoMounts().confine("a", "node1").resource("c").confine("c", "node2").colocation("b", "c", "INFINITY"))
                .findsNothing();
        RuleVerdict.of(rule, twoMounts().guest("vm1", "guest1").guest("vm2", "guest2").location("a", "guest1", "INFINITY")
                .location("b", "guest2", "INFINITY")).findsNothing();
    }

    @Test
    void aConflictThatSparesTheFirstOwner() {
        Designs three = twoMounts().resource("c", "ocf:heartbeat:Filesystem").param("c", "directory", "/srv/data");
        RuleVerdict.of(rule, three.confine("a", "node1").confine("b", "node2").confine("c", "node2"))
                .finds(on("c", "b").ofCase("mount-point"));
    }

    private static Designs twoMounts() {
        return two("ocf:heartbeat:Filesystem").param("a", "device", "192.0.2.9:/photos").param("a", "directory", "/srv/data")
                .param("b", "device", "/dev/sdb").param("b", "directory", "/srv/data/");
    }

    @Test
    void aSharedVolumeMountedOnTwoNodesIsAnError() {
        RuleVerdict.of(rule, CabledDesigns.design("mounted-twice")).finds(on("resource.data2", "resource.data").as(Severity.ERROR));
        RuleVerdict.of(rule, CabledDesigns.design("mounted-twice", "data, directory: /srv/copy", "data-part1, directory: /srv/copy"))
                .finds(on("resource.data2", "resource.data").as(Severity.ERROR));
    }

    @Test
    void aSecondWriterThatIsNotMountedIsAWarning() {
        Design stopped = CabledDesigns.design("mounted-twice", "primitive: data2,", "primitive: data2, meta: {target-role: Stopped},");
        RuleVerdict.of(rule, stopped).finds(on("resource.data2", "resource.data"));
        Design target = CabledDesigns.design("mounted-twice",
                "Filesystem', parameters: {device: /dev/mapper/data, directory: /srv/copy, fstype: xfs",
                "iSCSILogicalUnit', parameters: {path: /dev/mapper/data");
        RuleVerdict.of(rule, target).finds(on("resource.data2", "resource.data"));
        RuleVerdict.of(rule, CabledDesigns.design("vm-disk-twice")).finds(on("guest2", "guest1"));
    }

    @Test
    void coordinatedWritersAndSeparatePartitionsAreSound() {
        RuleVerdict.of(rule, CabledDesigns.design("mounted-twice", "xfs", "gfs2")).findsNothing();
        RuleVerdict.of(rule, CabledDesigns.design("mounted-twice", "[data, app]", "[data, data2, app]")).findsNothing();
        RuleVerdict.of(rule, CabledDesigns.design("mounted-twice", ", directory: /srv/copy", "-part1, directory: /srv/copy",
                ", directory: /srv/data", "-part2, directory: /srv/data")).findsNothing();
    }

    private static Designs two(String agent) {
        return Designs.cluster().nodes(2).resource("a", agent).resource("b", agent);
    }
}
