package org.quorate.export.svg;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.drawing.services.ServicesDiagram;
import org.quorate.drawing.services.ServicesDrawing;
import org.quorate.drawing.shape.Group;
import org.quorate.export.AffectedObjects;
import org.quorate.export.ExportOptions;
import org.quorate.export.FittedPicture;
import org.quorate.export.PictureArea;
import org.quorate.export.ViewPicture;
import org.quorate.finding.Finding;
import org.quorate.layout.BoxId;
import org.quorate.layout.services.RowCache;
import org.quorate.layout.services.ServiceOptions;
import org.quorate.layout.services.Vertex;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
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
        ServicesDiagram diagram = diagram(facts, options, chosen(options), new RowCache());
        ServicesDrawing drawing = drawing(diagram);
        return new Drawn(options.look().legend() ? drawing.withLegend(drawing.list(), design.title()) : drawing.list(),
                "Dependencies of "
                        + Count.of(diagram.outline().graph().boxes().stream().mapToInt(box -> box.resources().size()).sum(), "resource"));
    }

    /// Folds identical stacks, then omits the resources that are unrelated to the affected ones, then collapses the lanes.
    @Override
    public FittedPicture fit(Design design, Facts facts, ExportOptions options, PictureArea area) {
        ServiceOptions own = chosen(options);
        ServiceOptions folded = own.withExpanded(own.expanded(), false);
        Set<ElementId> framed = AffectedObjects.framed(step, options, area);
        ServiceOptions related = framed.isEmpty() ? folded : folded.showing(ServiceOptions.Show.RELATED, framed).withLanes(false);
        RowCache cache = new RowCache();
        List<Supplier<FittedPicture>> forms = new ArrayList<>();
        Stream.of(own, folded, related, related.withLanes(true)).distinct()
                .forEach(form -> forms.add(() -> fitted(diagram(facts, options, form, cache), options, area)));
        return FittedPicture.firstReadable(forms);
    }

    private ServiceOptions chosen(ExportOptions options) {
        return options.select().isEmpty() ? choices
                : choices.showing(ServiceOptions.Show.RELATED, Set.copyOf(options.select())).withLanes(false);
    }

    private ServicesDiagram diagram(Facts facts, ExportOptions options, ServiceOptions form, RowCache cache) {
        return new ServicesDiagram(facts, findings.isEmpty() ? options.look().marks() : findings, form, cache);
    }

    private ServicesDrawing drawing(ServicesDiagram diagram) {
        return new ServicesDrawing(step.map(diagram::at).orElse(diagram), Set.of(), ServicesDrawing.Use.PICTURE);
    }

    private FittedPicture fitted(ServicesDiagram diagram, ExportOptions options, PictureArea area) {
        ServicesDrawing drawing = drawing(diagram);
        List<FittedPicture.Target> targets = new ArrayList<>();
        for (Vertex box : diagram.outline().graph().boxes()) {
            diagram.layout().box(box.key()).filter(_ -> !box.isFold() && diagram.state(box).isPresent())
                    .ifPresent(bounds -> targets.add(new FittedPicture.Target(BoxId.of(box.ids().getFirst()), bounds, true)));
        }
        Optional<Group> legend = options.look().legend() ? drawing.legend(area.bounds().width()) : Optional.empty();
        FittedPicture fitted = FittedPicture.of(drawing.list(), targets, legend, area);
        boolean isFiltered = diagram.outline().options().show() == ServiceOptions.Show.RELATED;
        return isFiltered ? fitted.omitting("Showing only related resources.") : fitted;
    }
}
