package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Res55ServedTogetherTest {

    private final Res55ServedTogether rule = new Res55ServedTogether();

    @Test
    void anAddressAndAServerThatNothingTies() {
        RuleVerdict.of(rule, served("systemd:nginx")).finds(on("ip", "s").ofCase("primitive"));
        RuleVerdict.of(rule, served("lsb:ours")).finds(on("ip", "s").ofCase("primitive"));
        RuleVerdict.of(rule, served("systemd:nginx").group("g", "ip", "s")).findsNothing();
        RuleVerdict.of(rule, served("systemd:nginx").colocation("s", "ip", "INFINITY")).findsNothing();
        RuleVerdict.of(rule, served("systemd:node_exporter")).findsNothing();
    }

    @Test
    void besideAClone() {
        RuleVerdict.of(rule, served("systemd:haproxy").clone("c", "s")).finds(on("ip", "c").ofCase("clone"));
        RuleVerdict.of(rule, served("ocf:heartbeat:pgsqlms").clone("c", "s").meta("c", "promotable", "true"))
                .finds(on("ip", "c").ofCase("promotable"));
        RuleVerdict.of(rule, served("systemd:haproxy").clone("c", "s").colocation("ip", "c", "INFINITY")).findsNothing();
        RuleVerdict.of(rule, served("systemd:libvirtd").clone("c", "s")).findsNothing();
    }

    @Test
    void aServerWithAnAddressOfItsOwnNeedsNoOther() {
        RuleVerdict.of(rule, served("systemd:nginx").resource("own", "ocf:heartbeat:IPaddr2").param("own", "ip", "10.0.0.6")
                .group("g", "own", "s")).findsNothing();
    }

    @Test
    void aFileSystemThatNothingUses() {
        Designs design = served("systemd:nginx").group("g", "ip", "s").resource("fs", "ocf:heartbeat:Filesystem");
        RuleVerdict.of(rule, design.param("fs", "fstype", "xfs")).finds(on("fs", "g").ofCase("primitive"));
        RuleVerdict.of(rule, design.param("fs", "fstype", "nfs")).findsNothing();
    }

    @Test
    void aColocationThatStickinessOutweighs() {
        Designs design = served("systemd:nginx").colocation("s", "ip", "50");
        RuleVerdict.of(rule, design).findsNothing();
        RuleVerdict.of(rule, design.resourceDefault("resource-stickiness", "100"))
                .finds(on("col-s-ip", "s").ofCase("low-score").at("score").stating("ip", "50", "100"));
    }

    private static Designs served(String agent) {
        return Designs.cluster().nodes(2).resource("ip", "ocf:heartbeat:IPaddr2").param("ip", "ip", "10.0.0.5").resource("s", agent);
    }
}
