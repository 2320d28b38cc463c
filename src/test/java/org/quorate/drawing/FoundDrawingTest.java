package org.quorate.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.Facts;
import org.quorate.drawing.cluster.ClusterDiagram;
import org.quorate.drawing.cluster.ClusterDrawing;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.services.ServicesDiagram;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.View;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.layout.cluster.ClusterChoices;
import org.quorate.layout.services.RowCache;
import org.quorate.layout.services.ServiceOptions;
import org.quorate.model.Design;
import org.quorate.simulate.Placement;
import org.quorate.simulate.StartState;
import org.quorate.simulate.Status;

/// The pictures of an imported CIB that lacks corosync.conf and hardware.
class FoundDrawingTest {

    private record Imported(Design design, Facts facts) {}

    private static Imported imported(String file, UnaryOperator<String> change, boolean isEdited) throws Exception {
        List<NamedText> files = List.of(new NamedText("cib.xml", change.apply(Files.readString(Path.of("src/test/resources/cases",
                file)))));
        Design design = Importer.read(files, false).design();
        return new Imported(design, Facts.of(design.topology(), Importer.status(files).map(cib -> new Status(cib, false, isEdited))));
    }

    private static List<String> chips(Facts facts) {
        ServicesDiagram diagram = new ServicesDiagram(facts, List.of(), ServiceOptions.INITIAL, new RowCache());
        return diagram.outline().graph().boxes().stream().flatMap(box -> diagram.state(box).stream())
                .flatMap(state -> state.chips().stream()).map(chip -> chip.text()).toList();
    }

    @Test
    void aNodeWithAFenceDeviceHasNoQuestionMark() throws Exception {
        Imported lost = imported("recovery/lost-node.xml", UnaryOperator.identity(), false);
        DisplayList hardware = new Drawing(Scene.of(lost.design(), lost.facts(), Placement.drawn(lost.facts())), new BundledFonts())
                .list(View.at(1), LinkSet.NONE);
        DisplayList cluster =
                new ClusterDrawing(new ClusterDiagram(lost.facts(), List.of(), ClusterChoices.INITIAL, Optional.empty()), Set.of()).list();

        for (DisplayList picture : List.of(hardware, cluster)) {
            List<Shape> shapes = picture.groups().stream().flatMap(group -> group.shapes().stream()).toList();
            Stream<Icon> icons = shapes.stream().filter(Shape.Glyph.class::isInstance).map(shape -> ((Shape.Glyph) shape).icon());
            assertThat(icons).doesNotContain(Icon.UNKNOWN).filteredOn(Icon.HAS_FENCE_DEVICE::equals).hasSize(3);
            assertThat(shapes).noneMatch(shape -> shape instanceof Shape.Text text && text.text().equals("?"));
        }
    }

    @Test
    void anUncleanNodeHasNoVoteAndIsKeptInView() throws Exception {
        Imported lost = imported("recovery/lost-node.xml", UnaryOperator.identity(), false);
        DisplayList hardware = new Drawing(Scene.of(lost.design(), lost.facts(), Placement.drawn(lost.facts())), new BundledFonts())
                .list(View.at(0.7), LinkSet.NONE);
        ClusterDiagram cluster = new ClusterDiagram(lost.facts(), List.of(), ClusterChoices.INITIAL, Optional.empty());

        assertThat(hardware.groups().stream().flatMap(group -> group.shapes().stream()))
                .filteredOn(shape -> shape instanceof Shape.Text text && text.text().contains("1 vote")).hasSize(2);
        assertThat(cluster.landmarks()).as("the cluster nodes, node2 and remote1").hasSize(3);
    }

    @Test
    void theServicesViewMarksBlockedAndFailedResources() throws Exception {
        assertThat(chips(imported("recovery/lost-node.xml", UnaryOperator.identity(), false).facts())).containsExactly(
                "blocked on remote1");
        assertThat(chips(imported("status-calm.xml", cib -> cib.replace("rc-code=\"0\"", "rc-code=\"1\""), false).facts()))
                .contains("failed on n3");
    }

    @Test
    void aPendingMoveIsNotDrawnUnlessTheUserHasEditedTheDesign() throws Exception {
        UnaryOperator<String> ban = cib -> cib.replace("<constraints/>",
                "<constraints><rsc_location id='no' rsc='web' node='n3' score='-INFINITY'/></constraints>");
        Facts edited = imported("status-calm.xml", ban, true).facts();

        assertThat(Placement.drawn(imported("status-calm.xml", ban, false).facts()).node("web")).contains("n3");
        assertThat(Placement.drawn(edited).node("web")).contains("n2");
        assertThat(StartState.of(edited).caption()).isEqualTo("As found, with your changes applied");
    }
}
