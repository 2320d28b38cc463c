package org.quorate.drawing.scene;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.Pixels;
import org.quorate.layout.Arrangement;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.NoteLines;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.layout.Sizes;

/// Gives notes the room for their texts below the detailed level, where a text no longer shrinks with the zoom. Sizes are in pixels.
public final class NoteSpace {

    public static final Font FONT = Font.text(11, Weight.REGULAR);
    public static final double PITCH = 14;
    public static final double PADDING = 4;
    /// A narrower note would have only one or two words in a line.
    private static final double NARROWEST = 130;
    private static final List<Double> WIDENINGS = List.of(1.0, 1.4, 2.0, 3.0);
    /// What a note shows while hosts have no names.
    private static final int EXCERPT_LINES = 3;
    private static final double GAP = 3;

    private NoteSpace() {
    }

    private static double leastWidth(String text) {
        return Math.min(NARROWEST, text.lines().mapToDouble(line -> Heading.width(line, FONT)).max().orElse(0) + 2 * PADDING + 1);
    }

    private static double height(String text, double width) {
        return NoteLines.of(text, width - 2 * PADDING, line -> Heading.width(line, FONT)).size() * PITCH + 2 * PADDING;
    }

    /// Returns the text that gets room.
    static String text(String whole, Detail detail) {
        List<String> lines = NoteLines.of(whole, NARROWEST - 2 * PADDING, line -> Heading.width(line, FONT));
        return detail.names(Kind.HOST) || lines.size() <= EXCERPT_LINES ? whole : String.join("\n", lines.subList(0, EXCERPT_LINES));
    }

    /// Returns the outermost site or rack on which a note lies. The overview plans no room for such a note, but looks for some afterwards.
    static Optional<Placed> ground(Placed note, Arrangement arrangement) {
        return arrangement.children(note.parent()).stream()
                .filter(box -> box.box().isOpenPlace() && box.bounds().contains(note.bounds().centerX(), note.bounds().centerY()))
                .findFirst();
    }

    /// Returns the notes that lie on sites and racks, near the same part of these in an overview.
    ///
    /// @param boxes of the overview, with the names of places, in world units
    static List<Placed> onPlaces(Cards cards, Arrangement arrangement, List<Placed> boxes, double zoom) {
        List<Rect> taken = new ArrayList<>(boxes.stream().filter(box -> !box.box().isOpenPlace()).map(Placed::bounds).toList());
        Rect all = boxes.stream().map(Placed::bounds).reduce(arrangement.bounds(), Rect::union);
        List<Placed> notes = new ArrayList<>();
        for (Placed note : arrangement.children(BoxId.ROOT)) {
            Placed ground = note.kind() == Kind.NOTE ? ground(note, arrangement).orElse(null) : null;
            if (ground != null) {
                Rect own = note.bounds();
                Placed drawn = boxes.stream().filter(box -> box.id().equals(ground.id())).findFirst().orElseThrow();
                Rect mapped = own.mapped(ground.bounds(), drawn.bounds());
                Rect wanted = new Rect(mapped.x(), mapped.y(), own.width(), own.height());
                notes.add(note.at(place(wanted, cards.noteText(note), taken, all, zoom)));
                taken.add(notes.getLast().bounds());
            }
        }
        return notes;
    }

    /// Returns a note for the overview. It is wide enough to keep its proportions.
    static Block block(Placed note, String text) {
        double width = leastWidth(text);
        double slope = Math.min(1, note.bounds().height() / note.bounds().width());
        while (width >= NARROWEST && height(text, width) > width * slope && height(text, 2 * width) < height(text, width)) {
            width += PITCH;
        }
        return Block.of(note, width, height(text, width));
    }

    /// Enlarges the notes among boxes that keep their positions. A note covers nothing that it leaves free at the detailed level.
    static List<Placed> enlarged(List<Placed> boxes, Zooms zooms, double zoom) {
        List<Placed> enlarged = new ArrayList<>(boxes);
        for (int i = 0; i < enlarged.size(); i++) {
            Placed note = enlarged.get(i);
            if (note.kind() == Kind.NOTE) {
                List<Rect> taken = obstacles(note, zooms, zoom);
                for (int other = 0; other < enlarged.size(); other++) {
                    if (boxes.get(other).kind() == Kind.NOTE && !boxes.get(other).bounds().overlaps(note.bounds())) {
                        taken.add(enlarged.get(other).bounds());
                    }
                }
                String text = zooms.directory().noteText(note.box());
                enlarged.set(i, note.at(place(note.bounds(), text, taken, zooms.arrangement().bounds(), zoom)));
            }
        }
        return List.copyOf(enlarged);
    }

    /// The cards, and the names of sites and racks.
    private static List<Rect> obstacles(Placed note, Zooms zooms, double zoom) {
        Arrangement arrangement = zooms.arrangement();
        List<Rect> obstacles = new ArrayList<>();
        for (Placed box : arrangement.boxes()) {
            boolean isInPlace = arrangement.find(box.parent()).orElseThrow().box().isOpenPlace();
            if (box.kind() == Kind.ROOT || box.kind() == Kind.NOTE || !isInPlace) {
                continue;
            }
            Rect at = box.bounds();
            Rect title = new Rect(at.x(), at.y(), Math.min(Sizes.TITLE, at.width()), Math.max(Sizes.HEADER, Pixels.TITLE / zoom));
            if (!(box.box().isOpenPlace() ? title : at).overlaps(note.bounds())) {
                obstacles.add(box.box().isOpenPlace() ? title : zooms.names().shown(box, zoom).bounds());
            }
        }
        return obstacles;
    }

    /// Tries the note's own width first, and growth to the right and down. If no growth has room, the note moves to the nearest free place.
    ///
    /// @param all the bounds of the picture, within which it prefers to move
    private static Rect place(Rect own, String text, List<Rect> taken, Rect all, double zoom) {
        List<Rect> sizes = new ArrayList<>();
        for (double widening : WIDENINGS) {
            double width = Math.max(own.width(), leastWidth(text) / zoom) * widening;
            Rect grown = new Rect(own.x(), own.y(), width, Math.max(own.height(), height(text, width * zoom) / zoom));
            double left = own.width() - grown.width();
            double up = own.height() - grown.height();
            for (Rect place : List.of(grown, grown.moved(left, 0), grown.moved(0, up), grown.moved(left, up))) {
                if (taken.stream().noneMatch(place::overlaps)) {
                    return place;
                }
            }
            sizes.add(grown);
        }
        List<Rect> places = new ArrayList<>();
        for (Rect size : sizes) {
            for (Rect obstacle : taken) {
                Rect kept = obstacle.grown(GAP / zoom);
                places.addAll(List.of(size.moved(kept.right() - size.x(), 0), size.moved(kept.x() - size.right(), 0),
                        size.moved(0, kept.bottom() - size.y()), size.moved(0, kept.y() - size.bottom())));
            }
        }
        places.sort(Comparator.comparing((Rect place) -> !all.contains(place))
                .thenComparingDouble(place -> Math.hypot(place.centerX() - own.centerX(), place.centerY() - own.centerY())));
        // The place below the lowest obstacle is always free.
        return places.stream().filter(place -> taken.stream().noneMatch(place::overlaps)).findFirst().orElseThrow();
    }
}
