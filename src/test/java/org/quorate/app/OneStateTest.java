package org.quorate.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import javafx.scene.control.TextField;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.action.Command;
import org.quorate.app.view.canvas.CanvasView;
import org.quorate.app.view.canvas.state.Picture;
import org.quorate.app.view.cluster.ClusterView;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.cluster.ClusterDiagram;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.View;
import org.quorate.model.ClusterNode;
import org.quorate.model.Switch;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.found.FoundBanner;
import org.quorate.simulate.found.FoundState;

/// Every part of the window describes the same state of a degraded cluster. In lost-node.xml, node2 has crashed, and remote1 with app
/// has no fence device.
@ExtendWith(WindowExtension.class)
class OneStateTest {

    private TestWindow window;

    @BeforeEach
    void keep(TestWindow shown) {
        window = shown;
    }

    private void open(UnaryOperator<String> change) throws Exception {
        String cib = change.apply(Files.readString(Path.of("src/test/resources/cases/recovery/lost-node.xml")));
        window.open(Files.writeString(window.home().resolve("cib.xml"), cib));
        Frames.until(() -> window.design().topology().all(ClusterNode.class).count() == 3);
        window.run(Command.VIEW_CLUSTER);
        window.openPanel("quorum");
        window.select(window.session().facts().nodes().find("node1").orElseThrow().element());
        window.settle();
    }

    private void assertQuorum(String state, String votes, String margin, List<Integer> votesOfNodes) {
        assertThat(window.lookup("#status-start").queryLabeled().getText()).isEqualTo("State: " + state);
        assertThat(window.labels("#found-state")).containsExactly(state + ":");
        assertThat(window.lookup("#status-quorum").query().getAccessibleText()).endsWith("%s votes, %s (assumed)".formatted(votes, margin));
        assertThat(window.labels("#quorum-verdict")).singleElement().asString().startsWith(state).contains(votes + " votes");
        assertThat(String.join(" ", window.labels("#sizing-votes .sizing-value")) + " " + window.labels("#sizing-votes .sizing-note")
                .getFirst())
                .isEqualTo("%s, %s (assumed)", votes, margin);
        assertThat(cluster().boxes().filter(box -> box.first().node().isClusterNode()).map(box -> cluster().votes(box.first())))
                .isEqualTo(votesOfNodes);
    }

    private void assertFencing() throws Exception {
        String fenced = "can be fenced, unless the BMC fails too";
        String none = "cannot be fenced: no enabled fence device targets remote1";
        window.openPanel("fencing");
        window.settle();
        assertThat(window.lookup("#status-fencing").query().getAccessibleText()).endsWith("3 of 4 can be fenced, not remote1");
        assertThat(window.labels(".matrix-verdict")).containsExactly(fenced, fenced, fenced,
                none);
        assertThat(cluster().boxes().map(box -> cluster().shield(box.first()).reason()))
                .containsExactlyInAnyOrderElementsOf(window.labels(".matrix-verdict"));
        assertThat(window.labels("#node-levels .label")).contains("node1 " + fenced + ".");
        window.openPanel("quorum");
    }

    private ClusterDiagram cluster() {
        return window.lookup("#cluster-view").queryAs(ClusterView.class).model().diagram().orElseThrow();
    }

    /// The names of the boxes in the Hardware view, with their marks.
    private List<String> hardware() {
        CanvasView canvas = window.lookup("#canvas").query();
        Picture picture = canvas.model().picture();
        Scene scene = new Scene(picture.design(), picture.facts(), picture.seen(View.at(1)), List.of());
        Drawing drawing = canvas.model().probe().map(probe -> new Drawing(scene, new BundledFonts(), probe.prospect(picture)))
                .orElseGet(() -> new Drawing(scene, new BundledFonts()));
        return drawing.list(View.at(1), LinkSet.NONE).groups().stream().map(Group::name).toList();
    }

    private void assertUncleanRemote() {
        assertThat(hardware()).anyMatch(name -> name.contains("remote1") && name.endsWith("unclean, cannot be fenced"))
                .anyMatch(name -> name.contains("app") && name.endsWith("blocked")).noneMatch(name -> name.contains("shut down"));
        assertThat(window.lookup("#canvas").queryAs(CanvasView.class).model().picture().arrangement().placement().node("app"))
                .contains("remote1");
    }

    @Test
    void quorumAndFencingHaveOneAnswerInBothStates() throws Exception {
        open(UnaryOperator.identity());

        assertThat(window.lookup("#found-headline").queryLabeled().getText())
                .isEqualTo("remote1 is unclean and cannot be fenced. node2 is unclean and waits for fencing.");
        assertThat(window.lookup("#found-next").queryLabeled().getText()).startsWith("Next, if fencing succeeds: Pacemaker fences node2")
                .contains("app stays blocked.");
        assertQuorum("As found", "2 of 3", "none spare", List.of(1, 0, 1));
        assertThat(window.labels("#quorum-losses .label")).contains("loses quorum").doesNotContain("keeps quorum");
        assertThat(window.labels("#node-failure .label")).contains("Quorum is lost: 1 of 3 votes (assumed).");
        assertThat(cluster().boxes().map(cluster()::title)).contains("remote1, remote node at node2: Unclean");
        assertFencing();

        window.fire("#found-switch");
        window.settle();

        assertQuorum("All nodes up", "3 of 3", "1 spare", List.of(1, 1, 1));
        assertThat(window.labels("#quorum-losses .label")).filteredOn("keeps quorum"::equals).hasSize(4);
        assertThat(window.labels("#node-failure .label")).contains("Quorum is kept: 2 of 3 votes (assumed).");
        assertThat(cluster().boxes().map(cluster()::title)).noneMatch(title -> title.contains("Unclean"));
        assertFencing();
    }

    @Test
    void aBareCibShowsOnlyWhatApplies() throws Exception {
        open(cib -> cib.replaceFirst("<cluster_property_set[^>]*>", "$0<nvpair id='own-name' name='cluster-name' value='shop'/>"));
        window.select();
        window.settle();

        assertThat(List.of("#status-cables", "#status-addresses", "#status-goals", "#status-start", "#tool-choice"))
                .noneMatch(id -> window.lookup(id).query().isVisible());
        assertThat(window.lookup(".text-field").queryAllAs(TextField.class)).filteredOn(field -> "shop".equals(field.getText())).hasSize(1);

        window.commit(Edit.put("Add switch", TestWindow.read(Path.of("samples/two-node-qdevice.yaml")).topology().all(Switch.class)
                .findFirst().orElseThrow()));

        assertThat(List.of("#status-cables", "#status-addresses")).allMatch(id -> window.lookup(id).query().isVisible());
        assertThat(window.lookup("#status-goals").query().isVisible()).isFalse();
    }

    @Test
    void aNarrowBannerCountsWhatItCannotName() throws Exception {
        open(UnaryOperator.identity());
        FoundState found = FoundState.of(window.session().facts()).orElseThrow();

        assertThat(FoundBanner.of(found, line -> !line.contains("remote1")).state())
                .isEqualTo("1 node is unclean and cannot be fenced. 1 node is unclean and waits for fencing.");
        assertThat(FoundBanner.of(found, line -> line.length() < 70).state())
                .isEqualTo("1 node is unclean and cannot be fenced. More in the details.");
        assertThat(FoundBanner.of(found, line -> !line.startsWith("Next")).state()).as("the second line has no room for it")
                .contains("app is blocked.");
    }

    @Test
    void theDetailsOfTheBannerSayWhatHappensNext() throws Exception {
        open(UnaryOperator.identity());

        window.fire("#found-details");

        assertThat(window.labels("#found-entries .label")).contains("What happens next")
                .anyMatch(text -> text.startsWith("Pacemaker fences node2"));
    }

    @Test
    void aLostQuorumIsLostEverywhereAndTheMissingFileCanBeAdded() throws Exception {
        open(cib -> cib.replace("have-quorum=\"1\"", "have-quorum='0'").replace("uname=\"node3\" in_ccm=\"true\" crmd=\"online\"",
                "uname='node3' in_ccm='false' crmd='offline'"));

        assertThat(window.lookup("#found-headline").queryLabeled().getText()).startsWith("The cluster has no quorum.");
        assertQuorum("As found", "1 of 3", "2 required", List.of(1, 0, 0));

        window.dialogs().willChoose(Files.writeString(window.home().resolve("corosync.conf"), """
                totem {
                  version: 2
                  cluster_name: lost-node
                }
                quorum {
                  provider: corosync_votequorum
                }
                """));
        window.fire("#quorum-add-file");
        Frames.until(() -> window.lookup("#compare-import").tryQuery().isPresent());
        window.settle();
        window.fire("#compare-import");
        Frames.until(() -> window.session().facts().origins().corosync());
        window.settle();

        assertThat(window.lookup("#status-quorum").query().getAccessibleText()).endsWith("lost: 1 of 3 votes, 2 required");
    }

    @Test
    void whatIfBeginsWithThePendingFencing() throws Exception {
        open(UnaryOperator.identity());
        window.run(Command.VIEW_HARDWARE);
        assertThat(window.labels("#canvas-state .label")).startsWith("State: As found").contains("blocked");
        assertUncleanRemote();

        window.run(Command.WHAT_IF_MODE);
        window.settle();

        assertUncleanRemote();
        assertThat(window.labels("#consequences .label")).contains("node2 is unclean and waits for fencing.",
                "Has quorum: 2 of 3 votes, none spare, assuming default settings.", "Pending recovery", "Recovery steps", "app is blocked.")
                .doesNotContain("No node waits for fencing");
        assertThat(window.lookup("#status-mode-3").queryLabeled().getText()).isEqualTo("1 of 2 unclean nodes cannot be fenced");

        window.fail("node3");

        assertUncleanRemote();
        assertThat(window.labels("#consequences .label")).contains("The pending actions come first", "remote1 stays unclean");
    }
}
