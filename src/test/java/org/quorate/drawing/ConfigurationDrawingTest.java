package org.quorate.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.EveryKind;
import org.quorate.analysis.Facts;
import org.quorate.designfile.DesignFile;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkKind;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.View;
import org.quorate.layout.Arrangement;
import org.quorate.layout.Box;
import org.quorate.layout.BoxId;
import org.quorate.layout.Containment;
import org.quorate.layout.Packing;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Bundle;
import org.quorate.model.ColocationSetConstraint;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Foreign;
import org.quorate.model.Score;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.Placement;

/// Bundles, sets of resources, tickets and tags on the canvas.
class ConfigurationDrawingTest {

    private static Drawing drawing(Design design) {
        Facts facts = Facts.of(design.topology());
        return new Drawing(new Scene(design, facts, Packing.arrange(Containment.of(design, facts, Placement.estimate(facts)), design.diagram()), List.of()),
                new BundledFonts());
    }

    private static Placed box(Arrangement arrangement, String element, String part) {
        return arrangement.find(BoxId.of(Designs.id(element), part)).orElseThrow();
    }

    private static List<String> links(Design design, LinkKind kind, String constraint) {
        return drawing(design).list(View.at(1), new LinkSet(Set.of(), EnumSet.of(kind))).groups().stream()
                .filter(group -> group.layer() == Group.Layer.LINKS && group.id().element().equals(Optional.of(Designs.id(constraint)))).map(Group::name).toList();
    }

    @Test
    void eachReplicaStandsWhereItsContainerRunsAndHoldsItsInstance() {
        Arrangement arrangement = drawing(EveryKind.design()).scene().arrangement();
        assertThat(Stream.of(0, 1, 2).map(i -> box(arrangement, "httpd-bundle", "httpd-bundle-" + i).parent()).distinct()).as("one replica on each node").hasSize(3);
        for (int i = 0; i < 3; i++) {
            Placed replica = box(arrangement, "httpd-bundle", "httpd-bundle-" + i);
            assertThat(replica.kind()).isEqualTo(Box.Kind.GROUP);
            assertThat(arrangement.find(replica.parent()).orElseThrow().kind()).isEqualTo(Box.Kind.HOST);
            assertThat(box(arrangement, "httpd", "httpd:" + i).parent()).isEqualTo(replica.id());
        }
        assertThat(texts(EveryKind.design())).contains("httpd-bundle-0", "httpd-bundle-2", "podman");
    }

    @Test
    void replicasThatFindNoNodeStandInTheTray() {
        Bundle four = Components.with(EveryKind.bundle(), "container", new Bundle.Container("podman", Map.of("image", "x", "replicas", "4")));
        Arrangement arrangement = drawing(Edit.put("More", four).apply(EveryKind.design())).scene().arrangement();
        assertThat(arrangement.find(box(arrangement, "httpd-bundle", "httpd-bundle-3").parent()).orElseThrow().kind()).isEqualTo(Box.Kind.TRAY);
    }

    @Test
    void groupsAndClonesOfWhatHasItsOwnBoxAreNotInTheTray() {
        Design design = Designs.cluster().hosts(2).fenceAt("one", "fence_ipmilan", "node1").group("devices", "one")
                .fenceAt("two", "fence_ipmilan", "node2").clone("copies", "two").guest("vm", "guest").group("machines", "vm").design();
        Facts facts = Facts.of(design.topology());
        Containment containment = Containment.of(design, facts, Placement.estimate(facts));
        assertThat(texts(design)).contains("guest").doesNotContain("Not placed");
        assertThat(containment.standIn(Designs.id("devices"))).isPresent().isEqualTo(containment.standIn(Designs.id("one")));
    }

    @Test
    void setsAreLinksBetweenThoseThatDependOnEachOther() {
        Design design = EveryKind.design();
        assertThat(links(design, LinkKind.ORDER, "sequence")).containsExactlyInAnyOrder("ip before db", "db before web");
        assertThat(links(design, LinkKind.COLOCATION, "together")).containsExactlyInAnyOrder("db with web", "web with ip", "web with app");
    }

    @Test
    void aSetThatIsKeptApartIsApartFromEachOther() {
        Design design = Designs.cluster().nodes(3).resource("a").resource("b").resource("c").with(new ColocationSetConstraint(Designs.id("constraint.s"), "s",
                Optional.of(new Score("-100")), Optional.empty(), List.of(EveryKind.set("a", "b", "c")), Foreign.NONE)).design();
        assertThat(links(design, LinkKind.APART, "constraint.s")).containsExactlyInAnyOrder("b apart from a", "c apart from a", "c apart from b");
    }

    @Test
    void aTicketAndATagAreSignsAtTheirResources() {
        List<Group> groups = drawing(EveryKind.design()).list(View.at(1), LinkSet.NONE).groups();
        assertThat(withIcon(groups, Icon.TICKET)).containsExactly("service db");
        assertThat(withIcon(groups, Icon.TAG)).containsExactlyInAnyOrder("service web", "service ip");
    }

    @Test
    void whatIsMadeFromATemplateShowsItsAgent() {
        assertThat(texts(EveryKind.design())).contains("apache");
    }

    private static List<String> texts(Design design) {
        return drawing(design).list(View.at(1), LinkSet.NONE).groups().stream().flatMap(group -> group.shapes().stream())
                .filter(Shape.Text.class::isInstance).map(shape -> ((Shape.Text) shape).text()).toList();
    }

    private static List<String> withIcon(List<Group> groups, Icon icon) {
        return groups.stream().filter(group -> group.shapes().stream().anyMatch(shape -> shape instanceof Shape.Glyph glyph && glyph.icon() == icon)).map(Group::name).toList();
    }

    @Test
    void aDiamondTouchesOneServiceAlone() throws Exception {
        Drawing drawing = drawing(DesignFile.read(Path.of("docs/screenshots/configuration.yaml")).design());
        View view = View.at(1);
        assertThat(drawing.lines(view, new LinkSet(Set.of(), EnumSet.of(LinkKind.COLOCATION)))).filteredOn(link -> link.end() == Link.End.DIAMOND)
                .isNotEmpty().allSatisfy(link -> {
                    Rect head = new Rect(link.route().getLast().x(), link.route().getLast().y(), 0, 0).grown(9);
                    assertThat(drawing.scene().seen(view).boxes()).as(link.caption())
                            .filteredOn(box -> box.kind() == Box.Kind.SERVICE || box.kind() == Box.Kind.GROUP)
                            .filteredOn(box -> box.bounds().overlaps(head)).allMatch(box -> link.ends().contains(box.id()));
                });
    }
}
