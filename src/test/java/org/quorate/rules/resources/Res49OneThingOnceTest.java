package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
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

    private static Designs two(String agent) {
        return Designs.cluster().nodes(2).resource("a", agent).resource("b", agent);
    }
}
