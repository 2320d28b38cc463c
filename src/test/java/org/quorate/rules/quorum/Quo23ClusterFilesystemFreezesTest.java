package org.quorate.rules.quorum;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Quo23ClusterFilesystemFreezesTest {

    private final Quo23ClusterFilesystemFreezes rule = new Quo23ClusterFilesystemFreezes();

    @Test
    void lockManagerWithStop() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).resource("dlm", "ocf:pacemaker:controld"))
                .finds(on("dlm").ofCase("shared-locks").at("no-quorum-policy").stating("stop")).everyFixRemoves();
    }

    @Test
    void fileSystemWithStop() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).resource("fs", "ocf:heartbeat:Filesystem").param("fs", "fstype", "gfs2"))
                .finds(on("fs").ofCase("file-system").at("no-quorum-policy").stating("stop"));
    }

    @Test
    void freezeOrALocalFileSystem() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).resource("dlm", "ocf:pacemaker:controld").property("no-quorum-policy",
                "freeze")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(3).resource("fs", "ocf:heartbeat:Filesystem").param("fs", "fstype", "xfs")).findsNothing();
    }
}
