package org.quorate.app.view.canvas.gesture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.app.view.canvas.state.Handles;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.designfile.DesignFile;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.Overlay;
import org.quorate.layout.Rect;
import org.quorate.model.ClusterNode;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.Port;
import org.quorate.model.QuorumDevice;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;

class CableGestureTest {

    private Bench bench;

    @BeforeEach
    void openHalfCabledDesign() throws Exception {
        open("half-cabled");
    }

    private void open(String name) throws Exception {
        bench = Bench.of(DesignFile.read(Path.of("src/test/resources/canvas", name + ".yaml")).design());
        bench.model.resize(4000, 3000);
    }

    private ElementId id(String name) {
        return bench.design().topology().all(Element.class).filter(each -> each.name().equals(name) && !(each instanceof ClusterNode))
                .findFirst().orElseThrow().id();
    }

    private void select(String... names) {
        bench.model.selection().set(Stream.of(names).map(this::id).toList());
    }

    private Link line(String caption) {
        return bench.lines().stream().filter(link -> link.caption().startsWith(caption)).findFirst().orElseThrow();
    }

    private Pointer port(String name) {
        return bench.at(line(name).route().getFirst());
    }

    private Pointer end(String name) {
        return bench.at(line(name).route().getLast());
    }

    private Pointer on(String name) {
        return bench.on(id(name));
    }

    /// Points at an object, and returns one of its handles.
    private Pointer handle(String name) {
        bench.lines();
        Pointing.hover(bench.model, on(name).x(), on(name).y());
        Rect square = Handles.of(bench.model).getLast().square(bench.model.viewport());
        return Bench.pointer(square.centerX(), square.centerY());
    }

    private List<String> cables(String card) {
        return bench.lines().stream().map(Link::caption).filter(caption -> caption.startsWith(card + "/")).sorted().toList();
    }

    private List<String> steps() {
        return bench.model.session().steps();
    }

    @Test
    void anOpenPortIsDraggedByItsSquareLabelOrQuestionMark() {
        bench.model.overlay(Overlay.NETWORK);
        for (double fromSquare : List.of(0.0, -18.0, end("node1/port3").x() + 8 - port("node1/port3").x())) {
            String hint = bench.pull(Bench.moved(port("node1/port3"), fromSquare, 0), on("sw-2"));

            assertThat(hint).isEqualTo("The lan port of node1 is connected to sw-2");
            assertThat(cables("node1")).contains("node1/port3 on lan to sw-2");
            assertThat(steps()).hasSize(1);
            bench.model.session().undo();
        }
    }

    @Test
    void aDotIsDraggedToAnotherTrunkAndTheAddressStays() {
        bench.pull(port("node2/port2"), on("sw-2"));
        Pointer trunk = Bench.moved(end("node2/port2"), 3, -9);

        bench.pull(end("node1/port2"), trunk);

        assertThat(bench.get(Host.class, "node1").ports().get(1))
                .isEqualTo(new Port(id("lan"), Optional.of(id("sw-2")), Optional.of("10.0.2.1")));
    }

    @Test
    void switchesAndTheirTrunksLightUp() {
        Pointer dot = end("node1/port1");
        bench.press(port("node1/port3")).drag(on("west"));

        assertThat(bench.model.feedback().link().orElseThrow().targets()).contains(bench.bounds(id("sw-2")))
                .doesNotContain(bench.bounds(id("node2"))).anyMatch(area -> area.width() == 0 && area.x() == dot.x());
    }

    @Test
    void theCorrespondingPortOfEachSelectedCardFollows() {
        select("node1", "node2", "spare");

        bench.pull(port("node1/port3"), on("sw-2"));

        assertThat(cables("node2")).contains("node2/port1 on lan to sw-1", "node2/port2 on lan to sw-2");
        assertThat(cables("spare")).containsExactly("spare/port1 on san to san");
        assertThat(steps()).containsExactly("Connect 2 ports to sw-2");
        assertThat(bench.model.selection().ids()).hasSize(3);
    }

    @Test
    void aSwitchGetsTheNetworkOfThePortUnlessTheUserChoosesOtherwise() {
        assertThat(bench.pull(port("node1/port1"), on("sw-2"))).endsWith("sw-2, which then also carries ring0");
        assertThat(bench.get(Switch.class, "sw-2").networks()).contains(id("ring0"));

        bench.answer(1);

        assertThat(cables("node1")).contains("node1/port1 on ring1 to sw-2");
        assertThat(bench.get(Switch.class, "sw-2").networks()).doesNotContain(id("ring0"));
        assertThat(steps()).hasSize(1);
    }

    @Test
    void bmcsJoinTheManagementNetwork() {
        select("node1", "node2", "spare");

        bench.pull(port("node2/bmc"), on("sw-m"));

        assertThat(cables("node1")).contains("node1/bmc on mgmt to sw-m");
        assertThat(cables("node2")).contains("node2/bmc on mgmt to sw-m");
        assertThat(bench.get(Host.class, "node1").controller().orElseThrow().address()).contains("10.0.9.1");
        assertThat(bench.get(Host.class, "spare").controller()).isEmpty();
    }

    @Test
    void aQuestionMarkOffersTheSwitchesOfItsNetwork() {
        Pointer mark = Bench.moved(end("node1/port3"), 8, 0);
        bench.press(mark).finish(mark);

        assertThat(bench.asked).hasSize(2);
        bench.answer(1);
        assertThat(cables("node1")).contains("node1/port3 on lan to sw-2");

        mark = Bench.moved(end("node1/bmc"), 8, 0);
        bench.press(mark).finish(mark);
        bench.answer(0);
        assertThat(cables("node1")).contains("node1/bmc on mgmt to sw-m");
    }

    @Test
    void deletingACableLeavesItsPortAndDeletingAgainRemovesThePort() {
        bench.model.session().commit(bench.model.links().removal(line("node1/port1")));
        assertThat(bench.get(Host.class, "node1").ports().getFirst())
                .isEqualTo(new Port(id("ring0"), Optional.empty(), Optional.of("10.0.0.1")));

        bench.model.session().commit(bench.model.links().removal(line("node1/port1")));
        assertThat(bench.get(Host.class, "node1").ports()).extracting(Port::network).containsExactly(id("lan"), id("lan"));
    }

    @Test
    void aHandleAsksForTheNetworkAndGivesEachSelectedNodeItsLinkAddress() {
        select("node1", "node2");

        bench.pull(handle("node1"), on("sw-2"));
        assertThat(bench.asked).hasSize(2);
        bench.answer(0);

        assertThat(bench.get(Host.class, "node2").ports())
                .contains(new Port(id("ring1"), Optional.of(id("sw-2")), Optional.of("10.0.1.2")));
        assertThat(cables("node1")).contains("node1/port4 on ring1 to sw-2");
        assertThat(steps()).hasSize(1);
    }

    @Test
    void aClickOnAHandleOnlySelects() {
        Pointer handle = handle("node2");
        bench.press(handle).finish(handle);

        assertThat(bench.model.selection().ids()).containsExactly(id("node2"));
        assertThat(steps()).isEmpty();
    }

    @Test
    void anUplinkIsAddedMovedAndRemoved() {
        bench.pull(handle("sw-1"), on("sw-2"));
        assertThat(bench.pull(handle("sw-2"), on("sw-1"))).isEqualTo("sw-2 and sw-1 are already connected");

        bench.pull(end("uplink from sw-1 to sw-2"), on("sw-w"));
        assertThat(bench.get(Switch.class, "sw-1").uplinks()).containsExactly(id("sw-w"));

        bench.model.session().commit(bench.model.links().removal(line("uplink from sw-1")));
        assertThat(bench.get(Switch.class, "sw-1").uplinks()).isEmpty();
        assertThat(steps()).hasSize(3);
    }

    @Test
    void aSiteIsLinkedToTheSiteAroundThePointerAndTheEndCanMove() {
        bench.pull(handle("east"), on("spare"));
        assertThat(bench.get(SiteLink.class, "east-west").to()).isEqualTo(id("west"));

        assertThat(bench.pull(end("site link east-west to west"), on("east"))).isEqualTo("A site link must connect two different sites");
        bench.pull(end("site link east-west to west"), on("office"));
        assertThat(bench.get(SiteLink.class, "east-west").to()).isEqualTo(id("office"));
    }

    @Test
    void aSiteLinkFromThePaletteAsksForItsSites() {
        new PaletteGesture(bench.model, bench, PaletteItem.SITE_LINK, () -> {}).finish(Bench.pointer(3900, 2900));
        assertThat(steps()).isEmpty();
        assertThat(bench.asked).hasSize(3);

        bench.answer(2);
        assertThat(bench.get(SiteLink.class, "west-office").from()).isEqualTo(id("west"));
    }

    @Test
    void labelsOfSiteLinksAndTheListOfNetworksDoNotFollowThePointer() {
        bench.pull(handle("east"), on("west"));
        for (String name : List.of("east-west", "lan")) {
            Gesture gesture = bench.press(on(name));
            gesture.drag(Bench.moved(on(name), 50, 90));

            assertThat(bench.model.feedback().dragged()).isEmpty();
            assertThat(bench.model.feedback().target().orElseThrow().legal()).isFalse();
            gesture.cancel();
        }
    }

    @Test
    void aSwitchMovesToAnotherRackWithItsCables() {
        bench.drop(on("sw-1"), Bench.moved(on("rack-w"), 60, 10));

        assertThat(bench.get(Switch.class, "sw-1").place()).contains(id("rack-w"));
        assertThat(bench.bounds(id("rack-w")).contains(bench.bounds(id("sw-1")))).isTrue();
        assertThat(cables("node1")).contains("node1/port1 on ring0 to sw-1");
    }

    @Test
    void aSwitchIsMovedInItsRowByPointerAndKeys() {
        Rect before = bench.bounds(id("sw-1"));

        bench.model.session().commit(Movable.nudge(bench.model.picture(), List.of(id("sw-1")), -20, 0));
        assertThat(bench.bounds(id("sw-1"))).isEqualTo(before.moved(-20, 0));

        bench.drop(on("sw-1"), Bench.with(Bench.moved(on("sw-1"), 30, 0), false, true, false));
        assertThat(bench.bounds(id("sw-1"))).isEqualTo(before.moved(10, 0));
    }

    @Test
    void aSwitchOnTheDashedBoxTakesOverItsCables() {
        bench.pull(on("sw-w"), on("san"));
        assertThat(cables("spare")).containsExactly("spare/port1 on san to sw-w");
        assertThat(steps()).hasSize(1);
        bench.model.session().undo();

        new PaletteGesture(bench.model, bench, PaletteItem.SWITCH, () -> {}).finish(on("san"));
        Switch added = (Switch) bench.model.selection().elements().getFirst();
        assertThat(cables("spare")).containsExactly("spare/port1 on san to " + added.name());
        assertThat(added.place()).contains(id("rack-w"));
    }

    @Test
    void aNewSwitchOffersTheExistingNetworksFirst() {
        new PaletteGesture(bench.model, bench, PaletteItem.SWITCH, () -> {}).finish(on("rack-w"));

        assertThat(bench.asked.subList(0, 5)).noneMatch(offer -> offer.effect().contains(" new "));
        assertThat(bench.design().topology().all(Network.class)).hasSize(5);
    }

    @Test
    void aQuorumDeviceEntersAHostAndLeavesIt() {
        new PaletteGesture(bench.model, bench, PaletteItem.QUORUM_DEVICE, () -> {}).finish(on("office"));

        bench.pull(on("qnetd1"), on("spare"));
        assertThat(bench.get(QuorumDevice.class, "qnetd1").place()).contains(id("spare"));
        assertThat(bench.bounds(id("spare")).contains(bench.bounds(id("qnetd1")))).isTrue();

        bench.pull(on("qnetd1"), on("office"));
        assertThat(bench.bounds(id("office")).contains(bench.bounds(id("qnetd1")))).isTrue();
    }

    @Test
    void zoomToFitShowsTheTrunkBesideTheLastCard() throws Exception {
        open("drawn");
        bench.model.resize(650, 680);
        bench.model.fit();

        assertThat(end("node3/bmc").x()).isLessThan(650);
    }

    @Test
    void aBmcIsCabledToANetworkWithoutSwitchesAlsoWithTheConnectTool() throws Exception {
        open("drawn");
        for (boolean usesTool : List.of(false, true)) {
            bench.model.session().commit(bench.model.links().removal(line("node3/bmc")));
            bench.model.connect(usesTool);

            bench.pull(port("node3/bmc"), on("management-net"));

            assertThat(cables("node3")).containsExactly("node3/bmc on management-net to management-net",
                    "node3/port1 on ring0: switch not stated");
            assertThat(bench.model.isConnecting()).isFalse();
        }
    }

    @Test
    void theConnectToolConnectsTheSelectedHostsThatHaveNoSuchPort() throws Exception {
        open("drawn");
        select("node1", "node2", "node3", "remote1", "remote2");
        bench.model.connect(true);

        String hint = bench.pull(on("node1"), on("management-net"));

        assertThat(hint).isEqualTo("node3, remote1 and remote2 are connected to management-net");
        assertThat(bench.design().topology().all(Host.class)).allMatch(host -> host.ports().size() == 2);
        assertThat(steps()).hasSize(1);
    }
}
