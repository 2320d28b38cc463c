package org.quorate.compose.services;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.AgentName;
import org.quorate.model.Design;
import org.quorate.model.Nv;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;

class AgentChangeTest {

    private final Design design = Designs.cluster().nodes(2).fence("f", "fence_ipmilan", "node1").param("f", "lanplus", "1")
            .param("f", "username", "admin").param("f", "pcmk_delay_base", "5s").resource("ip", "ocf:heartbeat:IPaddr2")
            .param("ip", "ip", "10.0.0.9").param("ip", "cidr_netmask", "24").resource("own", "ocf:acme:widget").param("own", "speed", "7")
            .design();

    @Test
    void aFenceDeviceKeepsOnlyTheParametersOfPacemaker() {
        assertThat(parametersAfter("f", "stonith:fence_kdump")).containsExactlyInAnyOrder("pcmk_host_list", "pcmk_delay_base");
    }

    @Test
    void parametersOfBothAgentsStay() {
        assertThat(parametersAfter("f", "stonith:fence_redfish")).contains("username").doesNotContain("lanplus");
    }

    @Test
    void aResourceLosesTheParametersOfItsAgent() {
        assertThat(parametersAfter("ip", "ocf:heartbeat:nginx")).isEmpty();
        assertThat(parametersAfter("ip", "systemd:nginx")).isEmpty();
    }

    @Test
    void nothingIsRemovedIfEitherAgentIsUnknown() {
        assertThat(parametersAfter("ip", "ocf:acme:widget")).containsExactly("ip", "cidr_netmask");
        assertThat(parametersAfter("own", "ocf:heartbeat:nginx")).containsExactly("speed");
    }

    @Test
    void theRemovedParametersAreNamed() {
        Design after = Edit.put("Change", changed("ip", "ocf:heartbeat:nginx")).apply(design);

        assertThat(AgentChange.removed(design.topology(), after.topology()))
                .contains("Removed ip and cidr_netmask from ip, because nginx does not have these parameters.");
        assertThat(AgentChange.removed(design.topology(), design.topology())).isEmpty();
    }

    private Primitive changed(String name, String agent) {
        return AgentChange.of(design.topology().named(Primitive.class, name).orElseThrow(), AgentName.parse(agent));
    }

    private List<String> parametersAfter(String name, String agent) {
        return changed(name, agent).instanceAttributes().stream().flatMap(set -> set.pairs().stream()).map(Nv::name).toList();
    }
}
