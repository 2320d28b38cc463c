package org.quorate.drawing.scene;

import java.util.List;
import java.util.function.BiConsumer;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;

/// A part of a layout in pixels. It has a least size, and remembers where it is at the detailed level.
///
/// @param world  its bounds at the detailed level, in world units
/// @param filler places its boxes in an area of at least the least size
record Block(Rect world, double width, double height, Spacing spacing, BiConsumer<Rect, List<Placed>> filler) {
    /// The kinds of lines for which the neighbours of a block leave room, from the least room to the most.
    enum Spacing {
        NONE, SITE_LINK, CABLES
    }

    /// Returns the distance between two blocks.
    interface Gaps {
        double between(Block first, Block second, boolean isRow);
    }

    /// Returns a block whose box fills its area.
    static Block of(Placed box, double width, double height) {
        return new Block(box.bounds(), width, height, Spacing.NONE, (area, boxes) -> boxes.add(box.at(area)));
    }

    Block with(Spacing other) {
        return new Block(world, width, height, other, filler);
    }

    /// Returns a block that stays in the middle of an area which exceeds its least size by more than a margin.
    Block limited(double across, double down) {
        return new Block(world, width, height, spacing, (area, boxes) -> {
            double wide = Math.min(area.width(), width + across);
            double high = Math.min(area.height(), height + down);
            fill(new Rect(area.centerX() - wide / 2, area.centerY() - high / 2, wide, high), boxes);
        });
    }

    /// Returns a block with free space on its right.
    Block withCorridor(double corridor) {
        return new Block(world, width + corridor, height, spacing,
                (area, boxes) -> fill(new Rect(area.x(), area.y(), area.width() - corridor, area.height()), boxes));
    }

    /// Returns a block with free space above it.
    Block below(double corridor) {
        return new Block(world, width, height + corridor, spacing,
                (area, boxes) -> fill(new Rect(area.x(), area.y() + corridor, area.width(), area.height() - corridor), boxes));
    }

    /// Returns this block above another one, which gets all further height.
    Block above(Block lower, double gap) {
        return new Block(world.union(lower.world), Math.max(width, lower.width), height + gap + lower.height, lower.spacing,
                (area, boxes) -> {
                    fill(new Rect(area.x(), area.y(), area.width(), height), boxes);
                    lower.fill(new Rect(area.x(), area.y() + height + gap, area.width(), area.height() - height - gap), boxes);
                });
    }

    /// Returns this block left of another one, which keeps its least size at the upper right.
    Block leftOf(Block right, double gap) {
        return new Block(world, width + gap + right.width, Math.max(height, right.height), spacing, (area, boxes) -> {
            fill(new Rect(area.x(), area.y(), area.width() - gap - right.width, area.height()), boxes);
            right.fill(new Rect(area.right() - right.width, area.y(), right.width, right.height), boxes);
        });
    }

    void fill(Rect area, List<Placed> boxes) {
        filler.accept(area, boxes);
    }
}
