package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Res69MountSurvivesItsUserTest {

    private static RuleVerdict check(String agent, String folder) {
        return RuleVerdict.of(new Res69MountSurvivesItsUser(), Designs.cluster().nodes(2).resource("state", "ocf:heartbeat:Filesystem")
                .param("state", "directory", folder).resource("nfsd", agent).group("nfs", "state", "nfsd"));
    }

    @Test
    void theAgentUnmountsItsStateFolder() {
        check("ocf:heartbeat:nfsserver", "/var/lib/nfs/").finds(on("state", "nfsd").at("directory"));
    }

    @Test
    void anotherFolderOrTheSystemdUnitIsSafe() {
        check("ocf:heartbeat:nfsserver", "/srv/nfs-state").findsNothing();
        check("systemd:nfs-server", "/var/lib/nfs").findsNothing();
    }
}
