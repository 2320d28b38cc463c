package org.quorate.drawing.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.sketch.Sketch;
import org.quorate.layout.Rect;
import org.quorate.layout.cluster.ClusterLayout;
import org.quorate.simulate.whatif.membership.PartitionOutcome;
import org.quorate.text.Count;

/// Outlines the partitions of a what-if step. Members keep their places, so a partition has one frame for each run of neighbours.
final class PartitionFrames {

    private PartitionFrames() {
    }

    static List<Group> draw(ClusterDiagram diagram) {
        List<Group> groups = new ArrayList<>();
        for (int index = 0; index < diagram.partitions().size(); index++) {
            PartitionOutcome partition = diagram.partitions().get(index);
            for (ClusterLayout.Row row : diagram.layout().rows()) {
                for (Rect run : runs(row, partition)) {
                    Sketch sketch = new Sketch();
                    Rect frame = run.grown(3);
                    Token ink = ink(partition);
                    sketch.add(new Shape.Frame(frame, ink, 2));
                    String label = label(index, partition, frame.width());
                    NodeSigns.chip(sketch, frame.right() - NodeSigns.width(label), row.above() ? frame.bottom() + 1 : frame.y() - 24, label,
                            partition.quorate() ? Token.OK_SOFT : Token.ERROR_SOFT, ink, ink);
                    groups.add(
                            sketch.group("partition " + groups.size(), description(index, partition), Group.Layer.MARKS, frame.grown(26)));
                }
            }
        }
        return groups;
    }

    private static List<Rect> runs(ClusterLayout.Row row, PartitionOutcome partition) {
        List<Rect> runs = new ArrayList<>();
        boolean open = false;
        for (ClusterLayout.Spot member : row.members()) {
            boolean inside = partition.nodes().contains(member.box().first().name());
            if (inside) {
                runs.add(open ? runs.removeLast().union(member.bounds()) : member.bounds());
            }
            open = inside;
        }
        return runs;
    }

    static Token ink(PartitionOutcome partition) {
        return partition.quorate() ? Token.OK : Token.ERROR;
    }

    static String description(int index, PartitionOutcome partition) {
        return "%s (%s, %d required)".formatted(verdict(index, partition), Count.of(partition.votes(), "vote"), partition.quorum());
    }

    private static String verdict(int index, PartitionOutcome partition) {
        return "Partition " + (index + 1) + (partition.quorate() ? ": quorum" : ": no quorum");
    }

    private static String label(int index, PartitionOutcome partition, double room) {
        return Stream.of(description(index, partition), verdict(index, partition)).filter(text -> NodeSigns.width(text) <= room).findFirst()
                .orElse("Partition " + (index + 1));
    }
}
