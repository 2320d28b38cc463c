package org.quorate.export.svg;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.quorate.analysis.Facts;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Palette;
import org.quorate.drawing.shape.View;
import org.quorate.export.HardwarePicture;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.simulate.StartState;

/// Draws single sites and racks of the Hardware view in full detail, each with the switches that it uses.
public final class PlacePictures {

    private static final double MARGIN = 4;

    private final Drawing drawing;

    /// @param width in pixels, as `height`
    public record Picture(String place, String svg, double width, double height) {}

    public PlacePictures(Design design, Facts facts) {
        drawing = new Drawing(Scene.of(design, facts, StartState.of(facts).present()).withPortLabels(), new BundledFonts());
    }

    /// Whether a picture of the whole design at a scale lacks labels of ports.
    public boolean areNeededAt(double scale) {
        return !drawing.labelsPorts(View.at(scale));
    }

    /// Returns a picture of each site with cables that fits, and else of each of its racks that fits. Returns none if there are too many.
    ///
    /// @param isLegible whether a picture of a width and height can be read on a page
    public List<Picture> of(BiPredicate<Double, Double> isLegible, int most) {
        Predicate<Rect> fits = bounds -> isLegible.test(bounds.width(), bounds.height());
        List<Placed> places = new ArrayList<>();
        addPlaces(BoxId.ROOT, fits, places);
        List<Picture> pictures = new ArrayList<>();
        for (Placed place : places.size() > most ? List.<Placed>of() : places) {
            ElementId id = place.id().element().orElseThrow();
            DisplayList list = HardwarePicture.selected(drawing, View.at(1), LinkSet.NONE, List.of(id));
            String name = drawing.group(place, View.at(1)).name();
            Rect page = list.bounds().grown(MARGIN);
            if (fits.test(page)) {
                String svg =
                        new SvgPainter(Palette.PRINT, 1, MARGIN, "place" + pictures.size() + "-").paint(list, name, "Cables of " + name);
                pictures.add(new Picture(name, svg.substring(svg.indexOf("<svg")), page.width(), page.height()));
            }
        }
        return pictures;
    }

    private void addPlaces(BoxId parent, Predicate<Rect> fits, List<Placed> places) {
        for (Placed place : drawing.scene().arrangement().children(parent)) {
            if (!place.box().isOpenPlace() || place.box().all().allMatch(box -> box.cabling().ports().isEmpty())) {
                continue;
            }
            if (fits.test(place.bounds().grown(MARGIN))) {
                places.add(place);
            } else {
                addPlaces(place.id(), fits, places);
            }
        }
    }
}
