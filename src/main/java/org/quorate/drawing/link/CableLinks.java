package org.quorate.drawing.link;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.hardware.Part;
import org.quorate.drawing.scene.Directory;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkKind;
import org.quorate.drawing.scene.Statement;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.state.CableState;
import org.quorate.drawing.state.CableStates;
import org.quorate.layout.BoxId;
import org.quorate.layout.Cable;
import org.quorate.layout.cables.CableLine;
import org.quorate.layout.cables.LineGaps;
import org.quorate.model.Diagram.Point;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.SwitchPairs;
import org.quorate.model.Topology;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Turns routed cables, trunks, uplinks and site links into the links of a drawing.
public final class CableLinks {
    private static final int MOST_NAMED = 4;

    private static final Statement NO_STATEMENT = new Statement.Consequence(Optional.empty());

    private final Topology topology;
    private final Directory directory;
    private final List<CableLine> lines;
    private final LineGaps gaps;
    private final List<Link> links = new ArrayList<>();

    CableLinks(Topology topology, Directory directory, List<CableLine> lines, CableStates states) {
        this.topology = topology;
        this.directory = directory;
        this.lines = lines;
        gaps = new LineGaps(lines);
        Set<BoxId> branches = new HashSet<>();
        for (CableLine line : lines) {
            Link link = inState(link(line), states.of(line));
            // A card can have a branch above its trunk and one below.
            boolean isSecond = line.kind() == CableLine.Kind.TRUNK && !branches.add(link.id());
            links.add(isSecond ? link.withId(link.id().part(link.id().part() + " below")) : link);
        }
    }

    /// In a comparison, a port can have its removed cable beside its new one.
    private static Link inState(Link link, CableState state) {
        BoxId id = state == CableState.REMOVED ? link.id().part(link.id().part() + " removed") : link.id();
        return state == CableState.NORMAL ? link : link.withState(state).withId(id);
    }

    public List<DrawnCable> drawn() {
        return IntStream.range(0, lines.size()).mapToObj(i -> new DrawnCable(lines.get(i), links.get(i))).toList();
    }

    List<CableLine> lines() {
        return lines;
    }

    List<Link> all() {
        return links;
    }

    /// Returns the whole route to its switch of each cable that belongs to one of some boxes. Only the part up to the trunk has the
    /// colour of its network, because other networks share the trunk.
    List<Link> traces(Set<BoxId> selected) {
        List<Link> traces = new ArrayList<>();
        for (int i = 0; i < lines.size() && !selected.isEmpty(); i++) {
            CableLine line = lines.get(i);
            Link link = links.get(i);
            boolean isOfPort = line.kind() == CableLine.Kind.CABLE || line.kind() == CableLine.Kind.DIRECT;
            if (isOfPort && !link.state().isOut() && link.ends().stream().anyMatch(selected::contains)) {
                traces.add(trace(link, " route", line.wholeRoute(), Token.INK));
                if (directory.colours().areShown()) {
                    traces.add(trace(link, " end", line.points(), link.ink()));
                }
            }
        }
        return traces;
    }

    private Link trace(Link cable, String suffix, List<Point> route, Token colour) {
        return new Link(cable.id().part(cable.id().part() + suffix), LinkKind.CABLE_ROUTE, cable.caption(), cable.ends(), NO_STATEMENT,
                route,
                Link.End.NONE, colour == Token.INK ? Link.End.NONE : Link.End.JOINT, "").asCable(colour, gaps.in(route));
    }

    private Link link(CableLine line) {
        List<Cable> cables = line.lead().cables();
        Cable cable = cables.getFirst();
        List<ElementId> networks = cables.stream().flatMap(each -> each.network().stream()).distinct().toList();
        Set<BoxId> ends = new HashSet<>(Set.of(line.from()));
        line.lead().to().ifPresent(ends::add);
        Link link = switch (line.kind()) {
            case CABLE, OPEN, DIRECT -> {
                networks.forEach(network -> ends.add(BoxId.of(network)));
                cables.forEach(each -> ends.add(BoxId.of(each.from().element())));
                yield ofPort(line, ends, networks.stream().anyMatch(network -> directory.ring(network).isPresent()));
            }
            case TRUNK -> {
                BoxId target = line.lead().to().orElseThrow();
                BoxId id = target.part("trunk to " + line.from());
                yield new Link(id, LinkKind.TRUNK, "cables of " + name(target.element()), Set.of(target),
                        new Statement.Consequence(target.element()), line.points(), Link.End.NONE, end(line, Link.End.NONE), "");
            }
            case UPLINK -> {
                ElementId to = cable.to().orElseThrow();
                boolean isPair = topology.find(cable.from().element(), Switch.class).flatMap(device -> SwitchPairs.peer(topology, device))
                        .equals(cable.to());
                String caption = (isPair ? "link between %s and %s" : "uplink from %s to %s").formatted(name(cable.from()), name(cable
                        .to()));
                Link.End head = isPair ? Link.End.NONE : Link.End.TRIANGLE;
                yield new Link(line.from().part("uplink " + to), LinkKind.UPLINK, caption, ends,
                        new Statement.Uplink(cable.from().element(), to), line.points(), Link.End.NONE, end(line, head), "")
                        .withLook(areInTwoSites(cable.from().element(), to, topology) ? LinkKind.SITES : LinkKind.UPLINK);
            }
            case SITE_LINK -> {
                String caption = "site link " + name(cable.from()) + " to " + name(cable.to());
                yield new Link(line.from().part("to " + cable.to().orElseThrow()), LinkKind.SITES, caption, ends,
                        new Statement.Whole(cable.from().element()), line.points(), Link.End.NONE, Link.End.JOINT, "");
            }
        };
        List<ElementId> carried = topology.find(cable.from().element(), SiteLink.class).map(SiteLink::networks).orElse(networks);
        return link.asCable(ink(line, carried), gaps.in(line.points()));
    }

    /// A missing cable is never quiet.
    private Token ink(CableLine line, List<ElementId> carried) {
        return switch (line.kind()) {
            case OPEN -> directory.colours().ofAll(carried);
            case TRUNK -> directory.colours().ofLine(List.of());
            case CABLE, DIRECT, UPLINK, SITE_LINK -> directory.colours().ofLine(carried);
        };
    }

    /// Whether two switches are in different sites. That is not assumed if the site of one is unknown.
    public static boolean areInTwoSites(ElementId one, ElementId other, Topology topology) {
        return Stream.of(one, other).flatMap(id -> siteOf(id, topology).stream()).distinct().count() == 2;
    }

    private static Optional<Site> siteOf(ElementId device, Topology topology) {
        Optional<ElementId> place = topology.find(device, Switch.class).flatMap(Switch::place);
        return topology.find(topology.find(place, Rack.class).flatMap(Rack::site).or(() -> place), Site.class);
    }

    private static Link.End end(CableLine line, Link.End atBox) {
        // A line that continues a riser ends at the dot of a cable.
        return line.joined().map(joined -> joined.points().getFirst().equals(line.points().getLast()) ? Link.End.NONE : Link.End.JOINT)
                .orElse(atBox);
    }

    /// Names the cards of a bundle if they are few, and otherwise their place.
    private String owners(CableLine bundle) {
        List<String> cards = bundle.lead().cables().stream().map(cable -> name(Optional.of(cable.from().element()))).distinct().toList();
        return cards.size() > MOST_NAMED && bundle.from().element().isPresent() ? name(bundle.from().element())
                : Names.first(cards, MOST_NAMED);
    }

    private Link ofPort(CableLine line, Set<BoxId> ends, boolean isRing) {
        List<Cable> cables = line.lead().cables();
        Cable first = cables.getFirst();
        boolean isOpen = line.kind() == CableLine.Kind.OPEN;
        boolean isDirect = line.kind() == CableLine.Kind.DIRECT;
        boolean isBundle = !isDirect && line.lead().isBundle(line.from());
        String source = isBundle
                ? Count.of(cables.size(), "cable") + " of " + owners(line)
                : name(first.from()) + first.from().suffix()
                        + first.network().map(network -> " on " + name(Optional.of(network))).orElse("");
        String caption = source + (isOpen ? ": switch not stated" : " to " + name(first.to()));
        LinkKind kind = isOpen ? LinkKind.OPEN_PORT : isRing ? LinkKind.RING : LinkKind.CABLE;
        BoxId id = (isDirect ? BoxId.of(first.from().element()) : line.from())
                .part(isBundle ? "cables to " + line.lead().to().map(BoxId::toString).orElse("") : "cable" + first.from().suffix());
        return new Link(id, kind, caption, ends, isBundle ? NO_STATEMENT : new Statement.Cable(first.from()), line.points(), Link.End.NONE,
                isOpen ? Link.End.QUESTION : isDirect ? Link.End.NONE : Link.End.JOINT, "");
    }

    private String name(Part part) {
        return name(Optional.of(part.element()));
    }

    private String name(Optional<ElementId> id) {
        return topology.find(id, Element.class).map(Element::name).orElse("");
    }
}
