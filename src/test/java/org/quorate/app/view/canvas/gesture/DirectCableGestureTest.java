package org.quorate.app.view.canvas.gesture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.Links;
import org.quorate.app.TestWindow;
import org.quorate.app.view.canvas.state.ProbeTarget;
import org.quorate.compose.Offer;
import org.quorate.drawing.scene.LineParts;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.state.CableState;
import org.quorate.drawing.state.CableStates;
import org.quorate.layout.CableChanges;
import org.quorate.layout.Placed;
import org.quorate.layout.cables.CableLine;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.DirectCable;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.Rack;
import org.quorate.model.Switch;

class DirectCableGestureTest {

    private final Bench bench = open("canvas/direct-cables");
    private final ElementId ctl1 = bench.id(Host.class, "ctl1");
    private final ElementId ctl2 = bench.id(Host.class, "ctl2");

    private static Bench open(String name) {
        return Bench.of(TestWindow.read(Path.of("src/test/resources", name + ".yaml")));
    }

    private List<CableLine> directLines() {
        return bench.model.seen().cables().stream().filter(line -> line.kind() == CableLine.Kind.DIRECT).toList();
    }

    private Link ring() {
        return bench.lines().stream().filter(link -> link.caption().equals("ctl1/port2 on ring1 to ctl2")).findFirst().orElseThrow();
    }

    private static List<String> drawCable(Bench on, String from, String to) {
        on.asked.clear();
        Gesture gesture = new ConnectGesture(on.model, on, on.id(Host.class, from), on.on(on.id(Host.class, from)));
        gesture.drag(on.on(on.id(Host.class, to)));
        gesture.finish(on.on(on.id(Host.class, to)));
        return on.asked.stream().map(Offer::effect).toList();
    }

    private static List<String> addresses(Bench on) {
        return DirectCable.all(on.design().topology()).stream().flatMap(cable -> cable.ends().stream())
                .map(end -> end.port().address().orElseThrow()).toList();
    }

    @Test
    void aLineBetweenTwoHostsAsksWhatTheCableIsFor() {
        Bench room = open("cases/canvas/second-room");

        assertThat(drawCable(room, "ctl1", "ctl2")).containsExactly("A direct cable for Corosync link 1 (network ring1)",
                "A direct cable for replication (network replication)");
        room.answer(0);

        assertThat(room.model.session().steps()).containsExactly("Cable ctl1 to ctl2");
        assertThat(Links.of(room.model.session().facts()).network(0)).contains(room.id(Network.class, "lan"));
        assertThat(Links.of(room.model.session().facts()).network(1)).contains(room.id(Network.class, "ring1"));
        assertThat(room.get(ClusterNode.class, "ctl2").addresses()).containsExactly("10.0.0.2", "10.0.1.2");

        assertThat(drawCable(room, "ctl2", "ctl1")).first().asString().contains("Corosync link 2");
        room.answer(1);

        assertThat(addresses(room)).containsExactly("10.0.1.1", "10.0.1.2", "10.0.3.1", "10.0.3.2");
        assertThat(room.design().topology().all(Switch.class)).hasSize(1);
    }

    @Test
    void twoUncabledHostsGetACorosyncLinkWithoutASwitch() {
        Bench bare = Bench.of(Designs.cluster().hosts(2).design());

        assertThat(drawCable(bare, "host1", "host2")).first().asString().contains("Corosync link");
        bare.answer(0);

        assertThat(addresses(bare)).hasSize(2);
        assertThat(bare.design().topology().all(Switch.class)).isEmpty();
    }

    @Test
    void twoOfThreeNodesAreCabledOnlyForReplication() {
        Bench three = Bench.ofThreeNodes();
        Design before = three.design();

        assertThat(drawCable(three, "node1", "node2")).isEmpty();

        assertThat(addresses(three)).hasSize(2);
        assertThat(three.design().topology().cluster()).isEqualTo(before.topology().cluster());
        assertThat(three.design().topology().elements().stream().filter(each -> !before.topology().find(each.id()).equals(Optional.of(
                each))))
                .extracting(Element::name).containsExactlyInAnyOrder("node1", "node2", "replication");
    }

    @Test
    void eachCableIsOneLineFromPortToPortWhereverTheHostsAre() {
        Random random = new Random(116);
        for (int move = 0; move < 60; move++) {
            Placed first = bench.model.shown().show(ctl1).orElseThrow();
            Placed second = bench.model.shown().show(ctl2).orElseThrow();
            List<CableLine> lines = directLines();
            assertThat(lines).hasSize(2);
            for (CableLine line : lines) {
                int port = line.lead().cables().getFirst().from().number() - 1;
                assertThat(line.points()).as("move %d", move).startsWith(first.port(port)).endsWith(second.port(port));
                assertThat(LineParts.parts(line.points())).as("move %d", move).allMatch(part -> part.width() == 0 || part.height() == 0)
                        .noneMatch(part -> part.overlaps(first.bounds()) || part.overlaps(second.bounds()));
            }
            ElementId host = random.nextBoolean() ? ctl1 : ctl2;
            bench.drop(bench.on(host), Bench.pointer(random.nextInt(1200), random.nextInt(700)));
        }
    }

    @Test
    void theOverviewAndCollapsedRacksKeepTheCables() {
        bench.model.look(bench.model.viewport().zoomedTo(0.3));
        assertThat(bench.model.seen().detail().isOverview()).isTrue();
        assertThat(directLines()).hasSize(2);

        bench.model.look(bench.model.viewport().zoomedTo(1));
        for (String rack : List.of("r1", "r2")) {
            bench.model.session().commit(Spots.fold(bench.design(), List.of(bench.id(Rack.class, rack))));
            assertThat(directLines()).hasSize(2);
        }
    }

    @Test
    void theCableIsSelectedAtItsFarPortAndDeletedAtBothEnds() {
        Pointer far = bench.at(ring().route().getLast());
        bench.press(far).finish(far);

        bench.model.session().commit(bench.model.links().removal(bench.model.links().selected().orElseThrow()));

        assertThat(DirectCable.all(bench.design().topology())).hasSize(1);
        assertThat(bench.get(Host.class, "ctl2").ports().get(1).through()).isEmpty();
    }

    @Test
    void aClickFailsTheCableAndEitherPortMarksIt() {
        Pointer bend = bench.at(ring().route().get(2));
        assertThat(ProbeTarget.at(bench.model, bend.x(), bend.y()).cable()).contains(Part.port(ctl1, 2));

        CableStates states = CableStates.of(bench.design().topology(), Set.of(Part.port(ctl2, 2)), CableChanges.NONE);
        assertThat(directLines()).extracting(states::of).containsExactlyInAnyOrder(CableState.FAILED, CableState.NORMAL);
    }
}
