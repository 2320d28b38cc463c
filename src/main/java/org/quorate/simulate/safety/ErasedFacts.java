package org.quorate.simulate.safety;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Corosync;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.ManagementController;
import org.quorate.model.Network;
import org.quorate.model.Pdu;
import org.quorate.model.PhysicalElement;
import org.quorate.model.PlaceTree;
import org.quorate.model.Port;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.SharedStorage;
import org.quorate.model.SharedStorage.Lun;
import org.quorate.model.Site;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.TypicalTimes;
import org.quorate.model.VirtualMachine;
import org.quorate.text.Names;

/// Finds the stated facts that a change deletes. Simulations assume the best for a missing fact, so deleting one only looks like a cure.
///
/// A fact may get another value. A resource or quorum device may be removed with its facts, because that changes the real cluster.
public final class ErasedFacts {

    private static final int NAMED = 3;
    private static final String LOCATION = "the location";
    private static final String POWER = "a power source";
    private static final String ADDRESS = "an address";
    private static final String NETWORKS = "the networks";
    private static final Set<String> PLACES = Set.of("place", "host", "zone");
    /// For a component of a record, the one that a design can state instead.
    private static final Map<List<?>, String> ALTERNATIVES = Map.of(List.of(ManagementController.class, "sharedPort"), "port",
            List.of(ManagementController.class, "port"), "sharedPort", List.of(VirtualMachine.class, "host"), "zone",
            List.of(VirtualMachine.class, "zone"), "host");
    /// The components of cluster objects that only describe them. All components of hardware do.
    private static final Map<Class<?>, Set<String>> DESCRIPTIVE = Map.of(ClusterNode.class, Set.of("machine"), Primitive.class,
            Set.of("machine", "times"), QuorumDevice.class, Set.of("place"), Corosync.Link.class, Set.of("network"));

    private ErasedFacts() {
    }

    /// Returns the later topology with all facts that only the earlier one states. Changed values and the cluster's configuration stay.
    public static Topology restored(Topology before, Topology after) {
        Elements elements = after.elements();
        for (Element stated : before.elements()) {
            Optional<Element> later = after.find(stated.id());
            if (later.equals(Optional.of(stated))) {
                continue;
            }
            Element earlier = stated instanceof SharedStorage storage ? withoutMovedVolumes(storage, before, after) : stated;
            if (later.filter(earlier.getClass()::isInstance).isPresent()) {
                elements = elements.with(restored(earlier, later.get(), before));
            } else if (later.isEmpty() && earlier instanceof PhysicalElement && !isRetired(earlier, before, after)) {
                elements = elements.with(earlier);
            }
        }
        Corosync corosync = after.cluster().corosync();
        List<Corosync.Link> links = new ArrayList<>(corosync.links());
        for (Corosync.Link old : before.cluster().corosync().links()) {
            links.replaceAll(link -> link.number() == old.number() ? filled(old, link, name -> isFact(old, name)) : link);
        }
        return after.withElements(elements).withCluster(after.cluster().withCorosync(corosync.withLinks(links)));
    }

    private static Element restored(Element earlier, Element later, Topology before) {
        Record result = filled((Record) earlier, (Record) later, name -> isFact(earlier, name));
        if (PlaceTree.place(later).filter(surroundings(earlier, before)::contains).isPresent()) {
            result = Components.map(result, (name, value) -> PLACES.contains(name) ? Components.get((Record) earlier, name) : value);
        }
        return (Element) result;
    }

    private static boolean isFact(Object owner, String component) {
        return owner instanceof PhysicalElement || DESCRIPTIVE.getOrDefault(owner.getClass(), Set.of()).contains(component);
    }

    /// Whether a machine has left the cluster with its node or resource.
    private static boolean isRetired(Element machine, Topology before, Topology after) {
        Optional<ElementId> id = Optional.of(machine.id());
        return Stream.<Element>concat(before.all(ClusterNode.class).filter(node -> node.machine().equals(id)),
                before.all(Primitive.class).filter(resource -> resource.machine().equals(id)))
                .anyMatch(user -> after.find(user.id()).isEmpty());
    }

    private static <R extends Record> R filled(R earlier, R later, Predicate<String> isFact) {
        return Components.map(later, (name, value) -> {
            String alternative = ALTERNATIVES.getOrDefault(List.of(later.getClass(), name), name);
            boolean isReplaced = Components.get(earlier, alternative).equals(Optional.empty())
                    && !Components.get(later, alternative).equals(Optional.empty());
            return isFact.test(name) && !isReplaced ? filled(Components.get(earlier, name), value) : value;
        });
    }

    private static Object filled(Object earlier, Object later) {
        return switch (later) {
            case Optional<?> now when earlier instanceof Optional<?> old ->
                    now.isPresent() && old.isPresent() ? Optional.of(filled(old.get(), now.get())) : now.isPresent() ? now : old;
            case List<?> now when earlier instanceof List<?> old -> filledList(old, now);
            case Map<?, ?> now when now.isEmpty() -> earlier;
            case Record now when earlier instanceof Record old && old.getClass() == now.getClass() -> filled(old, now, _ -> true);
            default -> later;
        };
    }

    /// A later item stands for an earlier one that is equal, or else that only says more, or else for the first that is left.
    private static List<?> filledList(List<?> earlier, List<?> later) {
        List<Object> unmatched = new ArrayList<>(earlier);
        later.forEach(unmatched::remove);
        List<Object> items = new ArrayList<>();
        for (Object item : later) {
            Optional<Object> match = unmatched.stream().filter(_ -> !earlier.contains(item))
                    .min(Comparator.comparing(old -> !filled(old, item).equals(old)));
            match.ifPresent(unmatched::remove);
            items.add(match.map(old -> filled(old, item)).orElse(item));
        }
        items.addAll(unmatched);
        // Ports and power supplies are named after their positions.
        boolean onlyOmits = items.size() == earlier.size() && items.containsAll(earlier) && !items.equals(later);
        return onlyOmits ? earlier : items;
    }

    /// Also compares what follows from the designs: a second switch leaves it open where the ports without a stated cable are connected.
    static List<Price> between(CheckedDesign before, CheckedDesign after) {
        List<Price> written = between(before.design().topology(), after.design().topology());
        return written.isEmpty() ? between(before.facts().topology(), after.facts().topology()) : written;
    }

    static List<Price> between(Topology before, Topology after) {
        Set<String> erased = new LinkedHashSet<>();
        for (Element earlier : before.elements()) {
            Optional<Element> later = after.find(earlier.id());
            if (later.isEmpty() && earlier instanceof PhysicalElement) {
                erased.add(earlier.name());
            } else if (later.isPresent() && !later.get().equals(earlier)) {
                lost(earlier, later.get(), before).forEach(fact -> erased.add(fact + " of " + earlier.name()));
                if (earlier instanceof SharedStorage storage && losesVolume(storage, before, after)) {
                    erased.add("a volume of " + storage.name());
                }
            }
        }
        return erased.isEmpty() ? List.of()
                : List.of(new Price(Price.Kind.ERASED_FACT,
                        "The design would no longer specify %s.".formatted(Names.listed(List.copyOf(erased), NAMED))));
    }

    private static boolean losesVolume(SharedStorage storage, Topology before, Topology after) {
        return !lostVolumes(storage, before, after).isEmpty();
    }

    /// A volume can move to another storage, if it keeps its name or its device.
    private static List<Lun> lostVolumes(SharedStorage storage, Topology before, Topology after) {
        List<Lun> arrived = new ArrayList<>(after.all(SharedStorage.class).flatMap(each -> each.luns().stream()).toList());
        before.all(SharedStorage.class).flatMap(each -> kept(each, after).stream()).forEach(arrived::remove);
        List<Lun> kept = kept(storage, after);
        return storage.luns().stream().filter(lun -> !kept.contains(lun) && arrived.stream().noneMatch(other -> areSame(lun, other)))
                .toList();
    }

    private static SharedStorage withoutMovedVolumes(SharedStorage storage, Topology before, Topology after) {
        List<Lun> staying = new ArrayList<>(lostVolumes(storage, before, after));
        after.find(storage.id(), SharedStorage.class).ifPresent(later -> staying.addAll(later.luns()));
        return Components.with(storage, "luns",
                storage.luns().stream().filter(lun -> staying.stream().anyMatch(other -> areSame(lun, other))).toList());
    }

    /// Returns the volumes that a storage still has unchanged.
    private static List<Lun> kept(SharedStorage storage, Topology after) {
        List<Lun> later = after.find(storage.id(), SharedStorage.class).map(SharedStorage::luns).orElse(List.of());
        return storage.luns().stream().filter(later::contains).toList();
    }

    /// A moved volume gets a number if its name is taken.
    private static boolean areSame(Lun one, Lun other) {
        return other.name().matches(Pattern.quote(one.name()) + "(-\\d+)?") ||
                (one.device().isPresent() && one.device().equals(other.device()));
    }

    private static List<String> lost(Element earlier, Element later, Topology before) {
        List<String> lost = stated(earlier);
        stated(later).forEach(lost::remove);
        if (PlaceTree.place(later).filter(surroundings(earlier, before)::contains).isPresent()) {
            lost.add("the exact location");
        }
        return lost;
    }

    /// Returns the places that contain the place of an object, such as the site of its rack.
    private static List<ElementId> surroundings(Element element, Topology topology) {
        return PlaceTree.of(topology).around(element).stream().skip(1).map(Element::id).toList();
    }

    /// Returns one phrase for each value that an object states.
    private static List<String> stated(Element element) {
        List<String> facts = new ArrayList<>();
        PlaceTree.place(element).ifPresent(_ -> facts.add(LOCATION));
        if (element instanceof Equipment equipment) {
            equipment.supplies().forEach(supply -> supply.source().ifPresent(_ -> facts.add(POWER)));
        }
        if (element instanceof Machine machine) {
            machine.ports().forEach(port -> addPort(port, facts));
        }
        switch (element) {
            case Host host -> host.controller().ifPresent(bmc -> addBmc(bmc, facts));
            case VirtualMachine vm -> vm.storage().forEach(_ -> facts.add("the storage"));
            case SharedStorage storage -> storage.ports().forEach(port -> addPort(port, facts));
            case Switch device -> {
                device.uplinks().forEach(_ -> facts.add("an uplink"));
                device.networks().stream().findAny().ifPresent(_ -> facts.add(NETWORKS));
            }
            case Site site -> site.gateway().ifPresent(_ -> facts.add("the gateway"));
            case SiteLink link -> {
                link.roundTrip().ifPresent(_ -> facts.add("the round-trip time"));
                link.networks().stream().findAny().ifPresent(_ -> facts.add(NETWORKS));
            }
            case Pdu pdu -> {
                pdu.feed().ifPresent(_ -> facts.add(POWER));
                pdu.address().ifPresent(_ -> facts.add(ADDRESS));
                pdu.port().ifPresent(port -> addPort(port, facts));
            }
            case Network network -> network.subnet().ifPresent(_ -> facts.add("the subnet"));
            case QuorumDevice device -> device.host().ifPresent(_ -> facts.add(ADDRESS));
            case ClusterNode node -> {
                node.machine().ifPresent(_ -> facts.add("the host"));
                node.addresses().forEach(_ -> facts.add(ADDRESS));
            }
            case Primitive resource -> TypicalTimes.KEYS
                    .forEach(operation -> resource.times().of(operation).ifPresent(_ -> facts.add("the typical " + operation + " time")));
            default -> {
                // Other objects state no more than their location.
            }
        }
        return facts;
    }

    private static void addBmc(ManagementController bmc, List<String> facts) {
        bmc.address().ifPresent(_ -> facts.add("the BMC address"));
        bmc.power().ifPresent(_ -> facts.add("the BMC's power source"));
        bmc.sharedPort().ifPresent(_ -> facts.add("the port that the BMC shares"));
        bmc.port().ifPresent(port -> addPort(port, facts));
    }

    private static void addPort(Port port, List<String> facts) {
        facts.add("a port");
        port.through().ifPresent(_ -> facts.add("a cable"));
        port.address().ifPresent(_ -> facts.add(ADDRESS));
    }
}
