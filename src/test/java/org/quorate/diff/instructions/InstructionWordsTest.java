package org.quorate.diff.instructions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.advice.Advise;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.rules.DesignCheck;

class InstructionWordsTest {

    private static final String NODES = """
            quorate: 9
            cluster:
              name: oak
              nodes: [{node: oak1, addresses: [198.51.100.1]}, {node: oak2, addresses: [198.51.100.2]}]
            """;

    private static List<String> changes(String before, String after) throws UnusableFileException {
        return Instructions.brief(checked(before), checked(after)).changes();
    }

    private static DesignCheck checked(String text) throws UnusableFileException {
        return DesignCheck.of(Advise.CHECKER, DesignText.parse("design.yaml", text).design());
    }

    @Test
    void aChangeOfCorosyncHasItsValue() throws UnusableFileException {
        String design = NODES + "  quorumDevices: [{name: qd, net: {host: qnetd, algorithm: ffsplit}}]\n";

        assertThat(changes(design, design.replace("ffsplit", "lms"))).contains("Set quorum device net algorithm=lms in corosync.conf.");
    }

    @Test
    void aRangeOfSwitchesDoesNotFollowABareTo() throws UnusableFileException {
        String design = NODES + "topology:\n  networks: [{name: lan, purpose: service}]\n  switches:\n"
                + "    - {name: s1, networks: [lan]}\n    - {name: s2, networks: [lan]}\n    - {name: s3, networks: [lan]}\n";

        assertThat(changes(design, design + "    - {name: s4, networks: [lan], uplinks: [s1, s2, s3]}\n"))
                .contains("Link s4 to each of s1 to s3.");
    }

    @Test
    void aLinkToANewSiteIsNew() throws UnusableFileException {
        String design = NODES + "topology:\n  racks: [{name: r1, site: a}]\n  sites:\n    - {name: a}\n";

        assertThat(changes(design, design + "    - {name: b}\n  siteLinks: [{name: ab, from: a, to: b}]\n"))
                .contains("Add the site link ab between a and b.");
    }

    @Test
    void theDelayOfANewDeviceIsNamed() throws UnusableFileException {
        String device =
                "  resources: [{primitive: f1, agent: 'stonith:fence_ipmilan', parameters: {pcmk_host_list: oak1, pcmk_delay_base: 5s}}]\n";

        assertThat(changes(NODES, NODES + device)).contains("Delay fencing with pcmk_delay_base=5s on f1.");
    }
}
