package org.quorate.drawing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.drawing.link.DrawnCable;
import org.quorate.drawing.link.LinkLook;
import org.quorate.drawing.link.Links;
import org.quorate.drawing.link.MoveLinks;
import org.quorate.drawing.link.PathLook;
import org.quorate.drawing.look.Badge;
import org.quorate.drawing.look.BoxNames;
import org.quorate.drawing.look.CardPorts;
import org.quorate.drawing.look.ChangeListLook;
import org.quorate.drawing.look.CompactLook;
import org.quorate.drawing.look.ContainerLook;
import org.quorate.drawing.look.Crowns;
import org.quorate.drawing.look.EquipmentLook;
import org.quorate.drawing.look.HostLook;
import org.quorate.drawing.look.Look;
import org.quorate.drawing.look.MachineLook;
import org.quorate.drawing.look.MapLook;
import org.quorate.drawing.look.MovedLook;
import org.quorate.drawing.look.NameTags;
import org.quorate.drawing.look.NetworkLook;
import org.quorate.drawing.look.NoteLook;
import org.quorate.drawing.look.PduLook;
import org.quorate.drawing.look.ServiceLook;
import org.quorate.drawing.look.StandingLook;
import org.quorate.drawing.look.StripLook;
import org.quorate.drawing.scene.Captions;
import org.quorate.drawing.scene.Detail;
import org.quorate.drawing.scene.Directory;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Overlay;
import org.quorate.drawing.scene.Prospect;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.scene.ShownDevices;
import org.quorate.drawing.scene.Summary;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.drawing.shape.View;
import org.quorate.drawing.state.CableStates;
import org.quorate.drawing.state.ChangeList;
import org.quorate.drawing.state.PathTrace;
import org.quorate.finding.Finding;
import org.quorate.layout.Box;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.ElementId;
import org.quorate.text.Abbreviations;

/// Draws a scene. Immutable; safe for several threads. A box is drawn in some microseconds, so that a painter can draw the
/// visible ones when the zoom changes and keep them while it stays.
public final class Drawing {

    /// how far a group may reach beyond its box: ports, clone lines
    private static final double OUTREACH = 6;

    private final Scene scene;
    private final TextMeasure measure;
    private final Captions captions;
    private final BoxNames names;
    private final HostLook hosts;
    private final MachineLook machines;
    private final ServiceLook services;
    private final ContainerLook containers;
    private final PduLook pdus;
    private final NetworkLook networks;
    private final CardPorts ports;
    private final EquipmentLook equipment;
    private final StripLook strips;
    private final NoteLook notes;
    private final CompactLook compact;
    private final MovedLook moved;
    private final Links links;
    private final LinkLook linkLook;
    private final Directory directory;
    private final Prospect prospect;
    private final StandingLook standing;
    private final Emphasis lights;
    private final DiffMarks traces;

    public Drawing(Scene scene, TextMeasure measure) {
        this(scene, measure, Prospect.atStart(scene));
    }

    /// @param prospect how things stand in a what-if
    public Drawing(Scene scene, TextMeasure measure, Prospect prospect) {
        this(scene, measure, prospect, directory(scene), Emphasis.ALL, DiffMarks.NONE);
    }

    /// @param traces of an earlier design
    Drawing(Scene scene, TextMeasure measure, DiffMarks traces) {
        this(scene, measure, Prospect.NONE, directory(scene), Emphasis.ALL, traces);
    }

    private Drawing(Scene scene, TextMeasure measure, Prospect prospect, Directory directory, Emphasis lights, DiffMarks traces) {
        this.scene = scene;
        this.measure = measure;
        this.directory = directory;
        this.lights = lights;
        this.traces = traces;
        captions = new Captions(scene, directory);
        names = new BoxNames(scene, directory);
        Crowns crowns = new Crowns(scene, prospect.now());
        hosts = new HostLook(scene, directory, names, prospect);
        machines = new MachineLook(scene, directory, names, crowns, prospect);
        services = new ServiceLook(scene, directory, names, crowns);
        containers = new ContainerLook(scene, directory, names);
        pdus = new PduLook(scene, directory, names);
        networks = new NetworkLook(scene, directory.colours(), names);
        CableStates states = CableStates.of(scene.topology(), prospect.now().down(), traces.cables());
        ports = new CardPorts(directory.colours(), states);
        equipment = new EquipmentLook(scene, names);
        strips = new StripLook(scene, directory);
        notes = new NoteLook(scene);
        compact = new CompactLook(scene, directory, names, crowns);
        moved = new MovedLook(scene, directory, names, prospect.now());
        links = new Links(scene, directory, measure, states);
        linkLook = new LinkLook(measure);
        this.prospect = prospect;
        standing = new StandingLook(scene, prospect, measure, names);
    }

    private static Directory directory(Scene scene) {
        return new Directory(scene.facts(), scene.topology(), scene.arrangement().labelsPorts(), scene.absentVoters());
    }

    /// The same, with all but some boxes stepping back.
    ///
    /// @param lit empty: all keep their colours
    public Drawing lighting(Optional<Set<BoxId>> lit) {
        return new Drawing(scene, measure, prospect, directory, new Emphasis(lit, lights.dimsBadges()), traces);
    }

    /// The same with the marks of findings dimmed, because a newer check is pending.
    public Drawing dimmingBadges() {
        return new Drawing(scene, measure, prospect, directory, new Emphasis(lights.boxes(), true), traces);
    }

    /// The same with other findings.
    public Drawing marking(List<Finding> found) {
        return new Drawing(scene.marking(found), measure, prospect, directory, lights, traces);
    }

    /// The same with these fence devices, beside those that have a finding or no target.
    public Drawing showing(ShownDevices devices) {
        return of(scene.showing(devices));
    }

    /// The same with the fence devices that some links need, too.
    public Drawing showing(LinkSet wanted) {
        return of(scene.showing(wanted));
    }

    private Drawing of(Scene other) {
        return other == scene ? this : new Drawing(other, measure, prospect, directory, lights, traces);
    }

    /// Whether the two differ in nothing but what was found.
    public boolean hasBoxesOf(Drawing other) {
        return scene.hasBoxesOf(other.scene) && prospect == other.prospect && lights.equals(other.lights) && traces == other.traces;
    }

    /// Whether a box shows the same of its findings in both.
    public boolean marksAlike(Drawing other, Placed placed, View view) {
        return scene.worst(placed, view).equals(other.scene.worst(placed, view));
    }

    /// The boxes of what has a vote.
    public Set<BoxId> voters() {
        return scene.arrangement().boxes().stream().filter(placed -> placed.kind() == Box.Kind.QUORUM_DEVICE || placed.kind() == Box.Kind.SWITCH || placed.kind() == Box.Kind.SITE_LINK
                || placed.id().element().flatMap(directory::node).filter(node -> directory.votes(node) > 0).isPresent()).map(Placed::id).collect(Collectors.toSet());
    }

    /// The boxes that show elements, with all that is inside of them.
    public Set<BoxId> inside(Set<ElementId> elements) {
        return elements.stream().flatMap(id -> scene.arrangement().show(id).stream()).flatMap(placed -> placed.box().all()).map(Box::id).collect(Collectors.toSet());
    }

    /// The boxes at which something was found.
    public Set<BoxId> found() {
        return scene.found();
    }

    /// The boxes that keep their colours in an overlay; empty: all.
    public Optional<Set<BoxId>> lit(Overlay overlay) {
        return switch (overlay) {
            case QUORUM -> Optional.of(voters());
            case FINDINGS -> Optional.of(found());
            case NONE, POWER, NETWORK, FENCING, PLACEMENT, SERVICES -> Optional.empty();
        };
    }

    public Scene scene() {
        return scene;
    }

    /// Everything, in the order in which it is painted. The list has a larger zoom than asked for if its names need that.
    public DisplayList list(View asked, LinkSet wanted) {
        Drawing complete = showing(wanted);
        if (complete != this) {
            return complete.list(asked, wanted);
        }
        View view = scene.seen(asked.withSpare(prospect.reservesRow() && !prospect.isUndisturbed())).view();
        List<Group> groups = new ArrayList<>();
        for (Placed placed : scene.seen(view).boxes()) {
            groups.add(group(placed, view));
            marks(placed, view).forEach(groups::add);
        }
        groups.addAll(links(view, wanted));
        groups.sort(Comparator.comparing(Group::layer));
        Rect bounds = groups.stream().map(Group::bounds).reduce(Rect::union).orElse(new Rect(0, 0, 0, 0));
        return new DisplayList(view, bounds, groups);
    }

    /// The whole in so few pixels that nothing can be written.
    public List<Shape> map(double zoom) {
        return new MapLook(scene, directory).shapes(zoom);
    }

    /// One box, without its children.
    ///
    /// @param placed where it stands at the view's zoom
    public Group group(Placed placed, View asked) {
        ZoomedArrangement seen = scene.seen(asked);
        View view = seen.view();
        return traces.of(placed, seen, this).orElseGet(() -> {
            Group group = unmarked(placed, seen, traces.room(placed));
            Group shown = lights.on(traces.framed(placed, prospect.isUndisturbed() ? group : standing.of(placed, group, view), view));
            return withOutlines(shown, seen.departed(placed), view);
        });
    }

    /// A box without the colours and frames of a state, a difference or an overlay.
    ///
    /// @param sign what texts leave free at the detailed level for a sign that is put there
    Group unmarked(Placed placed, ZoomedArrangement seen, double sign) {
        View view = seen.view();
        double found = scene.worst(placed, view).isPresent() ? Badge.room(placed) : 0;
        Pen pen = new Pen(view, measure, placed.bounds(), view.isFull() ? Math.max(found, Math.max(sign, standing.room(placed))) : 0);
        look(placed, seen).ifPresent(look -> look.draw(traces.now(placed), pen));
        ports.draw(placed, seen, pen);
        String caption = seen.changeList(placed).map(ChangeList::spoken)
                .orElseGet(() -> Summary.is(placed) ? compact.caption(placed) : captions.of(placed));
        return new Group(placed.id(), caption, Captions.layer(placed.kind()), placed.bounds().grown(OUTREACH), pen.shapes());
    }

    private Group withOutlines(Group host, List<Placed> departed, View view) {
        if (departed.isEmpty()) {
            return host;
        }
        List<Shape> shapes = new ArrayList<>(host.shapes());
        for (Placed seat : departed) {
            Pen pen = new Pen(view, measure, seat.bounds());
            moved.drawOutline(seat, pen);
            shapes.addAll(pen.shapes());
        }
        return new Group(host.id(), host.name(), host.layer(), host.bounds(), shapes);
    }

    /// The name of a box, then the texts that it has at 100 % but not at this zoom. Empty if the zoom hides nothing.
    public List<String> hiddenTexts(Placed placed, View view) {
        if (placed.kind() == Box.Kind.NOTE) {
            return List.of();
        }
        String name = names.of(placed);
        List<String> shown = texts(placed, view).toList();
        List<String> all = Stream.concat(Stream.of(name), scene.arrangement().find(placed.id()).stream().flatMap(full -> texts(full, View.at(1))))
                .filter(text -> !text.contains(Abbreviations.ELLIPSIS) && !text.startsWith(":") && !text.matches("\\d*")).distinct().toList();
        return shown.containsAll(all) ? List.of() : all.stream().filter(text -> text.equals(name) || !shown.contains(text)).toList();
    }

    /// Without the centred letters and numbers of signs.
    private Stream<String> texts(Placed placed, View view) {
        return group(placed, view).shapes().stream()
                .flatMap(shape -> shape instanceof Shape.Text text && text.anchor() != Shape.Anchor.MIDDLE ? Stream.of(text.text()) : Stream.empty());
    }

    private Optional<Look> look(Placed placed, ZoomedArrangement seen) {
        if (seen.changed().move(placed.id()).isPresent()) {
            return Optional.of(moved);
        }
        if (seen.changeList(placed).isPresent()) {
            return seen.changeList(placed).map(ChangeListLook::new);
        }
        boolean isInBand = placed.kind() == Box.Kind.FENCE_STRIP && !placed.parent().equals(BoxId.ROOT);
        if (!seen.view().isFull() && placed.kind() != Box.Kind.NOTE && !isInBand) {
            return Optional.of(compact);
        }
        return switch (placed.kind()) {
            case ROOT -> Optional.empty();
            case SITE, RACK -> Optional.of(containers);
            case HOST -> Optional.of(hosts);
            case VM -> Optional.of(machines);
            case GROUP, SERVICE -> Optional.of(services);
            case SWITCH, SITE_LINK, NETWORK -> Optional.of(networks);
            case PDU -> Optional.of(pdus);
            case STORAGE, QUORUM_DEVICE, FENCE_DEVICE -> Optional.of(equipment);
            case FENCE_STRIP, TRAY -> Optional.of(strips);
            case NOTE -> Optional.of(notes);
        };
    }

    /// What is painted at a box above all others: the mark of its findings, and how it stands in a what-if.
    public Stream<Group> marks(Placed placed, View asked) {
        View view = scene.seen(asked).view();
        List<Group> marks = new ArrayList<>();
        badge(placed, view).map(lights::onBadge).ifPresent(marks::add);
        traces.mark(placed, scene.seen(view)).ifPresent(marks::add);
        standing.tags(placed, view).stream().forEach(marks::add);
        return marks.stream();
    }

    /// The mark of the worst finding at a box, or at the contents that it only counts.
    public Optional<Group> badge(Placed placed, View view) {
        return scene.worst(placed, view).map(worst -> {
            Rect square = Badge.square(placed, scene.seen(view));
            Pen pen = new Pen(scene.seen(view).view(), measure, square);
            Badge.draw(worst, placed.kind() == Box.Kind.VM, pen);
            return new Group(placed.id().part("findings"), worst.getKey().counted(worst.getValue()), Group.Layer.MARKS, square.grown(OUTREACH + 20), pen.shapes());
        });
    }

    /// Returns where the mark of a finding is, if the box has one.
    public Optional<Rect> badgeArea(Placed placed, View view) {
        return scene.worst(placed, view).map(_ -> Badge.square(placed, scene.seen(view)));
    }

    /// The links of a view: network cables always, others as asked for. Fencing lines lead to the devices that are shown.
    public List<Link> lines(View asked, LinkSet wanted) {
        ZoomedArrangement seen = scene.seen(asked);
        View view = seen.view();
        return new MoveLinks(seen, view, !prospect.isUndisturbed())
                .after(links.of(view, wanted).stream().map(lights::on).toList(),
                        Stream.concat(prospect.now().moves().stream(), traces.moves().stream()).toList());
    }

    /// The cables, trunks, uplinks and site links among the [#lines].
    public List<DrawnCable> cables(View view) {
        return links.cables(scene.seen(view)).drawn();
    }

    /// Whether each host and storage shows the labels of its ports.
    public boolean labelsPorts(View view) {
        return view.isFull() ? scene.arrangement().labelsPorts()
                : scene.seen(view).portLabels().isPresent() || scene.seen(view).detail().has(Detail.Extra.PORT_ROWS);
    }

    /// What is painted of one link.
    public Stream<Group> look(Link link, View view) {
        return linkLook.draw(link, scene.seen(view).view(), scene.seen(view));
    }

    /// What is painted of links, with the chips at which those of fencing end.
    public List<Group> links(View view, LinkSet wanted) {
        return links(view, wanted, lines(view, wanted), _ -> true);
    }

    /// The same of links that are known already.
    ///
    /// @param isNeeded selects the lines to draw
    public List<Group> links(View asked, LinkSet wanted, List<Link> lines, Predicate<Link> isNeeded) {
        View view = scene.seen(asked).view();
        return Stream.concat(lines.stream().filter(isNeeded).sorted(Comparator.comparing(Link::faint).reversed())
                .flatMap(link -> look(link, view)),
                Stream.of(links.chips(view, wanted, lines), paths(view, wanted),
                        new NameTags(scene, directory, measure).of(wanted.of(), view).stream()).flatMap(groups -> groups)).toList();
    }

    private Stream<Group> paths(View view, LinkSet wanted) {
        List<PathTrace> traces = Stream.concat(wanted.paths().stream(), prospect.now().cuts().stream()).toList();
        return traces.isEmpty() ? Stream.empty() : new PathLook(scene, view).draw(traces, measure).stream();
    }

    /// The boxes on some paths, with their contents.
    public Set<BoxId> along(List<PathTrace> paths) {
        return paths.stream().flatMap(path -> path.stops().stream()).distinct().flatMap(stop -> scene.arrangement().show(stop.element()).stream())
                .flatMap(placed -> placed.box().all()).map(Box::id).collect(Collectors.toSet());
    }
}
