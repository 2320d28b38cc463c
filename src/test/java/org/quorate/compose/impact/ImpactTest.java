package org.quorate.compose.impact;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.FixedDesigns;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.compose.Offer;
import org.quorate.compose.consequences.Consequences;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.compose.drop.RoleChange;
import org.quorate.compose.drop.Room;
import org.quorate.designfile.DesignText;
import org.quorate.diff.ResourceMoves;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Group;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.Primitive;
import org.quorate.model.Switch;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;

class ImpactTest {

    private static final String HOME = "      discovery: exclusive\n";

    private static String school() throws Exception {
        return Files.readString(Path.of("src/test/resources/cases/meeting/full.yaml"));
    }

    private static Design read(String text) throws Exception {
        return DesignText.parse("school.yaml", text).design();
    }

    private static String withServices(String text, String... names) {
        String lines = Stream.of(names).map("    - {primitive: %s, agent: \"systemd:a\"}\n"::formatted).collect(Collectors.joining());
        return text.replace("  constraints:\n", lines + "  constraints:\n");
    }

    private static Impact deleting(Design design, Class<? extends Element> type, String name) {
        List<ElementId> ids = List.of(Room.id(design, type, name));
        return Impact.of(design, Room.facts(design), Edit.remove("Delete", ids), ids);
    }

    private static Impact converting(Design design, String name, MachineRole role) {
        Offer offer = RoleChange.of(design, Room.facts(design), List.of(Room.get(design, Machine.class, name)), role).choices().getFirst();
        return Impact.of(design, Room.facts(design), offer.edit(), offer.shows(), ResourceMoves::destinations);
    }

    private static List<String> verbs(Impact impact) {
        return impact.question().orElseThrow().verbs();
    }

    private static Impact answered(Impact impact, String verb, String destination) {
        return impact.with(impact.question().orElseThrow().answers(verb).stream().filter(each -> each.destination().equals(destination))
                .findFirst().orElseThrow());
    }

    @Test
    void aManagedVmTakesOverTheGoalOfItsDeletedService() throws Exception {
        Design design = read(school());
        Impact asked = converting(design, "guest1", MachineRole.OPAQUE);
        Impact impact = answered(asked, "Delete timetable", "");

        assertThat(verbs(asked)).containsExactly("Move timetable", "Delete timetable");
        assertThat(impact.effects()).containsExactly("Also deleted: timetable and 1 constraint",
                "vm-guest1 takes over the goal of timetable");
        assertThat(impact.edit().apply(design).goals()).containsExactly(design.goals().getFirst().withServices(List.of("vm-guest1")));
    }

    @Test
    void theGoalOfADeletedGuestsServiceIsNamed() throws Exception {
        assertThat(answered(deleting(read(school()), Machine.class, "guest1"), "Also delete timetable", "").effects())
                .contains("The goal of timetable is deleted");
    }

    @Test
    void aServiceMovesOnlyWhereTheUserSendsItAndItsDependentFollows() throws Exception {
        Design design = read(withServices(school(), "cache").replace(HOME,
                HOME + "    - {colocation: together, resource: cache, with: timetable, score: INFINITY}\n"));
        Impact impact = deleting(design, Machine.class, "guest1");
        Impact toGuest = answered(impact, "Move services", "guest2");

        assertThat(toGuest.effects()).contains("timetable and cache move to guest2");
        assertThat(Room.allowed(toGuest.edit().apply(design), "timetable")).containsExactly("guest2");
        assertThat(toGuest.edit().apply(design).goals()).isEqualTo(design.goals());
        assertThat(Room.allowed(answered(impact, "Move services", "any cluster node").edit().apply(design), "timetable"))
                .containsExactly("node1", "kvm-b", "node3");
        assertThat(answered(impact, "Also delete services", "").edit().apply(design).topology().named(Primitive.class, "cache")).isEmpty();
    }

    @Test
    void aServiceOfARemoteNodeMovesByDefault() throws Exception {
        Design design = read(school().replace("      node: guest1\n", "      node: remote1\n"));

        assertThat(verbs(deleting(design, Machine.class, "remote1"))).containsExactly("Move timetable", "Also delete timetable");
    }

    @Test
    void whatLeavesNoChoiceIsOnlyTold() throws Exception {
        Design design = read(school());
        Impact host = deleting(design, Machine.class, "node3");
        Impact guest = converting(design, "guest1", MachineRole.REMOTE);

        assertThat(host.question()).isEmpty();
        assertThat(String.join(". ", host.effects())).contains("guest3", "guest6", "guest9", "guest12", "move to ",
                "Also deleted: fence-node3, 4 constraints and 2 fencing levels");
        assertThat(guest.question()).isEmpty();
        assertThat(guest.effects()).contains("timetable stays on guest1");
        assertThat(deleting(design, Machine.class, "guest2").question()).isEmpty();
    }

    @Test
    void vmsThatOnlyTheBalanceMovesAreNotNamed() {
        Impact impact = deleting(FixedDesigns.named("three-node-remotes-guests"), Machine.class, "guest1");

        assertThat(answered(impact, "Also delete web-1", "").effects()).noneMatch(sentence -> sentence.contains("move"));
    }

    @Test
    void aServiceThatLosesAPreferenceStaysOutOfTheGuests() throws Exception {
        Design design = read(withServices(school(), "dns").replace(HOME, HOME
                + "    - {location: wish, resource: dns, node: node3, score: 9}\n"));
        Impact impact = deleting(design, Machine.class, "node3");

        assertThat(impact.question().orElseThrow().reason()).isEqualTo("dns would be free to run in any guest node");
        assertThat(Room.allowed(impact.edit().apply(design), "dns")).containsExactly("node1", "kvm-b");
        assertThat(Room.allowed(answered(impact, "Move anyway", "").edit().apply(design), "dns")).contains("guest1");
    }

    @Test
    void theMembersOfADeletedGroupStayInTheirGuest() throws Exception {
        Design design = read(school().replace("      resource: timetable\n", "      resource: both\n").replace("  constraints:\n",
                "    - {group: both, members: [timetable]}\n  constraints:\n"));
        Impact impact = deleting(design, Group.class, "both");

        assertThat(verbs(impact)).startsWith("Keep in place");
        assertThat(Room.allowed(impact.edit().apply(design), "timetable")).containsExactly("guest1");
    }

    @Test
    void theSparePortsOfASwitchAreDeletedAndTheirAddressesStay() throws Exception {
        Design design = read(school());
        Impact impact = deleting(design, Switch.class, "sw-1-2");
        Design trimmed = impact.edit().apply(design);

        assertThat(verbs(impact)).containsExactly("Delete ports", "Keep ports");
        assertThat(impact.effects()).containsExactly("11 ports of filer, node1, kvm-b, node3, remote1 and remote2 are deleted",
                "ring0 and storage are no longer bonded");
        assertThat(Room.get(trimmed, Host.class, "remote1").ports()).extracting(port -> port.address().orElseThrow())
                .containsExactly("172.20.5.61", "10.0.3.61");
        assertThat(answered(impact, "Keep ports", "").effects()).singleElement().asString().endsWith("are left without a switch");
        assertThat(verbs(deleting(trimmed, Switch.class, "sw-1"))).as("the last ports stay by default").startsWith("Keep ports");
    }

    @Test
    void aBmcKeepsItsSharedPortWhenThatTakesOverAnAddress() throws Exception {
        Design design = read(school().replace("172.20.5.24, port: {network: ring0, through: sw-1}", "172.20.5.24, sharedPort: 2"));
        Edit edit = Consequences.added(deleting(design, Switch.class, "sw-1").edit(), design, _ -> false, UnaryOperator.identity());

        assertThat(Room.get(edit.apply(design), Host.class, "remote1").portSharedWithBmc()).contains(1);
    }

    @Test
    void portsThatAScenarioNumbersAreKept() throws Exception {
        Design design = read(school() + "scenarios: [{scenario: s, steps: [[node1/port4]]}]\n");

        assertThat(Room.get(deleting(design, Switch.class, "sw-1-2").edit().apply(design), Host.class, "node1").ports()).hasSize(4);
    }

    @Test
    void aNewClusterNodeNamesTheVmsThatItTakes() {
        Impact impact = converting(FixedDesigns.named("three-node-remotes-guests"), "remote1", MachineRole.MEMBER);

        assertThat(impact.effects()).anyMatch(sentence -> sentence.matches("guest.* moves? to remote1 when the cluster restarts"));
    }

    @Test
    void anUnmanagedVmIsDeletedWithItsHostOrMoved() throws Exception {
        Design guests = read(school());
        Design design = converting(guests, "guest1", MachineRole.REMOTE).edit().apply(guests);
        Impact impact = deleting(design, Machine.class, "node1");

        assertThat(verbs(impact)).containsExactly("Also delete guest1", "Move guest1");
        assertThat(verbs(answered(impact, "Also delete guest1", ""))).containsExactly("Move timetable", "Also delete timetable");
        assertThat(answered(impact, "Move guest1", "remote2").effects()).contains("guest1 moves to remote2");
    }

    @Test
    void aManagedVmOnARemoteNodeBecomesAGuestOnAClusterNode() throws Exception {
        Design school = read(school());
        Design design = Room.best(school, Room.drop(school, PaletteItem.MANAGED_VM, Optional.of(ElementId.of("remote1"))));
        String vm = design.topology().all(VirtualMachine.class).toList().getLast().name();
        Design guest = converting(design, vm, MachineRole.GUEST).edit().apply(design);

        assertThat(Room.allowed(guest, "vm-" + vm)).containsExactly("node1", "kvm-b", "node3");
        assertThat(Room.get(guest, Primitive.class, "vm-" + vm).meta("remote-addr")).contains("172.20.5.112");
    }
}
