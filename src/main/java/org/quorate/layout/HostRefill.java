package org.quorate.layout;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.layout.Laid.Child;

/// Fits other contents into a host without changing its size, and changes as little as possible.
///
/// @param seats the boxes that were in the host
record HostRefill(Placed host, List<Placed> seats) {

    private static final double TOP = Sizes.HOST_HEADER + 4;
    private static final double NARROWEST = 100;

    /// The VMs that are drawn as one row, without their services.
    private enum Compact {
        NONE, ARRIVALS, ALL
    }

    /// Tries the present columns, then narrower ones. Empty if the contents do not fit.
    Optional<Laid> with(Box contents) {
        int present = Math.max(1, (int) (room() / widestPitch()));
        return IntStream.rangeClosed(present, (int) (room() / (NARROWEST + Sizes.VM_GAP))).boxed()
                .flatMap(count -> Stream.of(Compact.values()).map(compact -> columns(contents, count, count == present, compact)))
                .filter(children -> bottom(children) <= host.bounds().height() - Sizes.foot(contents)).findFirst()
                .map(children -> laid(contents, children));
    }

    private Laid laid(Box contents, List<Child> children) {
        int spareRows = (int) ((host.bounds().height() - Sizes.foot(contents) - bottom(children)) / Sizes.SPARE_ROW);
        return new Laid(contents.withRows(Math.min(contents.rows(), spareRows)),
                host.footprint().width(), host.bounds().height(), children, false);
    }

    /// After a [Widening], the columns are wider than usual.
    private double widestPitch() {
        return seats.stream().mapToDouble(seat -> seat.bounds().width()).reduce(Sizes.VM_WIDTH, Math::max) + Sizes.VM_GAP;
    }

    private double room() {
        return host.bounds().width() - host.box().cabling().width() - Sizes.PADDING;
    }

    private List<Child> columns(Box contents, int count, boolean keepColumns, Compact compact) {
        double pitch = Math.min(widestPitch(), Math.floor(room() / count));
        double[] heights = new double[count];
        List<Child> children = new ArrayList<>();
        for (Box box : contents.children().stream().sorted(Comparator.comparingDouble(this::formerTop)).toList()) {
            Optional<Placed> seat = seat(box);
            int column = seat.filter(_ -> keepColumns)
                    .map(at -> Math.clamp(Math.round((at.bounds().x() - host.bounds().x() - Sizes.PADDING) / pitch), 0, count - 1))
                    .orElseGet(() -> IntStream.range(0, count).boxed().min(Comparator.comparingDouble(i -> heights[i])).orElse(0));
            boolean isRow = compact == Compact.ALL || seat.map(Placed::compact).orElse(compact == Compact.ARRIVALS);
            Laid laid = Machines.inMachine(box, pitch - Sizes.VM_GAP, isRow);
            children.add(new Child(laid, Sizes.PADDING + column * pitch, TOP + heights[column]));
            heights[column] += laid.height() + (laid.compact() ? Sizes.SERVICE_GAP : Sizes.VM_GAP);
        }
        return children;
    }

    private Optional<Placed> seat(Box box) {
        return seats.stream().filter(seat -> seat.id().equals(box.id())).findFirst();
    }

    private double formerTop(Box box) {
        return seat(box).map(at -> at.bounds().y()).orElse(Double.MAX_VALUE);
    }

    private static double bottom(List<Child> children) {
        return children.stream().mapToDouble(Child::bottom).max().orElse(TOP);
    }
}
