package org.quorate.app.view.canvas.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.FixedDesigns;
import org.quorate.analysis.Facts;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Selection;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.drawing.shape.View;
import org.quorate.layout.Box;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Design;
import org.quorate.model.Diagram.Spot;
import org.quorate.model.Host;
import org.quorate.model.Primitive;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;

class PictureTest {

    private final Design design = FixedDesigns.named("three-node-remotes-guests");
    private final Picture picture = Picture.of(design, Facts.of(design.topology()));

    @Test
    void finds_the_innermost_box_first() {
        Primitive web = design.topology().named(Primitive.class, "web-1").orElseThrow();
        Rect bounds = picture.arrangement().bounds(web.id()).orElseThrow();
        assertThat(picture.seen(View.at(1)).at(bounds.centerX(), bounds.centerY())).extracting(Placed::kind)
                .containsExactly(Box.Kind.SERVICE, Box.Kind.VM, Box.Kind.HOST, Box.Kind.RACK, Box.Kind.SITE);
        ZoomedArrangement afar = picture.seen(View.at(0.2));
        Rect seen = afar.show(web.id()).orElseThrow().bounds();
        assertThat(afar.at(seen.centerX(), seen.centerY())).extracting(Placed::kind)
                .containsExactly(Box.Kind.HOST, Box.Kind.TRAY, Box.Kind.RACK, Box.Kind.SITE);
    }

    @Test
    void a_tree_lists_parents_before_children() {
        VirtualMachine guest = design.topology().named(VirtualMachine.class, "guest1").orElseThrow();
        Placed placed = picture.arrangement().show(guest.id()).orElseThrow();
        assertThat(picture.tree(placed.id())).extracting(Placed::kind).containsExactly(Box.Kind.VM, Box.Kind.SERVICE);
    }

    @Test
    void a_moved_element_leaves_the_facts_as_they_are() {
        DesignSession session = new DesignSession(design, InstantSource.system());
        CanvasModel model = new CanvasModel(session, new Selection(session));
        Facts facts = model.picture().facts();
        session.commit(Edit.of("Move", before -> before.withDiagram(before.diagram().with(Map.of(design.topology().named(Host.class, "node1").orElseThrow().id(),
                Spot.at(40, 40))))));
        assertThat(model.next().get().facts()).isSameAs(facts);
        session.commit(Edit.remove("Delete", List.of(design.topology().named(Host.class, "node1").orElseThrow().id())));
        assertThat(model.next().get().facts()).isNotSameAs(facts);
    }

    @Test
    void a_canvas_catches_up_with_a_design_whose_picture_is_still_to_come() {
        DesignSession session = new DesignSession(design, InstantSource.system());
        CanvasModel model = new CanvasModel(session, new Selection(session));
        session.commit(Edit.remove("Delete", List.of(design.topology().named(Host.class, "node1").orElseThrow().id())));
        assertThat(model.picture().design()).isSameAs(design);
        model.catchUp();
        assertThat(model.picture().design()).isSameAs(session.design());
    }
}
