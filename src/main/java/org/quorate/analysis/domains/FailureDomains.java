package org.quorate.analysis.domains;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.Network;
import org.quorate.model.Pdu;
import org.quorate.model.PlaceTree;
import org.quorate.model.PowerFeed;
import org.quorate.model.Rack;
import org.quorate.model.SharedStorage;
import org.quorate.model.Site;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.Topology;

/// What dies with what: each part of the machine room that takes others along, and what fails with any set of parts.
public final class FailureDomains {

    private final FaultTree tree;
    private final PlaceTree places;
    private final Map<ElementId, FailureDomain> domains = new LinkedHashMap<>();
    private final Map<ElementId, Outage> outages = new LinkedHashMap<>();
    private final Lazy<Map<FailureDomain.Kind, List<FailureDomain>>> byKind =
            new Lazy<>(() -> domains.values().stream().collect(Collectors.groupingBy(FailureDomain::kind)));

    private FailureDomains(FaultTree tree, PlaceTree places) {
        this.tree = tree;
        this.places = places;
    }

    public static FailureDomains of(Facts facts) {
        return facts.keep(FailureDomains.class, () -> compute(facts.topology(), FaultTree.of(facts)));
    }

    private static FailureDomains compute(Topology topology, FaultTree tree) {
        FailureDomains all = new FailureDomains(tree, PlaceTree.of(topology));
        List<ElementId> machines = topology.all(Machine.class).map(Machine::id).toList();
        Map<Integer, Integer> positions = new HashMap<>();
        IntStream.range(0, machines.size())
                .forEach(position -> tree.number(Part.of(machines.get(position))).ifPresent(number -> positions.put(number, position)));
        Stream.of(FailureDomain.Kind.values()).forEach(kind -> elements(topology, kind).forEach(element -> {
            Outage outage = tree.outage(Part.of(element.id()));
            Set<ElementId> lost = outage.numbers().stream().filter(positions::containsKey).map(positions::get).sorted()
                    .mapToObj(machines::get).collect(Collectors.toCollection(LinkedHashSet::new));
            all.outages.put(element.id(), outage);
            all.domains.put(element.id(), new FailureDomain(element.id(), element.name(), kind, Collections.unmodifiableSet(lost)));
        }));
        return all;
    }

    private static Stream<? extends Element> elements(Topology topology, FailureDomain.Kind kind) {
        return switch (kind) {
            case SITE -> topology.all(Site.class);
            case RACK -> topology.all(Rack.class);
            case FEED -> topology.all(PowerFeed.class);
            case PDU -> topology.all(Pdu.class);
            case NETWORK -> topology.all(Network.class);
            case SWITCH -> topology.all(Switch.class);
            case STORAGE -> topology.all(SharedStorage.class);
            case HOST -> topology.all(Host.class);
            case SITE_LINK -> topology.all(SiteLink.class);
        };
    }

    /// All of the design except site links, the largest kind first, each in document order.
    public List<FailureDomain> all() {
        List<FailureDomain> all = new ArrayList<>(domains.values());
        all.removeIf(domain -> domain.kind() == FailureDomain.Kind.SITE_LINK);
        return all;
    }

    /// The same, followed by the site links.
    public List<FailureDomain> withSiteLinks() {
        return List.copyOf(domains.values());
    }

    public Stream<FailureDomain> of(FailureDomain.Kind kind) {
        return byKind.get().getOrDefault(kind, List.of()).stream();
    }

    public Optional<FailureDomain> find(ElementId element) {
        return Optional.ofNullable(domains.get(element));
    }

    /// What no longer works when that domain alone fails.
    public Outage outage(FailureDomain domain) {
        return Optional.ofNullable(outages.get(domain.element())).orElseGet(() -> outage(List.of(domain.element())));
    }

    /// What no longer works when all of these fail at once.
    public Outage outage(Collection<ElementId> failed) {
        return tree.outage(failed.stream().map(Part::of).toList());
    }

    /// The domains that take an element along (a machine, a switch, a PDU, the quorum device, ...), the element itself not among them.
    public List<FailureDomain> around(ElementId element) {
        return all().stream().filter(domain -> !domain.element().equals(element) && !outage(domain).works(element)).toList();
    }

    /// The site where an element is located, or else the first site that it fails with, as a node does with its host. Empty: not known.
    public Optional<FailureDomain> site(ElementId element) {
        return places.site(element).map(domains::get)
                .or(() -> of(FailureDomain.Kind.SITE).filter(site -> !outage(site).works(element)).findFirst());
    }
}
