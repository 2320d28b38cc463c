package org.quorate.export.svg;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.drawing.services.ServicesDiagram;
import org.quorate.drawing.services.ServicesDrawing;
import org.quorate.export.ExportOptions;
import org.quorate.export.ViewPicture;
import org.quorate.finding.Finding;
import org.quorate.layout.services.RowCache;
import org.quorate.layout.services.ServiceOptions;
import org.quorate.model.Design;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.text.Count;

/// Draws the Services view. A selection limits it to the selected resources and their dependencies.
///
/// @param findings the findings that are marked, and that take stacks out of folds
/// @param step     the what-if step; empty: normal operation
public record ServicesPicture(ServiceOptions choices, List<Finding> findings, Optional<Snapshot> step) implements ViewPicture {

    /// all lanes expanded, in normal operation
    public static final ServicesPicture WHOLE = new ServicesPicture(ServiceOptions.WHOLE, List.of(), Optional.empty());

    public ServicesPicture {
        findings = List.copyOf(findings);
    }

    @Override
    public Drawn draw(Design design, Facts facts, ExportOptions options) {
        ServiceOptions shown = options.select().isEmpty() ? choices
                : choices.showing(ServiceOptions.Show.RELATED, Set.copyOf(options.select())).withLanes(false);
        ServicesDiagram diagram =
                new ServicesDiagram(facts, findings.isEmpty() ? options.look().marks() : findings, shown, new RowCache());
        ServicesDrawing drawing = new ServicesDrawing(step.map(diagram::at).orElse(diagram), Set.of(), ServicesDrawing.Use.PICTURE);
        return new Drawn(options.look().legend() ? drawing.withLegend(drawing.list(), design.title()) : drawing.list(),
                "Dependencies of "
                        + Count.of(diagram.outline().graph().boxes().stream().mapToInt(box -> box.resources().size()).sum(), "resource"));
    }
}
