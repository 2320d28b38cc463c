package org.quorate.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.app.action.Command;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;

/// Checks the facts that the picture and what-if share.
@ExtendWith(WindowExtension.class)
class OwnAgentsInWindowTest {

    private static final String DESIGN = """
            quorate: 2
            settings: {profile: team.yaml}
            topology:
              hosts: [{name: node1..node3}]
            cluster:
              nodes: [{node: node1..node3}]
              resources:
                - {primitive: power, agent: "stonith:fence_shop", parameters: {mode: TEXT}}
            """.replace("TEXT", "a".repeat(60) + "b");

    private static void describe(TestWindow window, String statements) throws IOException {
        Files.writeString(window.home().resolve("team.yaml"), "quorate: 3\nagents:\n  fence_shop: " + statements + "\n");
    }

    private static FenceAgent kind(TestWindow window) {
        return window.session().facts().fencing().devices().getFirst().agent();
    }

    @Test
    void theFactsFollowTheProfile(TestWindow window) throws IOException, TimeoutException, UnusableFileException {
        describe(window, "cuts power chassis");
        window.open(DesignText.parse("shop.yaml", DESIGN).design());
        assertThat(kind(window)).isEqualTo(FenceAgent.CHASSIS);
        assertThat(window.design().topology().ownAgents()).isEmpty();

        describe(window, "cuts storage");
        window.run(Command.CHECK);
        assertThat(kind(window)).isEqualTo(FenceAgent.FABRIC);

        describe(window, "cuts storage; is reservation if mode=(.*a){25}");
        window.run(Command.CHECK);
        assertThat(kind(window)).isEqualTo(FenceAgent.OTHER);
    }
}
