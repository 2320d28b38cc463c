package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Res27LockManagerFirstTest {

    private final Res27LockManagerFirst rule = new Res27LockManagerFirst();

    private static Designs locking() {
        return Designs.cluster().nodes(2).resource("dlm", "ocf:pacemaker:controld").resource("lvmlockd", "ocf:heartbeat:lvmlockd");
    }

    private static Designs clones() {
        return locking().clone("dlm-clone", "dlm").clone("lvmlockd-clone", "lvmlockd");
    }

    @Test
    void twoClonesWithoutConstraints() {
        RuleVerdict.of(rule, clones()).finds(on("lvmlockd", "dlm").ofCase("no-order-no-colocation"));
    }

    @Test
    void halfOfTheConstraints() {
        RuleVerdict.of(rule, clones().order("dlm-clone", "lvmlockd-clone"))
                .finds(on("lvmlockd", "dlm").ofCase("no-colocation"));
        RuleVerdict.of(rule, clones().colocation("lvmlockd-clone", "dlm-clone", "INFINITY"))
                .finds(on("lvmlockd", "dlm").ofCase("no-order"));
    }

    @Test
    void allConstraints() {
        RuleVerdict.of(rule, clones().order("dlm-clone", "lvmlockd-clone").colocation("lvmlockd-clone", "dlm-clone", "INFINITY"))
                .findsNothing();
    }

    @Test
    void aGroupHasBoth() {
        RuleVerdict.of(rule, locking().group("locking", "dlm", "lvmlockd").clone("locking-clone", "locking")).findsNothing();
        RuleVerdict.of(rule, locking().group("locking", "lvmlockd", "dlm").clone("locking-clone", "locking"))
                .finds(on("lvmlockd", "dlm").ofCase("no-order"));
    }

    @Test
    void aFileSystemAtTheEndOfTheChain() {
        Designs chain = clones().order("dlm-clone", "lvmlockd-clone").colocation("lvmlockd-clone", "dlm-clone", "INFINITY")
                .resource("fs", "ocf:heartbeat:Filesystem").param("fs", "fstype", "gfs2").clone("fs-clone", "fs");
        RuleVerdict.of(rule, chain).finds(on("fs", "dlm").ofCase("no-order-no-colocation"));
        RuleVerdict.of(rule, chain.order("lvmlockd-clone", "fs-clone").colocation("fs-clone", "lvmlockd-clone", "INFINITY")).findsNothing();
    }
}
