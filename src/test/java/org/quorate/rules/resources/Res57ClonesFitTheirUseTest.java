package org.quorate.rules.resources;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.Design;
import org.quorate.rules.ResourceRemedy;
import org.quorate.rules.RuleVerdict;

class Res57ClonesFitTheirUseTest {

    private final Res57ClonesFitTheirUse rule = new Res57ClonesFitTheirUse();

    @Test
    void aLockManagerOnOneNode() {
        Designs design = Designs.cluster().nodes(2).resource("r", "ocf:pacemaker:controld");
        RuleVerdict.of(rule, design).finds("r runs on one node, and controld is needed on each: it is in no clone.");
        RuleVerdict.of(rule, design.clone("c", "r")).findsNothing();
    }

    @Test
    void numbersThatDoNotFitTheAgent() {
        RuleVerdict.of(rule, promotable("galera")).finds("c promotes one instance, and Galera runs only where it is promoted.");
        RuleVerdict.of(rule, promotable("galera").meta("c", "promoted-max", "2")).findsNothing();
        RuleVerdict.of(rule, promotable("drbd").meta("c", "clone-max", "1"))
                .finds("c has clone-max=1: there is no replica that could take over.");
        RuleVerdict.of(rule, cloned("apache").meta("c", "globally-unique", "true"))
                .finds("c is globally-unique, and apache cannot tell its instances apart: each is found running on every node.");
    }

    @Test
    void whatOneNodeMayHave() {
        RuleVerdict.of(rule, cloned("IPaddr2")).finds("c brings up the address of r on each node.");
        RuleVerdict.of(rule, cloned("IPaddr2").meta("c", "globally-unique", "true")).findsNothing();
        Designs volume = cloned("LVM-activate").param("r", "vg_access_mode", "lvmlockd");
        RuleVerdict.of(rule, volume).finds("c activates a volume group on each node, and r takes it for one node alone.");
        RuleVerdict.of(rule, volume.param("r", "activation_mode", "shared")).findsNothing();
    }

    @Test
    void writersOnDrbd() {
        RuleVerdict.of(rule, mounted("ext4", "2", false)).finds("fs mounts a file system for one writer, and c has promoted-max=2.");
        RuleVerdict.of(rule, mounted("gfs2", "1", true)).finds("fs is to be mounted on several nodes, and c has promoted-max=1.");
        RuleVerdict.of(rule, mounted("ext4", "1", false)).findsNothing();
        RuleVerdict.of(rule, mounted("gfs2", "2", true)).findsNothing();
    }

    private static Design mounted(String type, String promoted, boolean isCloned) {
        Designs design = promotable("drbd").meta("c", "promoted-max", promoted).resource("fs", "ocf:heartbeat:Filesystem")
                .param("fs", "fstype", type);
        return ResourceRemedy.runBesidePromoted(isCloned ? "all" : "fs", "c")
                .apply((isCloned ? design.clone("all", "fs") : design).design());
    }

    private static Designs promotable(String agent) {
        return cloned(agent).meta("c", "promotable", "true");
    }

    private static Designs cloned(String agent) {
        return Designs.cluster().nodes(2).resource("r", "ocf:heartbeat:" + agent).clone("c", "r");
    }
}
