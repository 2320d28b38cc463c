package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.rules.RuleVerdict;

class Res47StartsAfterWhatItUsesTest {

    private final Res47StartsAfterWhatItUses rule = new Res47StartsAfterWhatItUses();

    @Test
    void theUsualDirectoryOfADatabase() {
        RuleVerdict
                .of(rule,
                        database().param("fs", "directory", "/var/lib/mysql").resource("my", "ocf:heartbeat:mysql").group("g", "my", "fs"))
                .finds(on("my", "fs").ofCase("unordered").as(Severity.ERROR).stating("/var/lib/mysql"));
    }

    @Test
    void aGroupTheWrongWayRound() {
        RuleVerdict.of(rule, database().group("g", "db", "fs"))
                .finds(on("db", "fs").ofCase("unordered").as(Severity.ERROR).stating("/srv/data")).everyFixRemoves();
        RuleVerdict.of(rule, database().group("g", "fs", "db")).findsNothing();
    }

    @Test
    void aColocationOrdersNothing() {
        RuleVerdict.of(rule, database().colocation("db", "fs", "INFINITY"))
                .finds(on("db", "fs").ofCase("unordered").stating("/srv/data"));
    }

    @Test
    void ordersCountInAChain() {
        RuleVerdict.of(rule, database().resource("ip").group("g", "fs").order("g", "ip").order("ip", "db")).findsNothing();
        RuleVerdict.of(rule, database().clone("c", "fs").order("c", "db")).findsNothing();
    }

    @Test
    void aSimilarPathIsAnotherOne() {
        RuleVerdict.of(rule, database().param("db", "pgdata", "/srv2/data")).findsNothing();
    }

    @Test
    void aVolumeComesBeforeItsMount() {
        RuleVerdict
                .of(rule,
                        database().param("fs", "device", "/dev/mapper/my--vg-lv").resource("vg", "ocf:heartbeat:LVM-activate")
                                .param("vg", "vgname", "my-vg").group("g", "fs", "vg", "db"))
                .finds(on("fs", "vg").ofCase("unordered").as(Severity.ERROR).stating("/dev/mapper/my--vg-lv")).everyFixRemoves();
    }

    @Test
    void theOuterMountComesFirst() {
        RuleVerdict
                .of(rule,
                        database().resource("log", "ocf:heartbeat:Filesystem").param("log", "directory", "/srv/log").group("g", "log", "fs",
                                "db"))
                .finds(on("log", "fs").ofCase("unordered").as(Severity.ERROR).stating("/srv/log"));
    }

    private static Designs database() {
        return Designs.cluster().nodes(2).resource("fs", "ocf:heartbeat:Filesystem").param("fs", "directory", "/srv/")
                .resource("db", "ocf:heartbeat:pgsql").param("db", "pgdata", "/srv/data");
    }

    @Test
    void aGroupWithoutOrder() {
        RuleVerdict.of(rule, database().group("g", "fs", "db").meta("g", "ordered", "false"))
                .finds(on("db", "fs").ofCase("unordered").stating("/srv/data")).offersNothing();
    }

    private static Designs sap(String... members) {
        return Designs.cluster().nodes(2).resource("ascs", "ocf:heartbeat:SAPInstance").resource("vip", "ocf:heartbeat:aws-vpc-move-ip")
                .group("g", members);
    }

    @Test
    void sapNeedsTheAddressOfItsGroup() {
        RuleVerdict.of(rule, sap("ascs", "vip")).finds(on("ascs", "vip").ofCase("sap-address"));
        RuleVerdict.of(rule, sap("vip", "ascs")).findsNothing();
    }
}
