package org.quorate.compose.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.compose.drop.Room.facts;
import static org.quorate.compose.drop.Room.get;

import org.junit.jupiter.api.Test;
import org.quorate.compose.drop.Room;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Value;

class FenceAllTest {

    private final Design room = Room.design();
    private final FenceAll fencing = new FenceAll(room, facts(room));

    @Test
    void hosts_of_the_cluster_that_no_controller_fences_get_a_device_each() {
        assertThat(fencing.addresses("10.0.9.20").keySet()).containsExactly("node2", "remote1");
        Design after = fencing.offer(new FenceAll.Access("10.0.9.20", "operator", "shared")).edit().apply(room);
        assertThat(get(after, Primitive.class, "fence-node2").parameter("ip")).as("known, so it stays").contains("10.0.9.2");
        Primitive remote = get(after, Primitive.class, "fence-remote1");
        assertThat(remote.parameter("ip")).contains("10.0.9.20");
        assertThat(remote.parameter("username")).contains("operator");
        assertThat(remote.parameter("pcmk_host_list")).contains("remote1");
        assertThat(remote.instanceAttributes().stream().flatMap((NvSet set) -> set.pair("password").stream())).singleElement()
                .satisfies(password -> assertThat(password.value()).isEqualTo(new Value.Secret("shared")));
        assertThat(get(after, Host.class, "remote1").controller().flatMap(ManagementController::address)).contains("10.0.9.20");
        assertThat(new FenceAll(after, facts(after)).addresses("10.0.9.30")).isEmpty();
    }

    @Test
    void the_present_user_is_likely_and_no_address_is_made_up() {
        assertThat(fencing.proposal()).isEqualTo(new FenceAll.Access("", "admin", "bmc-password"));
        Design after = fencing.offer(fencing.proposal()).edit().apply(room);
        assertThat(get(after, Primitive.class, "fence-node2").parameter("ip")).contains("10.0.9.2");
        assertThat(get(after, Primitive.class, "fence-remote1").parameter("ip")).isEmpty();
        assertThat(get(after, Host.class, "remote1").controller().flatMap(ManagementController::address)).isEmpty();
    }

    @Test
    void a_pattern_has_the_names_of_the_hosts() {
        assertThat(fencing.addresses("{name}-bmc.example")).containsEntry("remote1", "remote1-bmc.example");
        assertThatThrownBy(() -> fencing.addresses("somewhere"))
                .hasMessage("somewhere is not an IPv4 address. Enter an address such as 10.0.0.11.");
        assertThatThrownBy(() -> fencing.addresses("10.0.9.255")).hasMessage("There are not enough free addresses starting at 10.0.9.255.");
    }

    @Test
    void the_step_has_its_name() {
        assertThat(fencing.offer(fencing.proposal()).edit().label()).isEqualTo("Add fencing for all hosts");
        assertThat(fencing.offer(fencing.proposal()).shows()).hasSize(2);
    }
}
