package org.quorate.layout;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.DoubleStream;
import org.quorate.layout.Laid.Child;

/// Adds boxes to the columns of a host without moving the boxes that are there.
///
/// @param top where the columns begin
/// @param gap between the boxes of a column
record HostColumns(double top, double gap) {

    /// Height that each column adds to the limit from which the host grows sideways.
    private static final double HEIGHT_PER_COLUMN = 280;

    List<Child> join(List<Child> there, List<Laid> newcomers) {
        List<Child> children = new ArrayList<>(there);
        newcomers.forEach(laid -> children.add(place(laid, children)));
        return children;
    }

    /// The highest free place of any column. A new column pushes the neighbouring hosts aside, so it is the last resort.
    private Child place(Laid laid, List<Child> taken) {
        double pitch = Sizes.VM_WIDTH + Sizes.VM_GAP;
        double right = taken.stream().mapToDouble(Child::right).max().orElse(0);
        int columns = Math.max(1, (int) Math.round((right - Sizes.PADDING) / pitch));
        Child highest = DoubleStream.iterate(Sizes.PADDING, x -> x + pitch).limit(columns).mapToObj(x -> inColumn(laid, x, taken))
                .min(Comparator.comparingDouble(Child::y)).orElseThrow();
        boolean isTower = highest.y() - top > HEIGHT_PER_COLUMN * columns;
        return isTower ? inColumn(laid, Sizes.PADDING + columns * pitch, taken) : highest;
    }

    private Child inColumn(Laid laid, double x, List<Child> taken) {
        return DoubleStream.concat(DoubleStream.of(top), taken.stream().mapToDouble(child -> child.bottom() + gap)).sorted()
                .mapToObj(y -> new Child(laid, x, y))
                .filter(child -> taken.stream().noneMatch(other -> other.rect().overlaps(child.rect().grown(gap - 1)))).findFirst()
                .orElseThrow();
    }
}
