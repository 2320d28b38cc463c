package org.quorate.export;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.drawing.BundledFonts;
import org.quorate.drawing.DisplayList;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.Group;
import org.quorate.drawing.Legend;
import org.quorate.drawing.LegendFoot;
import org.quorate.drawing.LinkSet;
import org.quorate.drawing.Overlay;
import org.quorate.drawing.Prospect;
import org.quorate.drawing.Scene;
import org.quorate.drawing.StandingsReading;
import org.quorate.drawing.View;
import org.quorate.drawing.ZoomedArrangement;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Design;
import org.quorate.simulate.Placement;
import org.quorate.simulate.whatif.playback.Snapshot;

/// Draws the Hardware view at the picture's scale. A selection limits it to the selected objects, their contents and their links.
///
/// @param step the what-if step; empty: normal operation
public record HardwarePicture(Optional<Snapshot> step) implements ViewPicture {

    public static final HardwarePicture NORMAL = new HardwarePicture(Optional.empty());

    @Override
    public Drawn draw(Design design, Facts facts, ExportOptions options) {
        Scene normal = Scene.of(design, facts, Placement.estimate(facts));
        Overlay overlay = options.look().overlay();
        LinkSet links = new LinkSet(Set.copyOf(options.select()), overlay.kinds());
        Scene scene = step.map(normal::at).orElse(normal).marking(options.look().marks()).showing(links);
        Drawing drawing = step
                .map(now -> new Drawing(scene, new BundledFonts(),
                        new Prospect(StandingsReading.at(scene.arrangement(), now), Optional.empty())))
                .orElseGet(() -> new Drawing(scene, new BundledFonts()));
        View view = View.at(Math.min(1, options.look().scale())).withSpare(step.isPresent());
        DisplayList list = selected(drawing.lighting(overlay.lit(drawing)).list(view, links), scene.seen(view), options);
        return new Drawn(
                options.look().legend()
                        ? LegendFoot.under(list, scene,
                                overlay == Overlay.NONE ? Legend.general(scene, !options.look().marks().isEmpty()) : overlay.legend())
                        : list,
                "Cluster design with " + scene.arrangement().boxes().stream().filter(placed -> placed.id().isElement()).count()
                        + " objects");
    }

    private static DisplayList selected(DisplayList list, ZoomedArrangement seen, ExportOptions options) {
        List<Rect> wanted = options.select().stream().flatMap(id -> seen.show(id).stream()).map(Placed::bounds).toList();
        if (wanted.isEmpty()) {
            return list;
        }
        Rect bounds = wanted.stream().reduce(Rect::union).orElseThrow();
        List<Group> groups =
                list.groups().stream().filter(group -> wanted.stream().anyMatch(rect -> rect.grown(16).contains(group.bounds()))).toList();
        return new DisplayList(list.view(), bounds, groups);
    }
}
