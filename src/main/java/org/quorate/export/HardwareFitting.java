package org.quorate.export;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.quorate.analysis.Facts;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.Legend;
import org.quorate.drawing.LegendFoot;
import org.quorate.drawing.NamedBoxes;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Overlay;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.View;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Containment;
import org.quorate.layout.Excerpt;
import org.quorate.layout.Packing;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Design;
import org.quorate.model.Diagram;
import org.quorate.model.ElementId;
import org.quorate.simulate.Placement;
import org.quorate.simulate.StartState;
import org.quorate.text.Count;

/// Fits the Hardware view into an area. It draws the arrangement of the window at the zoom at which the smallest text is
/// readable, and limits it to the framed objects or collapses the racks if that zoom would hide too much.
final class HardwareFitting {

    /// These must be identifiable, or the picture is unreadable.
    private static final Set<Kind> ESSENTIAL = EnumSet.of(Kind.SITE, Kind.RACK, Kind.SWITCH, Kind.HOST);
    /// Below this zoom, a failure is easier to follow in an excerpt.
    private static final double LEAST_WHOLE = 0.5;
    /// Lines and marks reach beyond the boxes, so the first zoom can be too large. A correction can also change the level of detail.
    private static final int MOST_CORRECTIONS = 6;

    /// The sizes of text that a step is tried with, as multiples of the least size.
    private static final List<Double> ENLARGEMENTS = List.of(1.75, 1.5, 1.25);

    private final HardwarePicture picture;
    private final Design design;
    private final Facts facts;
    private final ExportOptions options;
    private final PictureArea area;
    private final Placement placement;
    private final Scene own;
    private final PictureArea free;

    HardwareFitting(HardwarePicture picture, Design design, Facts facts, ExportOptions options, PictureArea area) {
        this.picture = picture;
        this.design = design;
        this.facts = facts;
        this.options = options;
        this.area = area;
        placement = StartState.of(facts).present();
        own = Scene.of(design, facts, placement);
        free = area.shortened(foot(HardwarePicture.legend(own, options)).map(group -> group.bounds().height()).orElse(0.0));
    }

    private Optional<Group> foot(Optional<Legend> legend) {
        DisplayList nothing = new DisplayList(View.at(1), new Rect(0, 0, area.bounds().width(), 0), List.of());
        return legend.map(present -> LegendFoot.untitled(nothing, own, present).groups().getFirst());
    }

    FittedPicture fit() {
        Containment whole = Containment.of(design.withDiagram(Diagram.EMPTY), facts, placement);
        Set<ElementId> framed = AffectedObjects.framed(picture.step(), options, area);
        Containment excerpt = Excerpt.around(framed, whole, design.topology());
        boolean hasExcerpt = excerpt.root().count(Kind.HOST) > 0 || (!options.select().isEmpty() && !excerpt.root().children().isEmpty());
        List<Supplier<FittedPicture>> forms = new ArrayList<>();
        if (hasExcerpt && !options.select().isEmpty()) {
            addForms(forms, excerpt);
            return FittedPicture.firstReadable(forms);
        }
        boolean omitsHosts = excerpt.root().count(Kind.HOST) < whole.root().count(Kind.HOST);
        boolean isLarge = hasExcerpt && zoom(own) < LEAST_WHOLE;
        if (isLarge && omitsHosts) {
            addForms(forms, excerpt);
        } else {
            forms.add(() -> drawn(own));
            // Stored positions can be too far apart for a readable picture.
            addForms(forms, whole);
        }
        FittedPicture usual = FittedPicture.firstReadable(forms);
        boolean needsCables = options.look().overlay() != Overlay.NONE || picture.step().filter(AffectedObjects::involvesNetwork)
                .isPresent();
        if (framed.isEmpty() || !options.select().isEmpty() || needsCables) {
            return usual;
        }
        return enlarged(laidOut(Excerpt.withoutNetwork(isLarge ? excerpt : whole, framed)), framed, usual).orElse(usual);
    }

    /// Returns the picture with the largest text that names as many of the framed objects as the usual one.
    private Optional<FittedPicture> enlarged(Scene scene, Set<ElementId> framed, FittedPicture usual) {
        Set<ElementId> wanted = named(usual);
        wanted.retainAll(framed);
        for (double factor : ENLARGEMENTS) {
            FittedPicture larger = drawn(scene, factor);
            if (larger.isReadable() && named(larger).containsAll(wanted)) {
                return Optional.of(larger);
            }
        }
        return Optional.empty();
    }

    private static Set<ElementId> named(FittedPicture fitted) {
        Set<ElementId> named = new HashSet<>();
        for (FittedPicture.Target target : fitted.targets()) {
            target.id().element().filter(_ -> target.isNamed()).ifPresent(named::add);
            target.service().ifPresent(named::add);
        }
        return named;
    }

    /// A VM that is one row names a service which has no box.
    private static Optional<ElementId> namedService(Placed box, ZoomedArrangement seen) {
        boolean isRowWithOneService = box.kind() == Kind.VM && box.isClosed() && box.box().children().size() == 1;
        boolean isNamed = isRowWithOneService && (seen.view().isFull() || !seen.heading(box).remark().isEmpty());
        return isNamed ? box.box().children().getFirst().id().element() : Optional.empty();
    }

    private void addForms(List<Supplier<FittedPicture>> forms, Containment boxes) {
        forms.add(() -> drawn(laidOut(boxes)));
        forms.add(() -> drawn(laidOut(Excerpt.withRacksCollapsed(boxes, design.topology()))));
    }

    private Scene laidOut(Containment boxes) {
        return new Scene(design.withDiagram(Diagram.EMPTY), facts, Packing.arrange(boxes, Diagram.EMPTY), List.of());
    }

    private double zoom(Scene scene) {
        return free.zoom(scene.arrangement().bounds());
    }

    private View view(double zoom) {
        return View.at(zoom).in(free.bounds().width() / free.bounds().height());
    }

    private FittedPicture drawn(Scene normal) {
        return drawn(normal, 1);
    }

    /// @param enlargement of the least size of text
    private FittedPicture drawn(Scene normal, double enlargement) {
        PictureArea room = free.withLargerText(enlargement);
        LinkSet links = HardwarePicture.links(options);
        Drawing drawing = picture.drawing(normal, options).showing(links);
        double zoom = room.zoom(drawing.scene().arrangement().bounds());
        DisplayList list = drawing.list(view(zoom), links);
        for (int i = 0; i < MOST_CORRECTIONS && room.zoom(list.bounds()) < zoom; i++) {
            zoom = room.zoom(list.bounds()) * (1 - 0.005 * (i + 1));
            list = drawing.list(view(zoom), links);
        }
        Scene scene = drawing.scene();
        NamedBoxes names = NamedBoxes.of(scene, list);
        ZoomedArrangement seen = scene.seen(list.view());
        List<FittedPicture.Target> targets = seen.boxes().stream().filter(box -> box.id().element().isPresent())
                .filter(box -> box.kind() != Kind.TRAY && box.kind() != Kind.FENCE_STRIP)
                .map(box -> new FittedPicture.Target(box.id(), box.bounds(), names.named().contains(box.id()), namedService(box, seen)))
                .toList();
        Optional<Group> legend = foot(HardwarePicture.legend(own, options, list));
        FittedPicture fitted = FittedPicture.of(list, targets, legend, area.withLargerText(enlargement)).omitting(omitted(scene));
        boolean hasAllNames = scene.arrangement().boxes().stream().filter(box -> ESSENTIAL.contains(box.kind()))
                .allMatch(box -> names.identified().contains(box.id()));
        boolean isShrunk = list.view().zoom() > zoom;
        return hasAllNames && !isShrunk ? fitted : fitted.unreadable();
    }

    private String omitted(Scene scene) {
        int all = hosts(own);
        int shown = hosts(scene);
        return shown == all ? "" : "Showing %d of %s.".formatted(shown, Count.of(all, "host"));
    }

    private static int hosts(Scene scene) {
        return scene.arrangement().find(BoxId.ROOT).orElseThrow().box().count(Kind.HOST);
    }
}
