package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Res59ServersWaitForFilesTest {

    private final Res59ServersWaitForFiles rule = new Res59ServersWaitForFiles();

    @Test
    void theOrderOfAGroup() {
        RuleVerdict.of(rule, both().group("g", "s", "fs")).finds(on("s", "fs").ofCase("reversed"));
        RuleVerdict.of(rule, both().group("g", "fs", "s")).findsNothing();
    }

    @Test
    void aColocationIsNoOrder() {
        RuleVerdict.of(rule, both().colocation("s", "fs", "INFINITY")).finds(on("s", "fs").ofCase("unordered"));
        RuleVerdict.of(rule, both().colocation("s", "fs", "INFINITY").order("fs", "s")).findsNothing();
        RuleVerdict.of(rule, both()).findsNothing();
    }

    private static Designs both() {
        return Designs.cluster().nodes(2).resource("s", "systemd:httpd").resource("fs", "ocf:heartbeat:Filesystem")
                .param("fs", "fstype", "xfs");
    }
}
