package org.quorate.drawing.scene;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;

/// Joins blocks into nested rows and columns, as they lie at the detailed level. The result keeps their order and, as far as their least
/// sizes allow, their proportions.
final class Slices {
    private static final int BISECTIONS = 20;

    private final List<Block> parts;
    private final boolean isRow;
    private final Rect world;
    /// The lengths along the axis: the first part, the gap after it, the second part, and so on.
    private final double[] least;
    private final double[] natural;

    private Slices(List<Block> parts, boolean isRow, Block.Gaps gaps) {
        this.parts = parts;
        this.isRow = isRow;
        world = parts.stream().map(Block::world).reduce(Rect::union).orElseThrow();
        least = new double[2 * parts.size() - 1];
        natural = new double[least.length];
        for (int i = 0; i < parts.size(); i++) {
            Block part = parts.get(i);
            least[2 * i] = isRow ? part.width() : part.height();
            natural[2 * i] = end(part, isRow) - start(part, isRow);
            if (i > 0) {
                least[2 * i - 1] = gaps.between(parts.get(i - 1), part, isRow);
                natural[2 * i - 1] = Math.max(0, start(part, isRow) - end(parts.get(i - 1), isRow));
            }
        }
    }

    /// Cuts the blocks into rows wherever it can, as racks are arranged.
    ///
    /// @param blocks at least one
    static Block inRows(List<Block> blocks, Block.Gaps gaps) {
        return of(blocks, false, gaps);
    }

    /// Cuts the blocks into columns wherever it can, so that cards above each other have one width.
    static Block inColumns(List<Block> blocks, Block.Gaps gaps) {
        return of(blocks, true, gaps);
    }

    private static Block of(List<Block> blocks, boolean prefersColumns, Block.Gaps gaps) {
        if (blocks.size() == 1) {
            return blocks.getFirst();
        }
        boolean isRow = prefersColumns;
        List<List<Block>> runs = runs(blocks, isRow);
        if (runs.size() == 1) {
            isRow = !isRow;
            runs = runs(blocks, isRow);
        }
        if (runs.size() == 1) {
            // The blocks interlock, so no straight cut exists.
            isRow = spread(blocks, Rect::centerX) > spread(blocks, Rect::centerY);
            runs = halves(blocks, isRow ? Rect::centerX : Rect::centerY);
        }
        return new Slices(runs.stream().map(run -> of(run, prefersColumns, gaps)).toList(), isRow, gaps).block();
    }

    /// Returns the blocks in one column, wherever they are at the detailed level.
    static Block column(List<Block> blocks, double gap) {
        double width = blocks.stream().mapToDouble(Block::width).max().orElseThrow();
        double least = blocks.stream().mapToDouble(Block::height).sum();
        double gaps = (blocks.size() - 1) * gap;
        Rect world = blocks.stream().map(Block::world).reduce(Rect::union).orElseThrow();
        return new Block(world, width, least + gaps, Block.Spacing.NONE, (area, boxes) -> {
            double y = area.y();
            for (Block block : blocks) {
                double height = block.height() * (area.height() - gaps) / least;
                block.fill(new Rect(area.x(), y, area.width(), height), boxes);
                y += height + gap;
            }
        });
    }

    private static double start(Block block, boolean isRow) {
        return isRow ? block.world().x() : block.world().y();
    }

    private static double end(Block block, boolean isRow) {
        return isRow ? block.world().right() : block.world().bottom();
    }

    /// Divides the blocks at each gap that crosses all of them.
    private static List<List<Block>> runs(List<Block> blocks, boolean isRow) {
        List<List<Block>> runs = new ArrayList<>();
        double reached = Double.NEGATIVE_INFINITY;
        for (Block block : blocks.stream().sorted(Comparator.comparingDouble(each -> start(each, isRow))).toList()) {
            if (start(block, isRow) >= reached) {
                runs.add(new ArrayList<>());
            }
            runs.getLast().add(block);
            reached = Math.max(reached, end(block, isRow));
        }
        return runs;
    }

    private static double spread(List<Block> blocks, ToDoubleFunction<Rect> middle) {
        DoubleSummaryStatistics middles = blocks.stream().map(Block::world).mapToDouble(middle).summaryStatistics();
        return middles.getMax() - middles.getMin();
    }

    private static List<List<Block>> halves(List<Block> blocks, ToDoubleFunction<Rect> middle) {
        List<Block> sorted = blocks.stream().sorted(Comparator.comparingDouble(block -> middle.applyAsDouble(block.world()))).toList();
        return List.of(sorted.subList(0, sorted.size() / 2), sorted.subList(sorted.size() / 2, sorted.size()));
    }

    private Block block() {
        double along = Arrays.stream(least).sum();
        double across = parts.stream().mapToDouble(part -> isRow ? part.height() : part.width()).max().orElseThrow();
        Block.Spacing spacing = parts.stream().map(Block::spacing).max(Comparator.naturalOrder()).orElseThrow();
        return new Block(world, isRow ? along : across, isRow ? across : along, spacing, this::fill);
    }

    private void fill(Rect area, List<Placed> boxes) {
        double scale = scale(isRow ? area.width() : area.height());
        double position = isRow ? area.x() : area.y();
        for (int i = 0; i < least.length; i++) {
            double length = Math.max(least[i], scale * natural[i]);
            if (i % 2 == 0) {
                Block part = parts.get(i / 2);
                Rect across = atLeast(part, part.world().mapped(world, area), area);
                part.fill(isRow ? new Rect(position, across.y(), length, across.height())
                        : new Rect(across.x(), position, across.width(), length), boxes);
            }
            position += length;
        }
    }

    /// Enlarges a rectangle to the least size of a block, within an area.
    static Rect atLeast(Block block, Rect natural, Rect area) {
        double width = Math.max(block.width(), Math.min(natural.width(), area.width()));
        double height = Math.max(block.height(), Math.min(natural.height(), area.height()));
        double x = Math.max(area.x(), Math.min(natural.centerX() - width / 2, area.right() - width));
        double y = Math.max(area.y(), Math.min(natural.centerY() - height / 2, area.bottom() - height));
        return new Rect(x, y, width, height);
    }

    /// Returns the largest scale at which the lengths, each at least its least one, fit into a total.
    private double scale(double total) {
        double low = 0;
        double high = total / Math.max(1, Arrays.stream(natural).sum());
        for (int step = 0; step < BISECTIONS; step++) {
            double middle = (low + high) / 2;
            double sum = 0;
            for (int i = 0; i < least.length; i++) {
                sum += Math.max(least[i], middle * natural[i]);
            }
            if (sum <= total) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
