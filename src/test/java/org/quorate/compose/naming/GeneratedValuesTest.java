package org.quorate.compose.naming;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.compose.drop.Room.get;
import static org.quorate.compose.drop.Room.id;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.Facts;
import org.quorate.compose.Draft;
import org.quorate.compose.Verdict;
import org.quorate.compose.drop.PaletteDrop;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.model.AgentName;
import org.quorate.model.Bundle;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.rules.ResourceRemedy;

class GeneratedValuesTest {

    private final Design drawn = add(add(add(Design.EMPTY, PaletteItem.CLUSTER_NODE), PaletteItem.GUEST_NODE), PaletteItem.MANAGED_VM);
    private final ElementId guest = id(drawn, VirtualMachine.class, "guest1");

    @Test
    void theDefaultDefinitionFollowsItsVm() {
        Edit ofGuest = edit(Naming.of(drawn, guest, "imap"));
        Edit ofResource = edit(Naming.of(drawn, id(drawn, Primitive.class, "vm1"), "winlic"));

        assertThat(config(ofGuest.apply(drawn), "vm-imap")).isEqualTo("/etc/libvirt/qemu/imap.xml");
        assertThat(ofGuest.assumed()).containsExactly(new Assumed("libvirt definition", "vm-imap now uses /etc/libvirt/qemu/imap.xml"));
        assertThat(config(ofResource.apply(drawn), "winlic")).isEqualTo("/etc/libvirt/qemu/winlic.xml");
    }

    @Test
    void aDefinitionInAnotherFolderFollowsToo() {
        Design shared = ResourceRemedy.setParameter(get(drawn, Primitive.class, "vm-guest1"), "config", "/srv/guest1.xml").apply(drawn);

        assertThat(config(edit(Naming.of(shared, guest, "imap")).apply(shared), "vm-imap")).isEqualTo("/srv/imap.xml");
    }

    @Test
    void aChosenDefinitionStays() {
        Design chosen = ResourceRemedy.setParameter(get(drawn, Primitive.class, "vm-guest1"), "config", "/srv/mail.xml").apply(drawn);

        assertThat(config(edit(Naming.of(chosen, guest, "imap")).apply(chosen), "vm-imap")).isEqualTo("/srv/mail.xml");
    }

    @Test
    void theDefinitionOfADeployedVmStays() {
        Design imported = Changes.cluster(drawn,
                cluster -> cluster.withImportedCib(true));

        assertThat(config(edit(Naming.of(imported, guest, "imap")).apply(imported), "vm-imap")).isEqualTo("/etc/libvirt/qemu/guest1.xml");
        assertThat(config(edit(Naming.deployed(drawn, guest, "imap")).apply(drawn), "vm-imap")).isEqualTo("/etc/libvirt/qemu/guest1.xml");
    }

    @Test
    void aBundleAndItsImageFollowTheirService() {
        Design served = add(drawn, PaletteItem.SERVICE);
        ElementId service = id(served, Primitive.class, "nginx");
        Design bundled = edit(PaletteDrop.of(draft(served), PaletteItem.BUNDLE, Optional.of(service))).apply(served);
        Design renamed = edit(Naming.alone(bundled, service, "shop")).apply(bundled);

        assertThat(get(renamed, Bundle.class, "shop-bundle").container().options()).containsEntry("image", "localhost/shop:latest");
    }

    @Test
    void onlyFurtherServicesOfAKindHaveANumber() {
        Design served = add(add(add(drawn, PaletteItem.SERVICE), PaletteItem.SERVICE), PaletteItem.SERVICE);

        assertThat(served.topology().all(Primitive.class).map(Primitive::name)).endsWith("nginx", "nginx2", "nginx3");
    }

    @Test
    void onlyANumberedNameStartsASeries() {
        Design named = add(edit(Naming.of(drawn, guest, "imap")).apply(drawn), PaletteItem.GUEST_NODE);
        Design numbered = add(edit(Naming.of(drawn, guest, "imap1")).apply(drawn), PaletteItem.GUEST_NODE);

        assertThat(named.topology().all(VirtualMachine.class).map(VirtualMachine::name)).endsWith("guest1");
        assertThat(numbered.topology().all(VirtualMachine.class).map(VirtualMachine::name)).endsWith("imap2");
    }

    private static Draft draft(Design design) {
        return new Draft(design, Facts.of(design.topology()), Design.EMPTY, Optional.of(AgentName.ocf("heartbeat", "nginx")));
    }

    private static Design add(Design design, PaletteItem item) {
        return edit(PaletteDrop.of(draft(design), item, Optional.empty())).apply(design);
    }

    private static Edit edit(Verdict verdict) {
        return verdict.choices().getFirst().edit();
    }

    private static String config(Design design, String resource) {
        return get(design, Primitive.class, resource).parameter("config").orElseThrow();
    }
}
