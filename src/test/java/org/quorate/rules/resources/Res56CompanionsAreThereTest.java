package org.quorate.rules.resources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Res56CompanionsAreThereTest {

    private final Res56CompanionsAreThere rule = new Res56CompanionsAreThere();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Filesystem fstype=gfs2                  | controld
            Filesystem device=/dev/vg/lv            | LVM-activate vgname=vg
            LVM-activate vg_access_mode=lvmlockd    | lvmlockd, controld
            SAPHana SID=HA1, SAPHanaTopology SID=HA2 | SAPHanaTopology SID=HA1
            nfsserver                               | Filesystem directory=/var/lib/nfs
            portblock action=block                  | portblock action=unblock
            iSCSILogicalUnit target_iqn=a, iSCSITarget iqn=b | iSCSITarget iqn=a
            IPaddr2 ip=10.0.0.5, azure-events-az    | azure-lb
            """)
    void aHalfAndTheOther(String half, String other) {
        assertThat(rule.check(design(half).facts())).hasSize(1);
        RuleVerdict.of(rule, design(half + ", " + other)).findsNothing();
    }

    @Test
    void aPathOfADiskIsNoVolume() {
        RuleVerdict.of(rule, design("Filesystem device=/dev/mapper/mpatha, Filesystem device=/dev/disk/by-id/a")).findsNothing();
    }

    @Test
    void theAddressOfThePrimary() {
        RuleVerdict.of(rule, design("pgsql master_ip=10.0.0.6, IPaddr2 ip=10.0.0.5").clone("c", "r0").meta("c", "promotable", "true"))
                .finds(on("r0").stating("10.0.0.6"));
    }

    private static Designs design(String resources) {
        Designs design = Designs.cluster().nodes(2);
        int number = 0;
        for (String resource : resources.split(", ")) {
            String[] words = resource.split("[ =]");
            String name = "r" + number++;
            design.resource(name, "ocf:heartbeat:" + words[0]);
            if (words.length > 1) {
                design.param(name, words[1], words[2]);
            }
        }
        return design;
    }
}
