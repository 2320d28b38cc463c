package org.quorate.app.panel.inspector.parameter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.agents.AgentCatalogue;

class AgentEditorTest {

    @ParameterizedTest
    @CsvSource({"nginx, ocf:heartbeat:nginx", "ipaddr2, ocf:heartbeat:IPaddr2", "fence_ipmilan, stonith:fence_ipmilan",
            "systemd:httpd, systemd:httpd"})
    void aNameAloneIsEnoughWhereTheAgentIsKnown(String typed, String meant) {
        assertThat(AgentEditor.read(typed, AgentCatalogue.bundled())).hasToString(meant);
    }

    @Test
    void anUnknownOneSaysWhereToFindIt() {
        assertThatIllegalArgumentException().isThrownBy(() -> AgentEditor.read("webserver", AgentCatalogue.bundled()))
                .withMessage("Unknown agent webserver. Click the search button to find an agent.");
    }
}
