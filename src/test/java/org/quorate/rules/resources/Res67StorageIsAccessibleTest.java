package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.SharedStorage;
import org.quorate.rules.RuleVerdict;

class Res67StorageIsAccessibleTest {

    private final Res67StorageIsAccessible rule = new Res67StorageIsAccessible();

    private static Designs mounting(String device, String type) {
        return Designs.cluster().hosts(3).resource("fs", "ocf:heartbeat:Filesystem").param("fs", "device", device).param("fs", "fstype",
                type);
    }

    private static Designs visibleTo(String... hosts) {
        return mounting("/dev/a-part1", "xfs").with(new SharedStorage(Designs.id("san"), "san", Optional.empty(), Optional.empty(),
                List.of(new SharedStorage.Lun("lun", Optional.of("/dev/a"), Optional.empty(), Stream.of(hosts).map(Designs::id).toList(),
                        List.of(), Optional.empty())),
                List.of(), List.of()));
    }

    private static Designs besideAGuest(String device, String type) {
        return mounting(device, type).guest("vm", "guest");
    }

    @Test
    void oneHostDoesNotSeeTheVolume() {
        RuleVerdict.of(rule, visibleTo("host1", "host2")).finds(on("fs", "san").ofCase("volume").stating("node3", "lun")).everyFixRemoves();
        RuleVerdict.of(rule, visibleTo("host1", "host2").location("fs", "node3", "-INFINITY")).findsNothing();
        RuleVerdict.of(rule, visibleTo()).findsNothing();
    }

    @Test
    void aColocationKeepsItOffTheHost() {
        RuleVerdict
                .of(rule,
                        visibleTo("host1", "host2").resource("ip").location("ip", "node3", "-INFINITY").colocation("fs", "ip", "INFINITY"))
                .findsNothing();
    }

    @Test
    void aPreferenceForAHostAllowsGuestNodes() {
        RuleVerdict.of(rule, besideAGuest("/dev/a", "xfs").location("fs", "node1", "100")).finds(on("fs").ofCase("guest").stating("guest"))
                .everyFixRemoves();
    }

    @Test
    void aFileSystemIsMeantForTheGuestNode() {
        RuleVerdict.of(rule, besideAGuest("/dev/a", "xfs").confine("fs", "guest")).findsNothing();
        RuleVerdict.of(rule, besideAGuest("/dev/a", "xfs").location("fs", "guest", "100")).findsNothing();
    }

    @Test
    void guestNodesReachAnNfsServer() {
        RuleVerdict.of(rule, besideAGuest("filer:/data", "nfs").location("fs", "node1", "100")).findsNothing();
    }
}
