package org.quorate.export;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Shape;
import org.quorate.layout.BoxId;
import org.quorate.layout.Rect;
import org.quorate.model.ElementId;

/// A view that fills a [PictureArea]. Positions and sizes are in the area's pixels.
///
/// @param targets      the objects that can be selected, each after the one around it
/// @param omitted      a sentence on what the picture leaves out; empty: it only folds
/// @param smallestText the smallest font size
/// @param isReadable   whether the picture has all its names, and no text is too small
public record FittedPicture(List<Group> groups, List<Target> targets, String omitted, double smallestText, boolean isReadable) {

    private static final double ROUNDING = 0.01;

    /// @param isNamed whether the picture shows the object's name
    /// @param service the only service of a VM that is one row, if the row names it
    public record Target(BoxId id, Rect bounds, boolean isNamed, Optional<ElementId> service) {

        public Target(BoxId id, Rect bounds, boolean isNamed) {
            this(id, bounds, isNamed, Optional.empty());
        }
    }

    public FittedPicture {
        groups = List.copyOf(groups);
        targets = List.copyOf(targets);
    }

    /// Scales a list into the middle of an area.
    ///
    /// @param targets in the units of the list
    /// @param legend  at the origin, in pixels; it takes the foot of the area
    public static FittedPicture of(DisplayList list, List<Target> targets, Optional<Group> legend, PictureArea area) {
        PictureArea free = area.shortened(legend.map(group -> group.bounds().height()).orElse(0.0));
        double scale = free.scale(list.bounds());
        double x = Math.rint(free.bounds().centerX() - list.bounds().centerX() * scale);
        double y = Math.rint(free.bounds().centerY() - list.bounds().centerY() * scale);
        List<Group> groups = new ArrayList<>();
        list.groups().forEach(group -> groups.add(placed(group, x, y, scale)));
        double smallest = groups.stream().flatMap(group -> group.shapes().stream())
                .mapToDouble(shape -> shape instanceof Shape.Text text ? text.font().size() : Double.MAX_VALUE).min()
                .orElse(Double.MAX_VALUE);
        legend.ifPresent(group -> groups.add(placed(group, free.bounds().x(), free.bounds().bottom(), 1)));
        List<Target> placedTargets =
                targets.stream().map(target -> new Target(target.id(), placed(target.bounds(), x, y, scale), target.isNamed(), target
                        .service())).toList();
        return new FittedPicture(groups, placedTargets, "", smallest, smallest >= area.leastText() - ROUNDING);
    }

    /// Returns the first readable form, or else the one with the largest text.
    public static FittedPicture firstReadable(List<Supplier<FittedPicture>> forms) {
        List<FittedPicture> tried = new ArrayList<>();
        for (Supplier<FittedPicture> form : forms) {
            tried.add(form.get());
            if (tried.getLast().isReadable()) {
                return tried.getLast();
            }
        }
        return tried.stream().max(Comparator.comparingDouble(FittedPicture::smallestText)).orElseThrow();
    }

    public FittedPicture omitting(String sentence) {
        return new FittedPicture(groups, targets, sentence, smallestText, isReadable);
    }

    FittedPicture unreadable() {
        return new FittedPicture(groups, targets, omitted, smallestText, false);
    }

    /// Returns the innermost target at a point.
    public Optional<Target> at(double x, double y) {
        return targets.reversed().stream().filter(target -> target.bounds().contains(x, y)).findFirst();
    }

    private static Group placed(Group group, double x, double y, double scale) {
        List<Shape> shapes = group.shapes().stream().map(shape -> shape.placed(x, y, scale)).toList();
        return new Group(group.id(), group.name(), group.layer(), placed(group.bounds(), x, y, scale), shapes);
    }

    private static Rect placed(Rect rect, double x, double y, double scale) {
        return new Rect(x + rect.x() * scale, y + rect.y() * scale, rect.width() * scale, rect.height() * scale);
    }
}
