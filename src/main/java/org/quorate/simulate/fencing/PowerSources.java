package org.quorate.simulate.fencing;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Numbers;
import org.quorate.model.Pdu;
import org.quorate.model.PhysicalElement;
import org.quorate.model.PlaceTree;
import org.quorate.model.PowerFeed;
import org.quorate.model.PowerSupply;
import org.quorate.model.Rack;
import org.quorate.model.Topology;

/// Finds the PDUs, feeds and outlets that a power cord can be plugged into.
public final class PowerSources {

    private final Facts facts;
    private final Topology topology;
    private final Map<ElementId, Set<String>> usedOutlets = new HashMap<>();
    private final Map<ElementId, Integer> cords = new HashMap<>();

    public PowerSources(Facts facts) {
        this.facts = facts;
        topology = facts.topology();
        topology.all(Equipment.class).flatMap(each -> each.supplies().stream()).forEach(this::occupy);
        for (FenceDevice device : facts.fencing().devices()) {
            pduOf(device).ifPresent(pdu -> device.ports().values().forEach(used(pdu.id())::addAll));
        }
    }

    /// Returns the number of outlets without a power cord. It is negative if there are too many cords, and large if the size is unknown.
    public int freeOutlets(Pdu pdu) {
        return pdu.outlets().orElse(Integer.MAX_VALUE) - cords.getOrDefault(pdu.id(), 0);
    }

    void occupy(PowerSupply supply) {
        supply.source().ifPresent(source -> {
            cords.merge(source, 1, Integer::sum);
            supply.outlet().ifPresent(used(source)::add);
        });
    }

    private Set<String> used(ElementId source) {
        return usedOutlets.computeIfAbsent(source, _ -> new HashSet<>());
    }

    private Optional<Pdu> pduOf(FenceDevice device) {
        return device.agent() == FenceAgent.OUTLET ? facts.fenceWiring().pdu(device) : Optional.empty();
    }

    /// Returns the fence device that controls a PDU.
    public Optional<FenceDevice> device(ElementId pdu) {
        return facts.fencing().devices().stream().filter(device -> pduOf(device).filter(each -> each.id().equals(pdu)).isPresent())
                .findFirst();
    }

    /// Returns the feed of a PDU; the source itself if it is a feed or has none.
    public ElementId origin(ElementId source) {
        return topology.find(source, Pdu.class).flatMap(Pdu::feed).orElse(source);
    }

    /// Returns the feeds that power an object, and its PDUs without a feed.
    public Set<ElementId> origins(Equipment equipment) {
        return equipment.supplies().stream().flatMap(supply -> supply.source().stream()).map(this::origin).collect(Collectors.toSet());
    }

    /// Returns the first PDU that an object is plugged into.
    public Optional<Pdu> pdu(Equipment equipment) {
        return equipment.supplies().stream().flatMap(supply -> topology.find(supply.source(), Pdu.class).stream()).findFirst();
    }

    /// Returns a source within reach of an object that shares no feed with its present ones. An object on a PDU gets only another PDU.
    public Optional<PhysicalElement> independent(Equipment equipment, Predicate<ElementId> works) {
        Optional<Pdu> present = pdu(equipment);
        Optional<ElementId> rack = topology.find(equipment.place(), Rack.class).map(Rack::id).or(() -> present.flatMap(Pdu::rack));
        Set<ElementId> origins = origins(equipment);
        // A PDU without a feed never loses power in a simulation, so it would only seem independent.
        boolean needsFeed = present.isEmpty() || present.get().feed().isPresent();
        Optional<PhysicalElement> pdu = topology.all(Pdu.class)
                .filter(each -> each.rack().equals(rack) || (present.isPresent() && each.rack().equals(present.get().rack())))
                .filter(each -> works.test(each.id()) && !origins.contains(origin(each.id())) && (!needsFeed || each.feed().isPresent()))
                .filter(each -> freeOutlets(each) > 0)
                .min(Comparator.comparing((Pdu each) -> !each.rack().equals(rack)).thenComparing(each -> device(each.id()).isEmpty()))
                .map(PhysicalElement.class::cast);
        return pdu.isPresent() || present.isPresent() ? pdu : independentFeed(equipment, works).map(PhysicalElement.class::cast);
    }

    /// Returns a feed of an object's site that does not power it yet.
    public Optional<PowerFeed> independentFeed(Equipment equipment, Predicate<ElementId> works) {
        Optional<ElementId> site = site(equipment);
        Set<ElementId> origins = origins(equipment);
        return topology.all(PowerFeed.class).filter(feed -> site.isEmpty() || feed.site().isEmpty() || feed.site().equals(site))
                .filter(feed -> works.test(feed.id()) && !origins.contains(feed.id())).findFirst();
    }

    /// Returns the site of an object, or else that of its feed.
    public Optional<ElementId> site(Equipment equipment) {
        return PlaceTree.of(topology).site(equipment).or(() -> origins(equipment).stream().sorted()
                .flatMap(id -> topology.find(id, PowerFeed.class).flatMap(PowerFeed::site).stream()).findFirst());
    }

    /// Returns a free outlet of a PDU, preferably one of some numbers; empty if the PDU is full.
    Optional<String> freeOutlet(Pdu pdu, List<String> preferred) {
        int last = pdu.outlets().orElse(Integer.MAX_VALUE);
        Stream<String> usual = preferred.stream().filter(outlet -> Numbers.integer(outlet).filter(number -> number > last).isEmpty());
        Set<String> taken = used(pdu.id());
        Set<Integer> numbers = taken.stream().flatMap(outlet -> Numbers.integer(outlet).stream()).collect(Collectors.toSet());
        return Stream.concat(usual, IntStream.rangeClosed(1, Math.min(last, taken.size() + 1)).mapToObj(Integer::toString))
                .filter(outlet -> !taken.contains(outlet) && Numbers.integer(outlet).filter(numbers::contains).isEmpty()).findFirst();
    }
}
