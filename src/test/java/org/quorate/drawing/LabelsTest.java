package org.quorate.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Overlay;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.drawing.shape.View;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Design;

/// Checks that every box can be told from the others, and that nothing covers its signs.
class LabelsTest {

    private static final TextMeasure FONTS = new BundledFonts();

    private static Drawing marked(Design design) {
        return new Drawing(Scene.of(design).marking(design.topology().elements().stream()
                .map(element -> new Finding("A", Severity.WARNING, "", List.of(element.id()), List.of(), List.of())).toList()), FONTS);
    }

    private static Stream<String> texts(Group group) {
        return group.shapes().stream().flatMap(shape -> shape instanceof Shape.Text text ? Stream.of(text.text()) : Stream.empty());
    }

    private static List<String> labels(Drawing drawing, Kind kind, double zoom) {
        View view = View.at(zoom);
        return drawing.scene().seen(view).boxes().stream().filter(placed -> placed.kind() == kind)
                .map(placed -> texts(drawing.group(placed, view)).findFirst().orElse("")).toList();
    }

    @ParameterizedTest
    @ValueSource(doubles = {1, 0.75, 0.71})
    void longNamesAreNeitherBlankNorAlike(double zoom) {
        Designs designs = Designs.cluster().nodes(3);
        for (String end : List.of("52540033df9c", "5254001f5f3c", "5254003f88b4", "525400ffc780")) {
            designs.fence("stonith-fence_ipmilan-" + end, "fence_ipmilan", "node1");
        }
        List.of("api", "conductor", "consoleauth", "scheduler").forEach(end -> designs.resource("openstack-nova-compute-cell-" + end));
        Drawing drawing = marked(designs.design());
        assertThat(labels(drawing, Kind.FENCE_DEVICE, zoom)).hasSize(4).doesNotContain("").doesNotHaveDuplicates();
        assertThat(labels(drawing, Kind.SERVICE, zoom)).hasSize(4).doesNotContain("").doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(doubles = {1, 0.6, 0.5, 0.46})
    void aFenceDeviceNeverHasTheNameOfItsNode(double zoom) {
        assertThat(labels(marked(Designs.cluster().nodes(3).fenceEach().design()), Kind.FENCE_DEVICE, zoom)).hasSize(3)
                .doesNotContain("", "node1", "node2", "node3");
    }

    @Test
    void theHiddenTextsAreThoseOfTheFullSize() {
        Drawing drawing = marked(Designs.cluster().nodes(2).fenceEach().resource("web", "ocf:heartbeat:nginx").design());
        Placed web = drawing.scene().arrangement().show(Designs.id("web")).orElseThrow();
        View far = View.at(0.6);
        assertThat(drawing.hiddenTexts(drawing.scene().seen(far).find(web.id()).orElseThrow(), far)).containsExactly("web", "nginx");
        assertThat(drawing.hiddenTexts(web, View.at(1))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(doubles = {1, 0.75, 0.6, 0.5})
    void fenceChipsCoverNoNeighbourAndNoPowerLetter(double zoom) {
        for (boolean inRack : List.of(false, true)) {
            Designs designs = Designs.cluster().hosts(6).fenceEach().rack("rack").feed("A").pdu("pdu", "A");
            for (int i = 1; i <= 6; i++) {
                designs.supplies("host" + i, "pdu");
                if (inRack) {
                    designs.place("host" + i, "rack");
                }
            }
            Drawing drawing = marked(designs.design());
            View view = View.at(zoom);
            // up to the first power letter
            double border = view.isFull() ? 12 : 8 / zoom;
            List<Rect> contents = drawing.scene().seen(view).boxes().stream().filter(placed -> placed.kind() == Kind.HOST)
                    .map(Placed::bounds)
                    .map(host -> new Rect(host.x() + border, host.y(), host.width() - border - view.unit() * 2, host.height())).toList();
            assertThat(drawing.links(view, new LinkSet(Set.of(), Overlay.FENCING.kinds()))).filteredOn(Group::isChip).hasSize(6)
                    .allSatisfy(chip -> assertThat(contents).noneMatch(chip.bounds().grown(-2)::overlaps));
        }
    }
}
