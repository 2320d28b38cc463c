package org.quorate.export;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.Legend;
import org.quorate.drawing.LegendFoot;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Overlay;
import org.quorate.drawing.scene.Prospect;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.View;
import org.quorate.drawing.state.Standings;
import org.quorate.drawing.state.StandingsReading;
import org.quorate.layout.BoxId;
import org.quorate.layout.Rect;
import org.quorate.model.Design;
import org.quorate.model.Diagram.Point;
import org.quorate.model.ElementId;
import org.quorate.simulate.StartState;
import org.quorate.simulate.whatif.playback.Snapshot;

/// Draws the Hardware view at the picture's scale. A selection limits it to a [PictureSelection].
///
/// @param step the what-if step; empty: normal operation
/// @param labelsPorts whether ports have their labels without the Network overlay, too
public record HardwarePicture(Optional<Snapshot> step, boolean labelsPorts) implements ViewPicture {

    public static final HardwarePicture NORMAL = new HardwarePicture(Optional.empty());
    public static final HardwarePicture LABELLED = new HardwarePicture(Optional.empty(), true);
    /// How far the marks of a box may reach beyond it, in world units.
    private static final double MARKS = 16;

    public HardwarePicture(Optional<Snapshot> step) {
        this(step, false);
    }

    @Override
    public Drawn draw(Design design, Facts facts, ExportOptions options) {
        Drawing drawing = drawing(Scene.of(design, facts, StartState.of(facts).present()), options);
        View view = View.at(Math.min(1, options.look().scale())).withSpare(step.isPresent());
        DisplayList list = selected(drawing, view, links(options), options.select());
        long objects = drawing.scene().arrangement().boxes().stream().filter(placed -> placed.id().isElement()).count();
        Optional<Legend> legend = legend(drawing.scene(), options, list);
        DisplayList explained = legend.map(present -> LegendFoot.under(list, drawing.scene(), present)).orElse(list);
        return new Drawn(explained, "Cluster design with " + objects + " objects");
    }

    @Override
    public FittedPicture fit(Design design, Facts facts, ExportOptions options, PictureArea area) {
        return new HardwareFitting(this, design, facts, options, area).fit();
    }

    /// Returns the drawing of a scene at the step, with the overlay.
    Drawing drawing(Scene plain, ExportOptions options) {
        Scene normal = options.look().overlay() == Overlay.NETWORK ? plain.withPortsFirst() : labelsPorts ? plain.withPortLabels() : plain;
        Scene scene = step.map(normal::at).orElse(normal).marking(options.look().marks()).showing(links(options));
        Standings standings = step.map(now -> StandingsReading.at(scene.arrangement(), now)).orElse(Standings.NONE);
        Drawing drawing = step.isEmpty() ? new Drawing(scene, new BundledFonts())
                : new Drawing(scene, new BundledFonts(), new Prospect(standings, Optional.empty()));
        return drawing.lighting(drawing.lit(options.look().overlay()));
    }

    static LinkSet links(ExportOptions options) {
        return new LinkSet(Set.copyOf(options.select()), options.look().overlay().kinds());
    }

    /// Returns the longest legend that a picture of a scene can need, if the options ask for one.
    static Optional<Legend> legend(Scene scene, ExportOptions options) {
        if (!options.look().legend()) {
            return Optional.empty();
        }
        Overlay overlay = options.look().overlay();
        return Optional.of(overlay == Overlay.NONE ? Legend.general(scene, !options.look().marks().isEmpty()) : Legend.of(overlay));
    }

    /// The same for one picture. The legend of an overlay stays whole, because it also says what is absent.
    static Optional<Legend> legend(Scene scene, ExportOptions options, DisplayList drawn) {
        return legend(scene, options).map(all -> options.look().overlay() == Overlay.NONE ? all.limitedTo(drawn) : all);
    }

    /// Returns the part of a drawing that shows some objects.
    public static DisplayList selected(Drawing drawing, View asked, LinkSet links, List<ElementId> selected) {
        DisplayList list = drawing.list(asked, links);
        View view = list.view();
        PictureSelection selection = new PictureSelection(drawing, view, selected);
        if (selection.isWhole()) {
            return list;
        }
        List<Link> lines = drawing.lines(view, links);
        Set<BoxId> ofLines = lines.stream().flatMap(link -> drawing.look(link, view)).map(Group::id).collect(Collectors.toSet());
        List<Rect> areas = selection.areas();
        List<Group> groups = new ArrayList<>();
        for (Group group : list.groups()) {
            if (!ofLines.contains(group.id()) && areas.stream().anyMatch(area -> area.grown(MARKS).contains(group.bounds()))) {
                groups.add(group);
            }
        }
        Rect bounds = areas.stream().reduce(Rect::union).orElseThrow();
        for (Link link : selection.links(lines).stream().sorted(Comparator.comparing(Link::faint).reversed()).toList()) {
            drawing.look(link, view).forEach(groups::add);
            double end = link.end() == Link.End.QUESTION ? MARKS / 2 : 0;
            for (Point corner : link.route()) {
                bounds = bounds.union(new Rect(corner.x(), corner.y(), end, 0));
            }
        }
        groups.sort(Comparator.comparing(Group::layer));
        return new DisplayList(view, bounds, groups);
    }
}
