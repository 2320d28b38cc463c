package org.quorate.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkKind;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Overlay;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.LocationConstraint;
import org.quorate.model.OrderConstraint;

/// Checks the lines and marks of clone instances.
public class InstanceDrawingTest {

    private static final TextMeasure FONTS = new BundledFonts();

    private static Designs clone(String address) {
        return Designs.cluster().nodes(3).fenceEach().resource("db", "ocf:pacemaker:Stateful").clone("db-clone", "db").resource("ip")
                .location("ip", address, "100");
    }

    public static Designs promoted(String node, String address) {
        return clone(address).meta("db-clone", "promotable", "true").location("db-clone", node, "INFINITY").change(LocationConstraint.class,
                "loc-db-clone-" + node, each -> org.quorate.model.Components.with(each, "role", Optional.of("Promoted")));
    }

    private static Drawing drawing(Designs designs) {
        return new Drawing(Scene.of(designs.design()), FONTS);
    }

    private static BoxId instanceOn(Drawing drawing, String node) {
        Placed host = drawing.scene().arrangement().show(Designs.id(node)).orElseThrow();
        return drawing.scene().arrangement().children(host.id()).stream().map(Placed::id).filter(id -> id.part().startsWith("db:"))
                .findFirst().orElseThrow();
    }

    private static Link line(Drawing drawing, LinkKind kind) {
        return drawing.lines(View.at(1), new LinkSet(Set.of(Designs.id("db-clone")), Set.of(kind))).getFirst();
    }

    private static List<BoxId> marked(Drawing drawing, double zoom, Set<LinkKind> overlay, Icon icon) {
        return drawing.list(View.at(zoom), new LinkSet(Set.of(), overlay)).groups().stream()
                .filter(group -> group.shapes().stream().anyMatch(shape -> shape instanceof Shape.Glyph glyph && glyph.icon() == icon))
                .map(Group::id).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"node1", "node2", "node3"})
    void aLineToACloneEndsAtTheInstanceOnTheSameNode(String node) {
        Drawing drawing = drawing(clone(node).colocation("ip", "db-clone", "INFINITY").order("db-clone", "ip"));
        assertThat(List.of(line(drawing, LinkKind.COLOCATION), line(drawing, LinkKind.ORDER))).allSatisfy(link -> {
            assertThat(link.ends()).contains(instanceOn(drawing, node));
            assertThat(link.faint()).as("the clone is selected").isFalse();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"node2", "node3"})
    void aLineToThePromotedRoleEndsAtThePromotedInstance(String node) {
        Drawing drawing = drawing(promoted(node, "node1").order("db-clone", "ip").colocation("ip", "db-clone", "1")
                .change(OrderConstraint.class, "ord-db-clone-ip", order -> order.withActions("promote", "start"))
                .change(ColocationConstraint.class, "col-ip-db-clone", colocation -> colocation.withWithRole(Optional.of("Master"))));
        assertThat(line(drawing, LinkKind.ORDER).ends()).contains(instanceOn(drawing, node));
        assertThat(line(drawing, LinkKind.COLOCATION).ends()).contains(instanceOn(drawing, node));
    }

    @ParameterizedTest
    @ValueSource(doubles = {1, 0.6, 0.4})
    void onlyThePromotedInstanceHasACrown(double zoom) {
        Drawing drawing = drawing(promoted("node2", "node1"));
        assertThat(marked(drawing, zoom, Set.of(), Icon.PROMOTED)).containsExactly(instanceOn(drawing, "node2"));
    }

    @Test
    void aDisabledCloneIsNotDrawnAsAFault() {
        Drawing drawing = drawing(clone("node1").meta("db-clone", "target-role", "Stopped"));
        Placed instance = drawing.scene().arrangement().show(Designs.id("db")).orElseThrow();
        assertThat(drawing.group(instance, View.at(1)).shapes()).extracting(Shape::ink).doesNotContain(Token.ERROR, Token.WARNING);
    }

    @Test
    void thePlacementOverlayPinsAResourceOnItsPreferredNodeAtEveryZoom() {
        Drawing drawing = drawing(clone("node2"));
        assertThat(List.of(1.0, 0.6, 0.4)).allSatisfy(zoom -> assertThat(marked(drawing, zoom, Overlay.PLACEMENT.kinds(), Icon.LOCATION))
                .containsExactly(BoxId.of(Designs.id("ip"), "pin")));
        assertThat(marked(drawing, 0.6, Set.of(), Icon.LOCATION)).isEmpty();
    }
}
