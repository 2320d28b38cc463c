package org.quorate.export.svg;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.drawing.cluster.ClusterDiagram;
import org.quorate.drawing.cluster.ClusterDrawing;
import org.quorate.drawing.shape.Group;
import org.quorate.export.AffectedObjects;
import org.quorate.export.ExportOptions;
import org.quorate.export.FittedPicture;
import org.quorate.export.PictureArea;
import org.quorate.export.ViewPicture;
import org.quorate.finding.Finding;
import org.quorate.layout.BoxId;
import org.quorate.layout.cluster.ClusterChoices;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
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
        ClusterDrawing drawing = new ClusterDrawing(diagram(facts, options, chosen(options)), Set.of());
        return new Drawn(options.look().legend() ? drawing.withLegend(design.title()) : drawing.list(),
                "Links, connections and fencing of " + Count.of(facts.nodes().all().size(), "node"));
    }

    /// Folds the unaffected guest and remote nodes, then omits the unaffected members, then the frames of the racks.
    @Override
    public FittedPicture fit(Design design, Facts facts, ExportOptions options, PictureArea area) {
        ClusterChoices own = chosen(options);
        Set<ElementId> framed = AffectedObjects.framed(step, options, area);
        ClusterChoices ungrouped = own.withGroupBy(ClusterChoices.GroupBy.NONE);
        List<Supplier<FittedPicture>> forms = new ArrayList<>();
        Stream.of(own, own.reduced(Set.of()), own.reduced(framed), ungrouped.reduced(framed)).distinct()
                .forEach(form -> forms.add(() -> fitted(diagram(facts, options, form), options, area)));
        return FittedPicture.firstReadable(forms);
    }

    private ClusterChoices chosen(ExportOptions options) {
        return options.select().isEmpty() ? choices : choices.withRevealed(options.select());
    }

    private ClusterDiagram diagram(Facts facts, ExportOptions options, ClusterChoices form) {
        return new ClusterDiagram(facts, findings.isEmpty() ? options.look().marks() : findings, form, step);
    }

    private static FittedPicture fitted(ClusterDiagram diagram, ExportOptions options, PictureArea area) {
        ClusterDrawing drawing = new ClusterDrawing(diagram, Set.of());
        List<FittedPicture.Target> targets = diagram.layout().spots().stream()
                .filter(spot -> !spot.box().isFold() && !spot.box().isOutline())
                .map(spot -> new FittedPicture.Target(BoxId.of(spot.box().first().machine()), spot.bounds(), true)).toList();
        Optional<Group> legend = options.look().legend() ? drawing.legend(area.bounds().width(), "") : Optional.empty();
        FittedPicture fitted = FittedPicture.of(drawing.list(), targets, legend, area);
        int all = diagram.facts().nodes().clusterNodes().size();
        long shown = diagram.boxes().filter(box -> box.kind() == Node.Kind.CLUSTER).count();
        if (shown == all) {
            return fitted;
        }
        // A frame without any member shows nothing, however large its text is.
        return shown == 0 ? new FittedPicture(fitted.groups(), targets, "", 0, false)
                : fitted.omitting("Showing %d of %s.".formatted(shown, Count.of(all, "cluster node")));
    }
}
