package org.quorate.compose.addresses;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.compose.drop.Room.get;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.compose.drop.Room;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Pdu;
import org.quorate.model.Primitive;
import org.quorate.model.Value;
import org.quorate.model.edit.Edit;

class UnitAddressesTest {

    private final Design room = second("10.0.9.2").design();

    @Test
    void aDeviceTakesItsControllerAlong() {
        assertThat(addresses(edited(room, device(room, "fence-node1", "10.0.9.7"))))
                .containsExactly("10.0.9.7", "10.0.9.7", "10.0.9.2", "10.0.9.2");
    }

    @Test
    void aControllerTakesItsDeviceAlong() {
        Host host = get(room, Host.class, "node2");
        assertThat(addresses(edited(room, host.withController(host.controller().map(each -> each.withAddress(Optional.of("bmc2")))))))
                .containsExactly("10.0.9.1", "10.0.9.1", "bmc2", "bmc2");
    }

    @Test
    void severalChangePlaces() {
        assertThat(addresses(edited(room, device(room, "fence-node1", "10.0.9.2"), device(room, "fence-node2", "10.0.9.1"))))
                .containsExactly("10.0.9.2", "10.0.9.2", "10.0.9.1", "10.0.9.1");
    }

    @Test
    void aDeviceThatAskedAnotherHostIsCorrectedAlone() {
        Design wrong = second("10.0.9.1").design();
        assertThat(addresses(edited(wrong, device(wrong, "fence-node2", "10.0.9.7"))))
                .containsExactly("10.0.9.1", "10.0.9.1", "10.0.9.2", "10.0.9.7");
    }

    @Test
    void noControllerGetsTheAddressOfAnother() {
        assertThat(addresses(edited(room, device(room, "fence-node1", "10.0.9.2"))))
                .containsExactly("10.0.9.1", "10.0.9.2", "10.0.9.2", "10.0.9.2");
    }

    @Test
    void aPduAndAllItsDevicesKeepOneAddress() {
        Design design = Room.designs().change(Pdu.class, "pdu-a", pdu -> Components.with(pdu, "address", Optional.of("10.0.8.1")))
                .fence("p1", "fence_apc", "node1").param("p1", "ip", "10.0.8.1")
                .fence("p2", "fence_apc", "node2").param("p2", "ipaddr", "10.0.8.1").design();
        Design byDevice = edited(design, device(design, "p1", "10.0.8.5"));
        assertThat(get(byDevice, Pdu.class, "pdu-a").address()).contains("10.0.8.5");
        assertThat(get(byDevice, Primitive.class, "p2").parameter("ipaddr")).contains("10.0.8.5");
        assertThat(edited(design, get(byDevice, Pdu.class, "pdu-a"))).isEqualTo(byDevice);
    }

    @Test
    void anEditOfSomethingElseIsNotLookedInto() {
        Design delayed = second("10.0.9.2").param("fence-node2", "pcmk_delay_base", "5s").param("web", "ip", "10.0.0.9").design();
        assertThat(UnitAddresses.mayDiffer(room.topology(), delayed.topology())).isFalse();
        assertThat(UnitAddresses.mayDiffer(room.topology(), second("10.0.9.3").design().topology())).isTrue();
    }

    @Test
    void anAddressThatADeviceBorrowsIsFollowedToo() {
        Primitive borrowing = get(room, Primitive.class, "fence-node1").withInstanceAttributes(
                List.of(NvSet.of(Nv.of("pcmk_host_list", "node1")), NvSet.referringTo("lent")));
        Design design = Edit.put("", List.of(borrowing, lending("10.0.9.1"))).apply(room);
        assertThat(get(edited(design, lending("10.0.9.7")), Host.class, "node1").controller().flatMap(ManagementController::address))
                .contains("10.0.9.7");
    }

    private Primitive lending(String address) {
        return get(room, Primitive.class, "web")
                .withInstanceAttributes(List.of(NvSet.of(Nv.of("ip", address)).withId(Optional.of("lent"))));
    }

    private static Designs second(String address) {
        return Room.designs().fence("fence-node2", "fence_ipmilan", "node2").param("fence-node2", "ip", address);
    }

    private static Primitive device(Design design, String name, String address) {
        Primitive device = get(design, Primitive.class, name);
        return device.withInstanceAttributes(NvSet.with(device.instanceAttributes(), "ip", Optional.of(Value.of(address))));
    }

    private static Design edited(Design design, Element... changed) {
        return UnitAddresses.keptTogether(Edit.put("Change", List.of(changed))).apply(design);
    }

    /// controller and device of node1, then of node2
    private static List<String> addresses(Design design) {
        return List.of("node1", "node2").stream().flatMap(node -> List.of(
                get(design, Host.class, node).controller().flatMap(ManagementController::address).orElseThrow(),
                get(design, Primitive.class, "fence-" + node).parameter("ip").orElseThrow()).stream()).toList();
    }
}
