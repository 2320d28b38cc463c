package org.quorate.app.edit;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.FixedDesigns;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.app.view.canvas.CanvasView;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Host;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Network;
import org.quorate.model.Note;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Rack;
import org.quorate.model.SharedStorage;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;

/// What a paste says of that which does not come along.
@ExtendWith(WindowExtension.class)
class PastingTest {

    @Test
    void anotherDesignIsToldWhatWasNotCopied(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.select(window.design().topology().all(Rack.class).map(Rack::id).toArray(ElementId[]::new));
        window.run(Command.COPY);
        window.open(Designs.cluster().resource("mail").design());
        window.run(Command.PASTE);
        assertThat(window.design().topology().named(Host.class, "node1")).isPresent();
        assertThat(window.labels("#not-copied .label")).singleElement().asString().startsWith("Not copied: ")
                .contains("networks", "virtual machines", "services", "SBD settings").doesNotContain("feed", "PDU", "host");
        window.commit(Edit.rename(window.design().topology().named(Host.class, "node1").orElseThrow().id(), "other"));
        assertThat(window.labels("#not-copied .label")).isEmpty();
    }

    @Test
    void whatHoldsForTheCopyWithoutNamingItIsNamed(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.run(Command.SELECT_ALL);
        window.run(Command.COPY);
        window.open(Design.EMPTY);
        window.run(Command.PASTE);
        assertThat(window.labels("#not-copied .label")).singleElement().asString().contains("location constraint vms-on-cluster-nodes",
                "Corosync settings", "cluster properties", "resource defaults", "scenarios");
    }

    @Test
    void anAddressThatIsTakenInTheOtherDesignIsNamed(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.select(ElementId.of("node3"));
        window.run(Command.COPY);
        window.open(Designs.cluster().nodes(2).addresses("node1", "10.0.0.13").design());
        window.run(Command.PASTE);
        assertThat(window.labels("#not-copied .label")).singleElement().asString()
                .startsWith("10.0.0.13 is already in use, so the copy has the next free address.");
    }

    @Test
    void fencingByWatchdogsThatCannotComeAlongIsNamed(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.select(ElementId.of("rack-a"));
        window.run(Command.COPY);
        window.open(Designs.cluster().resource("mail").design());
        window.run(Command.PASTE);
        assertThat(window.labels("#not-copied .label")).singleElement().asString().contains("fl-node1-3",
                "the copy has no watchdog fencing");
    }

    @Test
    void aNetworkThatWentWhileAHostWasCutIsNamed(TestWindow window) throws Exception {
        Path file = Files.copy(Path.of("src/test/resources/fixed-designs/two-node-qdevice.yaml"), window.home().resolve("pair.yaml"));
        window.open(file);
        Frames.until(() -> window.design().topology().named(Host.class, "node2").isPresent());
        window.select(window.design().topology().named(Host.class, "node2").orElseThrow().id());
        window.run(Command.CUT);
        window.run(Command.SAVE);
        Files.writeString(file, Files.readString(file).replace("ring1", "ringx"));
        window.run(Command.RELOAD);
        Frames.until(() -> window.design().topology().named(Network.class, "ringx").isPresent());
        window.run(Command.PASTE);
        assertThat(window.labels("#gone-since-the-cut .label")).anyMatch(text -> text.contains("network ring1"));
    }

    @Test
    void itsOwnDesignMissesNothing(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.select(window.design().topology().named(Rack.class, "rack-a").orElseThrow().id());
        window.run(Command.CUT);
        window.run(Command.PASTE);
        window.run(Command.PASTE);
        assertThat(window.design().topology().all(Rack.class)).hasSize(4);
        assertThat(window.session().steps()).last().asString().startsWith("Paste a copy of ");
        assertThat(window.labels("#not-copied .label")).isEmpty();
    }

    @Test
    void whatWasCutAndHasLostItsNameComesAsACopyAndSaysSo(TestWindow window) throws Exception {
        window.open(Designs.cluster().nodes(2).resource("web1").resource("web2").order("web1", "web2").design());
        window.select(Designs.id("web1"));
        window.run(Command.CUT);
        window.commit(Edit.rename(Designs.id("web2"), "web1"));
        window.run(Command.PASTE);
        assertThat(window.design().topology().all(Primitive.class)).hasSize(2);
        assertThat(window.design().topology().all(OrderConstraint.class)).isEmpty();
        assertThat(window.labels("#not-copied .label")).singleElement().asString()
                .startsWith("Another object now has this name, so the object was pasted as a copy").contains("Not copied: order");
    }

    @Test
    void whatIsMadeWhileANodeIsCutLeavesItsNameAddressesAndListsToIt(TestWindow window) throws Exception {
        window.open(FixedDesigns.named("two-node-qdevice"));
        Design before = window.design();
        window.select(ElementId.of("node2"));
        window.run(Command.CUT);
        window.select(ElementId.of("node1"));
        window.run(Command.DUPLICATE);
        window.select(ElementId.of("rack-a"));
        window.run(Command.INSERT_CLUSTER_NODE);
        window.select(ElementId.of("rack-b"));
        window.run(Command.PASTE);
        assertThat(window.design().scenarios()).isEqualTo(before.scenarios());
        assertThat(window.design().topology().all(ClusterNode.class)).extracting(ClusterNode::name).containsExactly("node1", "node2",
                "node3", "node4");
        assertThat(window.design().topology().all(ClusterNode.class).flatMap(node -> node.addresses().stream())).doesNotHaveDuplicates();
        assertThat(window.design().topology().named(Primitive.class, "watchdog").orElseThrow().parameter("pcmk_host_list").orElseThrow())
                .contains("node1", "node2", "node3");
    }

    @Test
    void aCutIsStillAMoveAfterTheFileWasReadAgain(TestWindow window) throws Exception {
        Path file = window.open(TestWindow.threeNodes());
        Design before = window.design();
        window.select(before.topology().named(Host.class, "node2").orElseThrow().id());
        Frames.after(() -> {
            window.actions().run(Command.CUT);
            assertThat(window.labels(".note .label")).contains("The cut also removes 1 scenario until you paste into this design.");
        });
        window.run(Command.SAVE);
        window.dialogs().willAnswer("Discard");
        window.open(file);
        Frames.until(() -> window.session().isUntouched());
        window.run(Command.PASTE);
        assertThat(window.design().topology().all(FencingLevel.class))
                .containsExactlyElementsOf(before.topology().all(FencingLevel.class).toList());
        assertThat(window.design().scenarios()).isEqualTo(before.scenarios());
    }

    @Test
    void commentsThatAReloadHasTakenFromWhatWasCutAreShown(TestWindow window) throws Exception {
        Path file = window.open(TestWindow.threeNodes());
        Files.writeString(file, Files.readString(file).replaceFirst("(?m)^( *)- name: remote1$", "$1# serial 4711\n$0"));
        window.run(Command.RELOAD);
        window.settle();
        window.select(ElementId.of("remote1"));
        window.run(Command.CUT);
        window.run(Command.SAVE);
        window.run(Command.RELOAD);
        window.settle();
        window.run(Command.PASTE);
        assertThat(window.labels(".note .label")).anyMatch(text -> text.contains("were not restored:") && text.contains("serial 4711"));
    }

    private static void cutAndPaste(TestWindow window, String into, String... names) throws Exception {
        window.open(TestWindow.read(Path.of("src/test/resources/fixed-designs/stretched-two-site.yaml")));
        window.commit(Edit.put("Add", List.of(VirtualMachine.named(ElementId.of("vm"), "vm").withHost(Optional.of(id(window, "node1"))),
                new SharedStorage(ElementId.of("san-1"), "san-1", Optional.empty(), Optional.empty(), List.of(), List.of(), List.of()))));
        window.moveTo(new Point2D(300, 985));
        window.select(Stream.of(names).map(name -> id(window, name)).toArray(ElementId[]::new));
        window.run(Command.CUT);
        window.select(id(window, into));
        window.run(Command.PASTE);
    }

    private static ElementId id(TestWindow window, String name) {
        return window.design().topology().named(Element.class, name).orElseThrow().id();
    }

    private static Object home(TestWindow window, String name, String component) {
        return Components.get((Record) window.design().topology().named(Element.class, name).orElseThrow(), component);
    }

    @ParameterizedTest
    @CsvSource({"node1, place, rack-s1", "vm, host, node2", "rack-n1, site, south", "feed-a-n, site, south", "pdu-n11, rack, rack-s1",
            "sw-1-n, place, south", "san-1, place, rack-s1", "qnetd-1, place, north", "qnetd-1, place, rack-n2"})
    void whatWasCutGoesWhereItIsPasted(String name, String component, String into, TestWindow window) throws Exception {
        cutAndPaste(window, into, name);
        assertThat(home(window, name, component)).isEqualTo(Optional.of(id(window, into)));
        assertThat(window.labels("#not-moved .label")).isEmpty();
    }

    @Test
    void ofSeveralKindsEachGoesThereAndWhatIsInsideStaysInside(TestWindow window) throws Exception {
        cutAndPaste(window, "south", "rack-n1", "node1", "ring1", "qnetd-1");
        assertThat(home(window, "rack-n1", "site")).isEqualTo(Optional.of(id(window, "south")));
        assertThat(home(window, "qnetd-1", "place")).isEqualTo(Optional.of(id(window, "south")));
        assertThat(home(window, "node1", "place")).isEqualTo(Optional.of(id(window, "rack-n1")));
    }

    @ParameterizedTest
    @CsvSource({"pdu-n11, A PDU must be in a rack", "vm, A virtual machine must run on a host"})
    void whatCannotGoThereSaysWhy(String name, String reason, TestWindow window) throws Exception {
        cutAndPaste(window, "south", name);
        assertThat(window.labels("#not-moved .label")).containsExactly("Pasted at the original location. " + reason + ".");
    }

    @Test
    void whatTheClusterPlacesPrefersTheSelectedNode(TestWindow window) throws Exception {
        window.open(Designs.cluster().nodes(2).resource("web").design());
        window.moveTo(new Point2D(300, 985));
        window.select(Designs.id("web"));
        window.run(Command.CUT);
        window.select(id(window, "node2"));
        window.run(Command.PASTE);
        assertThat(window.labels("#not-moved .label")).isEmpty();
        assertThat(window.design().topology().all(LocationConstraint.class)).extracting(Element::name)
                .containsExactly("location-web-node2-100");
    }

    @Test
    void aSecondQuorumDeviceIsRefusedWithTheReason(TestWindow window) throws Exception {
        cutAndPaste(window, "north", "qnetd-1");
        Frames.after(() -> {
            window.actions().run(Command.PASTE);
            assertThat(window.labels(".note .label"))
                    .anyMatch(text -> text.startsWith("qnetd-1 was not pasted. A design can have only one"));
        });
    }

    @Test
    void newNamesAmongThoseThatStayAreTold(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.select(ElementId.of("rack-a"));
        window.run(Command.COPY);
        window.open(Designs.cluster().nodes(2).design());
        window.run(Command.PASTE);
        assertThat(window.design().topology().named(Host.class, "node3")).isPresent();
        assertThat(window.labels("#not-copied .label")).singleElement().asString().contains("New names: node3 for node1");
    }

    @ParameterizedTest
    @CsvSource({"east", "memo"})
    void aSiteOrNoteComesToThePointer(String name, TestWindow window) throws Exception {
        window.open(TestWindow.read(Path.of("src/test/resources/fixed-designs/stretched-two-site.yaml")));
        window.commit(Edit.put("Add", new Note(ElementId.of("memo"), "memo", "Mind the gap")));
        window.settle();
        ElementId id = id(window, name);
        CanvasView canvas = window.lookup("#canvas").query();
        window.select(id);
        window.run(Command.CUT);
        window.settle();
        Point2D at = new Point2D(canvas.getWidth() * 0.6, canvas.getHeight() - 60);
        window.moveTo(canvas.localToScreen(at));
        Point2D world = new Point2D(canvas.model().viewport().worldX(at.getX()), canvas.model().viewport().worldY(at.getY()));
        window.run(Command.PASTE);
        assertThat(window.design().diagram().spot(id).flatMap(spot -> spot.at())).get()
                .matches(point -> world.distance(point.x(), point.y()) < 60);
    }

    @Test
    void aNetworkSaysThatItHasNoPlace(TestWindow window) throws Exception {
        cutAndPaste(window, "south", "ring1");
        assertThat(window.labels("#not-moved .label")).singleElement().asString().contains("A network appears in the diagram only");
    }

    @Test
    void aDuplicateNamesTheServicesThatStayInTheOriginal(TestWindow window) throws Exception {
        window.open(Designs.cluster().hosts(2).guest("vm1", "g1").resource("web").location("web", "g1", "100")
                .location("web", "node1", "50").design());
        window.select(window.design().topology().all(VirtualMachine.class).findFirst().orElseThrow().id());
        window.run(Command.DUPLICATE);
        assertThat(window.labels("#not-copied .label")).singleElement().asString().startsWith("Not copied: web.");
    }
}
