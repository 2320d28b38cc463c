package org.quorate.export.svg;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.drawing.cluster.ClusterDiagram;
import org.quorate.drawing.cluster.ClusterDrawing;
import org.quorate.export.ExportOptions;
import org.quorate.export.ViewPicture;
import org.quorate.finding.Finding;
import org.quorate.layout.cluster.ClusterChoices;
import org.quorate.model.Design;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.text.Count;

/// Draws the Cluster view. Selected nodes are drawn outside their folds.
///
/// @param findings the findings that are marked, and that take nodes out of folds
/// @param step     the what-if step; empty for normal operation
public record ClusterPicture(ClusterChoices choices, List<Finding> findings, Optional<Snapshot> step) implements ViewPicture {

    public static final ClusterPicture NORMAL = new ClusterPicture(ClusterChoices.INITIAL, List.of(), Optional.empty());

    public ClusterPicture {
        findings = List.copyOf(findings);
    }

    @Override
    public Drawn draw(Design design, Facts facts, ExportOptions options) {
        ClusterDrawing drawing =
                new ClusterDrawing(new ClusterDiagram(facts, findings.isEmpty() ? options.look().marks() : findings,
                        options.select().isEmpty() ? choices : choices.withRevealed(options.select()), step), Set.of());
        return new Drawn(options.look().legend() ? drawing.withLegend(design.title()) : drawing.list(),
                "Links, connections and fencing of " + Count.of(facts.nodes().all().size(), "node"));
    }
}
