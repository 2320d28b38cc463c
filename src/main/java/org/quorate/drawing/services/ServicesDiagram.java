package org.quorate.drawing.services;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.drawing.sketch.LaidOut;
import org.quorate.finding.Finding;
import org.quorate.layout.Rect;
import org.quorate.layout.services.Edge;
import org.quorate.layout.services.Lane;
import org.quorate.layout.services.Measures;
import org.quorate.layout.services.RowCache;
import org.quorate.layout.services.ServiceLayout;
import org.quorate.layout.services.ServiceLayout.Row;
import org.quorate.layout.services.ServiceOptions;
import org.quorate.layout.services.ServiceOutline;
import org.quorate.layout.services.Vertex;
import org.quorate.model.Clone;
import org.quorate.model.ElementId;
import org.quorate.model.Group;
import org.quorate.model.Resource;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.Placement;
import org.quorate.simulate.StartState;
import org.quorate.simulate.explain.RootCause;
import org.quorate.simulate.explain.RootCauses;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.text.Abbreviations;

/// The Services view of a design, laid out, with the state of each box. Immutable.
public final class ServicesDiagram implements LaidOut {

    private static final int CALLOUTS_PER_LANE = 3;

    private final Facts facts;
    private final ServiceOutline outline;
    private final ServiceLayout layout;
    private final Map<String, BoxLook> boxes = new LinkedHashMap<>();
    private final Map<String, List<Finding>> findings;
    private final List<Callout> callouts = new ArrayList<>();
    private final List<FoldFrame> frames;
    private final Map<Edge, Rect> labels;
    private final List<String> notes;
    private final Placement placement;
    private final boolean isImported;

    /// Measures boxes before they have positions.
    private record Sizes(Facts facts, ServiceOutline outline, RootCauses causes) implements Measures {

        BoxContent content(Vertex box) {
            return BoxContent.of(box, facts, outline.options().expanded());
        }

        /// A fold needs room for its counts in what-if, when boxes must not move.
        @Override
        public double width(Vertex box) {
            return Math.max(content(box).width(), box.isFold() ? 184 : 0);
        }

        @Override
        public double height(Vertex box) {
            return content(box).height();
        }

        @Override
        public double labelWidth(Edge edge) {
            return LabelPlaces.width(edge);
        }

        @Override
        public Rect foot(Lane lane) {
            return Callout.space(causes(lane));
        }

        /// Returns the root causes with the most dependents. One without dependents gets a call-out only if it is alone in its lane.
        List<RootCause> causes(Lane lane) {
            List<RootCause> own = causes.all().stream()
                    .filter(cause -> outline.graph().showing(cause.resource().id())
                            .filter(box -> !box.isFold() && lane.vertices().contains(box)).isPresent())
                    .sorted(Comparator.comparingInt(cause -> -cause.dependents().size())).toList();
            return own.stream().filter(cause -> own.size() == 1 || !cause.dependents().isEmpty()).limit(CALLOUTS_PER_LANE).toList();
        }
    }

    public ServicesDiagram(Facts facts, List<Finding> found, ServiceOptions options, RowCache cache) {
        this.facts = facts;
        placement = Placement.drawn(facts);
        isImported = StartState.of(facts).isImported();
        outline = ServiceOutline.of(facts, placement, found, options);
        Sizes sizes = new Sizes(facts, outline, RootCauses.of(facts, placement));
        layout = ServiceLayout.of(outline, sizes, cache);
        findings = ServiceOutline.findings(facts, outline.graph(), found);
        BoxStates states = new BoxStates(facts, Instance.of(placement, facts), sizes.causes(), placement.unmanaged());
        Abbreviations names = names(facts, outline);
        outline.graph().boxes().forEach(box -> layout.box(box.key()).ifPresent(
                bounds -> boxes.put(box.key(), new BoxLook(box, bounds, sizes.content(box), states.of(box), findings(box), names))));
        for (Row row : layout.rows()) {
            List<RootCause> causes = row.collapsed() ? List.of() : sizes.causes(row.lane());
            for (int i = 0; i < causes.size(); i++) {
                callouts.add(Callout.below(causes.get(i), boundsOf(List.of(causes.get(i).resource().id())).orElseThrow(), row, i,
                        layout.boxes().values()));
            }
        }
        frames = outline.folds().stream().filter(fold -> outline.graph().vertex(fold.keys().getFirst()).isFold())
                .flatMap(fold -> FoldFrame.of(fold, layout).stream()).toList();
        LabelPlaces places = new LabelPlaces(layout.boxes().values());
        labels = new HashMap<>();
        layout.routes().stream().filter(route -> !route.edge().labels().isEmpty())
                .forEach(route -> labels.put(route.edge(), places.place(route)));
        notes = Placement.estimate(facts).waitsForFencing() ? List.of("Nothing starts until fencing is set up") : List.of();
    }

    private ServicesDiagram(ServicesDiagram normal, Snapshot step) {
        facts = normal.facts;
        placement = normal.placement;
        isImported = false;
        outline = normal.outline;
        layout = normal.layout;
        findings = Map.of();
        frames = normal.frames;
        labels = normal.labels;
        notes = normal.notes;
        BoxStates states = new BoxStates(facts, Instance.at(step), RootCauses.at(step), placement.unmanaged());
        normal.boxes.forEach((key, box) -> boxes.put(key,
                new BoxLook(box.vertex(), box.bounds(), box.content(), states.of(box.vertex()), List.of(), box.names())));
        normal.callouts.stream().filter(callout -> outline.graph().showing(callout.cause().resource().id()).flatMap(this::state)
                .filter(state -> !state.stopped().isEmpty()).isPresent()).forEach(callouts::add);
    }

    private static Abbreviations names(Facts facts, ServiceOutline outline) {
        List<String> names = new ArrayList<>();
        facts.nodes().all().forEach(node -> names.add(node.name()));
        for (Vertex box : outline.graph().boxes()) {
            box.resources().forEach(resource -> names.add(resource.name()));
            group(box, facts).map(Group::members).ifPresent(names::addAll);
        }
        return new Abbreviations(names);
    }

    /// Returns the diagram at a what-if step. No box moves.
    public ServicesDiagram at(Snapshot step) {
        return new ServicesDiagram(this, step);
    }

    /// Returns the group of a box that shows one group or one cloned group.
    public static Optional<Group> group(Vertex box, Facts facts) {
        return box.resources().stream().filter(_ -> !box.isFold()).findFirst()
                .flatMap(top -> top instanceof Clone clone ? facts.resources().find(clone.child()) : Optional.of(top))
                .filter(Group.class::isInstance).map(Group.class::cast);
    }

    public Facts facts() {
        return facts;
    }

    public ServiceOutline outline() {
        return outline;
    }

    public ServiceLayout layout() {
        return layout;
    }

    /// Returns the state of a box in an expanded lane.
    public Optional<BoxState> state(Vertex box) {
        return Optional.ofNullable(boxes.get(box.key())).map(BoxLook::state);
    }

    /// Describes a box for a screen reader.
    public String description(Vertex box) {
        return Optional.ofNullable(boxes.get(box.key())).map(BoxLook::description).orElseGet(box::name);
    }

    /// Returns the edit that enables a box, if it is disabled.
    public Optional<Edit> enable(Vertex box) {
        return RootCauses.of(facts, placement).all().stream().filter(cause -> box.contents().contains(cause.resource().id()))
                .flatMap(cause -> cause.enable().stream()).reduce(Edit::then)
                .map(edit -> box.isFold() ? Edit.of("Enable " + box.name(), edit.change()) : edit);
    }

    /// Returns whether the diagram has lanes and a legend. A single box has neither.
    public boolean hasLanes() {
        return outline.graph().boxes().size() > 1 || !frames.isEmpty() || layout.rows().stream().anyMatch(Row::collapsed);
    }

    @Override
    public Rect bounds() {
        Rect all = layout.bounds();
        return hasLanes() ? new Rect(0, -LaneLook.AXIS, all.width(), all.height() + LaneLook.AXIS)
                : Stream.concat(layout.boxes().values().stream(), callouts.stream().map(Callout::bounds)).reduce(Rect::union).orElse(all);
    }

    @Override
    public Optional<Rect> boundsOf(Collection<ElementId> ids) {
        return outline.graph().keysOf(ids).stream().flatMap(key -> layout.box(key).stream()).reduce(Rect::union);
    }

    /// Returns the topmost part at a point.
    ///
    /// @param reach how far from an edge a click still hits it
    public Optional<Target> at(double x, double y, double reach) {
        Stream<Target> boxed = layout.boxes().entrySet().stream().filter(each -> each.getValue().grown(reach / 2).contains(x, y))
                .map(each -> target(outline.graph().vertex(each.getKey()), x, y));
        Stream<Target> buttons = callouts.stream().filter(callout -> callout.button().contains(x, y))
                .flatMap(callout -> callout.cause().enable().stream()).map(Target.Enable::new);
        Stream<Target> headers =
                frames.stream().filter(frame -> frame.header().contains(x, y)).map(frame -> new Target.Stacks(frame.fold()));
        return Stream.of(boxed, buttons, headers).flatMap(targets -> targets).findFirst()
                .or(() -> layout.routes().stream().filter(route -> route.distance(x, y) <= reach)
                        .min(Comparator.comparingDouble(route -> route.distance(x, y))).map(route -> new Target.Line(route.edge())))
                .or(() -> layout.rows().stream()
                        .filter(row -> hasLanes() && row.bounds().contains(Math.min(x, layout.bounds().right() - 1), y)
                                && y < row.bounds().y() + ServiceLayout.TITLE)
                        .findFirst().map(Target.Title::new));
    }

    private Target target(Vertex vertex, double x, double y) {
        BoxLook box = boxes.get(vertex.key());
        if (box == null) {
            return new Target.Box(vertex, Optional.empty(), Optional.empty());
        }
        List<String> members = box.content().members();
        return new Target.Box(vertex,
                IntStream.range(0, members.size()).filter(i -> BoxContent.member(box.bounds(), i).contains(x, y)).boxed()
                        .flatMap(i -> facts.resources().find(members.get(i)).stream()).map(Resource::id).findFirst(),
                box.chips().entrySet().stream().filter(chip -> chip.getKey().contains(x, y))
                        .flatMap(chip -> chip.getValue().node().stream()).findFirst());
    }

    Optional<BoxLook> look(String key) {
        return Optional.ofNullable(boxes.get(key));
    }

    List<Finding> findings(Vertex box) {
        return findings.getOrDefault(box.key(), List.of());
    }

    List<Callout> callouts() {
        return callouts;
    }

    List<FoldFrame> frames() {
        return frames;
    }

    Optional<Rect> label(Edge edge) {
        return Optional.ofNullable(labels.get(edge));
    }

    List<String> notes() {
        return isImported ? Stream.concat(notes.stream(), Stream.of("State: " + StartState.of(facts).caption())).toList() : notes;
    }
}
