package org.quorate.simulate.goal.search;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.cabling.MissingSiteLinks;
import org.quorate.analysis.cabling.UncabledQnetd;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.hardware.SharedVolume;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Endpoint;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.StorageUse;
import org.quorate.analysis.storage.Mirrors;
import org.quorate.analysis.storage.UnknownData;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.Pdu;
import org.quorate.model.PlaceTree;
import org.quorate.model.PowerFeed;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Rack;
import org.quorate.model.SharedStorage;
import org.quorate.model.Site;
import org.quorate.model.SiteCables;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;
import org.quorate.simulate.goal.MissingFact;
import org.quorate.simulate.whatif.impact.Services;

/// Lists the facts that a design leaves out, each with the objects of the design that could be its answer. Hardware of a type that
/// the design does not have at all is no candidate, but missing switches and storage can still fail with a place or power source.
final class PossibleDependencies {

    private final Facts facts;
    private final Topology topology;
    private final List<ElementId> sites;
    private final List<ElementId> places;
    private final List<ElementId> sources;
    private final List<ElementId> switches;
    private final List<PossibleDependency> all = new ArrayList<>();

    private PossibleDependencies(Facts facts) {
        this.facts = facts;
        topology = facts.topology();
        sites = ids(Site.class);
        // An object in the wrong site is also lost with the link to that site.
        places = joined(sites, ids(Rack.class), ids(SiteLink.class));
        sources = joined(ids(PowerFeed.class), ids(Pdu.class));
        switches = ids(Switch.class);
    }

    static List<PossibleDependency> of(Facts facts) {
        PossibleDependencies found = new PossibleDependencies(facts);
        found.addPlaces();
        found.addSiteLinks();
        found.addMachines();
        found.addPower();
        found.all.addAll(PossibleCables.of(facts));
        found.addSwitches();
        found.addData();
        found.addServiceData();
        found.addUnmanagedDisks();
        found.addWitnesses();
        found.addFenceDevices(joined(found.places, found.sources, found.switches));
        return found.all.stream().filter(each -> !each.candidates().isEmpty() && !each.losses().isEmpty()).toList();
    }

    /// Adds the VMs that the cluster manages to the possible hosts of a qnetd, and to the possible owners of a fence device's address.
    static List<PossibleDependency> atColdStart(Facts facts, List<PossibleDependency> usual) {
        List<ElementId> vms = managedVms(facts);
        PossibleDependencies servers = new PossibleDependencies(facts);
        servers.addQnetd(vms);
        servers.addFenceDevices(vms);
        return Stream.concat(usual.stream(), servers.all.stream().filter(_ -> !vms.isEmpty())).toList();
    }

    static List<ElementId> managedVms(Facts facts) {
        return facts.topology().all(VirtualMachine.class).map(Element::id).filter(vm -> Endpoints.of(facts).isManagedVm(Part.of(vm)))
                .toList();
    }

    private void addPlaces() {
        for (Equipment equipment : topology.all(Equipment.class).toList()) {
            if (equipment.place().isEmpty()) {
                add(MissingFact.PLACE, equipment, joined(places, possibleMachines(equipment)), whole(equipment));
            } else if (equipment instanceof Host host && runsNode(host)) {
                add(MissingFact.PLACE, host, ids(Rack.class, rack -> rack.site().equals(host.place())), whole(host));
            }
        }
        topology.all(Rack.class).filter(rack -> rack.site().isEmpty())
                .forEach(rack -> add(MissingFact.PLACE, rack, joined(sites, ids(SiteLink.class)), whole(rack)));
        topology.all(PowerFeed.class).filter(feed -> feed.site().isEmpty())
                .forEach(feed -> add(MissingFact.PLACE, feed, sites, whole(feed)));
        topology.all(Pdu.class).filter(pdu -> pdu.rack().isEmpty())
                .forEach(pdu -> add(MissingFact.PLACE, pdu, joined(sites, ids(Rack.class)), whole(pdu)));
        addQnetd(joined(places, ids(Host.class, this::isHypervisor), sources, switches));
    }

    /// Storage without ports and power supplies of its own can be inside a machine that has no other known purpose.
    private List<ElementId> possibleMachines(Equipment equipment) {
        if (!(equipment instanceof SharedStorage storage) || !storage.ports().isEmpty() || !storage.supplies().isEmpty()) {
            return List.of();
        }
        List<ElementId> ofQnetd = topology.quorumDevice().stream().flatMap(Endpoints.of(facts)::places).toList();
        return possibleServers().stream().filter(machine -> !ofQnetd.contains(machine)).toList();
    }

    private void addQnetd(List<ElementId> candidates) {
        for (QuorumDevice device : topology.quorumDevice().filter(each -> Endpoints.of(facts).place(each).isEmpty()).stream().toList()) {
            add(MissingFact.PLACE, device, candidates, whole(device));
        }
    }

    /// A site without a link can be reached through any other site, if the design has or lacks links at all. A site that lacks a
    /// particular link already has a condition.
    private void addSiteLinks() {
        List<SiteLink> links = topology.all(SiteLink.class).toList();
        List<Site> lacking = MissingSiteLinks.of(facts).all().stream().flatMap(pair -> Stream.of(pair.first(), pair.second())).toList();
        List<Site> others = topology.all(Site.class).filter(site -> !lacking.contains(site)).toList();
        for (Site site : links.isEmpty() && lacking.isEmpty() ? List.<Site>of() : others) {
            Set<ElementId> cabled = SiteCables.of(topology).joinedTo(site.id());
            if (links.stream().noneMatch(link -> cabled.contains(link.from()) || cabled.contains(link.to()))) {
                add(MissingFact.SITE_LINKS, site, joined(ids(Site.class, other -> !other.equals(site)), ids(SiteLink.class)), whole(site));
            }
        }
    }

    private boolean runsNode(Host host) {
        return facts.nodes().on(host.id()).isPresent() || vmsOn(host).anyMatch(vm -> facts.nodes().on(vm.id()).isPresent());
    }

    private boolean isHypervisor(Host host) {
        return host.hypervisor().isPresent() || vmsOn(host).findAny().isPresent();
    }

    private Stream<VirtualMachine> vmsOn(Host host) {
        return topology.all(VirtualMachine.class).filter(vm -> vm.host().equals(Optional.of(host.id())));
    }

    /// Two VMs without a host can share one that the design does not have. A node without a machine has one of its own.
    private void addMachines() {
        List<ElementId> shared = joined(places, sources, switches);
        List<VirtualMachine> unplaced = topology.all(VirtualMachine.class)
                .filter(vm -> vm.place().isEmpty() && !Endpoints.of(facts).isManagedVm(Part.of(vm.id()))).toList();
        for (VirtualMachine vm : unplaced) {
            List<ElementId> others = unplaced.stream().map(Element::id).filter(id -> !id.equals(vm.id())).toList();
            add(MissingFact.HYPERVISOR, vm, joined(others, ids(Host.class), shared), whole(vm));
        }
        for (Node node : facts.nodes().all()) {
            if (node.kind() != Node.Kind.GUEST && node.machine().isEmpty()) {
                Part part = Part.of(node.element());
                all.add(new PossibleDependency(MissingFact.MACHINE, part, node.name(), shared, List.of(part)));
            }
        }
    }

    private void addPower() {
        for (Equipment equipment : topology.all(Equipment.class).toList()) {
            if (equipment.supplies().isEmpty() && !PlaceTree.of(topology).isInMachine(equipment)) {
                add(MissingFact.SUPPLY, equipment, sources, whole(equipment));
            }
            for (int number = 1; number <= equipment.supplies().size(); number++) {
                if (equipment.supplies().get(number - 1).source().isEmpty()) {
                    Part supply = Part.supply(equipment.id(), number);
                    String subject = "power supply %d of %s".formatted(number, equipment.name());
                    all.add(new PossibleDependency(MissingFact.SUPPLY, supply, subject, sources, List.of(supply)));
                }
            }
        }
        topology.all(Pdu.class).filter(pdu -> pdu.feed().isEmpty())
                .forEach(pdu -> add(MissingFact.FEED, pdu, ids(PowerFeed.class), whole(pdu)));
        UncabledQnetd.in(facts).ifPresent(qnetd -> add(MissingFact.SUPPLY, qnetd.device(), qnetd.sources(), whole(qnetd.device())));
    }

    /// In a design without switches, one switch in any place and on any power source can connect all nodes. A cloud has its own network.
    private void addSwitches() {
        List<Node> nodes = facts.nodes().clusterNodes();
        boolean isInCloud = nodes.stream()
                .allMatch(node -> topology.find(node.machine(), VirtualMachine.class).filter(VirtualMachine::isInZone).isPresent());
        if (!switches.isEmpty() || isInCloud) {
            return;
        }
        List<Part> parts = nodes.stream().map(node -> Part.of(node.element())).toList();
        List<ElementId> candidates = joined(sites, ids(Rack.class), sources);
        SwitchUsers users = new SwitchUsers(facts);
        List<Part> cutOff = users.withoutFenceDevices();
        List<Part> losses = cutOff.equals(parts) ? parts : Stream.concat(cutOff.stream(), users.fenceDevices()).toList();
        parts.forEach(part -> all.add(new PossibleDependency(MissingFact.SWITCHES, part, "the switches", candidates, losses)));
    }

    /// Data on no known storage can be on any. If the design has none, it still has a place and a power source.
    private List<ElementId> possibleHolders() {
        List<ElementId> storages = ids(SharedStorage.class);
        return joined(storages.isEmpty() ? joined(places, sources) : storages, PossibleCables.storageSwitches(facts));
    }

    /// A VM that the cluster does not manage fails with its disks. Without a host, it can fail with anything already.
    private void addUnmanagedDisks() {
        List<ElementId> holders = possibleHolders();
        for (VirtualMachine vm : topology.all(VirtualMachine.class).toList()) {
            if (vm.host().isPresent() && !Endpoints.of(facts).isManagedVm(Part.of(vm.id())) && Flows.of(facts).disks(vm).isEmpty()) {
                all.add(new PossibleDependency(MissingFact.VOLUME, Part.of(vm.id()), "the disk of " + vm.name(), holders, whole(vm)));
            }
        }
    }

    /// A mirror stops if one site holds both a copy and the witness. With all copies in one site, the witness changes nothing.
    private void addWitnesses() {
        PlaceTree tree = PlaceTree.of(topology);
        for (SharedVolume volume : SharedVolume.in(topology)) {
            List<Optional<ElementId>> located = volume.copies().stream().map(tree::site).distinct().toList();
            boolean isUnplaced = located.contains(Optional.<ElementId>empty());
            if (volume.copies().size() > 1 && volume.lun().witness().isEmpty() && (located.size() > 1 || isUnplaced)
                    && !Mirrors.of(facts).isReplicatedByCluster(volume)) {
                all.add(new PossibleDependency(MissingFact.WITNESS, Part.of(volume.copies().getFirst()),
                        "the storage witness of " + volume.lun().name(),
                        isUnplaced ? sites : located.stream().flatMap(Optional::stream).toList(),
                        volume.copies().stream().map(Part::of).toList()));
            }
        }
    }

    private void addData() {
        List<ElementId> storages = ids(SharedStorage.class);
        List<ElementId> holders = possibleHolders();
        StorageUse use = StorageUse.of(facts);
        for (Primitive resource : use.unlinked()) {
            Part part = Part.of(resource.id());
            all.add(namesServer(resource)
                    ? new PossibleDependency(MissingFact.ADDRESS, part, "the server of " + resource.name(),
                            joined(storages, possibleServers(), places, sources, switches), List.of(part))
                    : new PossibleDependency(MissingFact.VOLUME, part, "the data of " + resource.name(), holders, List.of(part)));
        }
        if (use.unlinked().isEmpty()) {
            List<Part> services = Services.of(facts).units().stream().filter(Services.Unit::isService)
                    .flatMap(unit -> facts.resources().primitives(unit.resource())).map(each -> Part.of(each.id())).toList();
            topology.all(SharedStorage.class).filter(use::isUnused).filter(each -> !isLocalToNode(each)).forEach(storage -> all.add(
                    new PossibleDependency(MissingFact.VOLUME, Part.of(storage.id()), "the data of the services", List.of(storage.id()),
                            services)));
        }
        for (Node node : facts.nodes().clusterNodes().stream().limit(1).toList()) {
            List<String> unknown = facts.sbd().disks().value().orElse(List.of()).stream()
                    .filter(disk -> isUnknown(Flows.of(facts).sbd(node, disk))).toList();
            for (FenceDevice device : facts.fencing().devices()) {
                Part part = Part.of(device.primitive().id());
                if (device.agent() == FenceAgent.SBD && !unknown.isEmpty()) {
                    all.add(new PossibleDependency(MissingFact.VOLUME, part, "the SBD disk of " + device.name(), holders, List.of(part)));
                }
            }
        }
    }

    /// The data of a service that moves can be on any storage. [#addData] covers a storage that nothing else can use.
    private void addServiceData() {
        StorageUse use = StorageUse.of(facts);
        List<Primitive> services = UnknownData.of(facts).outsideGuests();
        List<ElementId> storages = services.isEmpty() ? List.of()
                : ids(SharedStorage.class, each -> !isLocalToNode(each) && !(use.unlinked().isEmpty() && use.isUnused(each)));
        for (Primitive service : services) {
            Part part = Part.of(service.id());
            all.add(new PossibleDependency(MissingFact.VOLUME, part, "the data of " + service.name(), storages, List.of(part)));
        }
    }

    /// A service that moves between nodes cannot keep its data on the disks of one of them without the design saying so.
    private boolean isLocalToNode(SharedStorage storage) {
        return PlaceTree.of(topology).machine(storage).filter(Host.class::isInstance).flatMap(host -> facts.nodes().on(host.id()))
                .isPresent();
    }

    private boolean namesServer(Primitive resource) {
        return !facts.agent(resource).is(AgentTrait.MACHINE) && facts.nodes().clusterNodes().stream().limit(1)
                .flatMap(node -> Flows.of(facts).of(resource, node).stream()).anyMatch(flow -> flow.purpose() == Flow.Purpose.STORAGE);
    }

    /// Returns the machines that are no nodes, and that the cluster does not manage.
    private List<ElementId> possibleServers() {
        return ids(Machine.class, machine -> facts.nodes().on(machine.id()).isEmpty() && !(machine instanceof Host host && runsNode(host))
                && !Endpoints.of(facts).isManagedVm(Part.of(machine.id())));
    }

    /// A device whose address belongs to no object can be any PDU, or be located anywhere.
    private void addFenceDevices(List<ElementId> candidates) {
        Set<String> seen = new HashSet<>();
        for (Node executor : facts.nodes().clusterNodes().stream().limit(1).toList()) {
            for (Node target : facts.nodes().all()) {
                for (FenceDevice device : facts.fencing().covering(target.name()).toList()) {
                    boolean isUnknown = target.machine().isPresent()
                            && Flows.of(facts).fencing(executor, device, target).filter(PossibleDependencies::isUnknown).isPresent();
                    if (isUnknown && seen.add(device.name())) {
                        Part part = Part.of(device.primitive().id());
                        all.add(new PossibleDependency(MissingFact.ADDRESS, part, "fence device " + device.name(), candidates,
                                List.of(part)));
                    }
                }
            }
        }
    }

    private static boolean isUnknown(Flow flow) {
        return flow.destinations().stream().map(Endpoint::needs).allMatch(List::isEmpty);
    }

    private void add(MissingFact fact, Element object, List<ElementId> candidates, List<Part> losses) {
        all.add(new PossibleDependency(fact, Part.of(object.id()), object.name(), candidates, losses));
    }

    /// A host that loses its place or its power also loses its BMC.
    private static List<Part> whole(Element object) {
        boolean hasBmc = object instanceof Host host && host.controller().isPresent();
        return hasBmc ? List.of(Part.of(object.id()), Part.controller(object.id())) : List.of(Part.of(object.id()));
    }

    private List<ElementId> ids(Class<? extends Element> type) {
        return ids(type, _ -> true);
    }

    private <E extends Element> List<ElementId> ids(Class<E> type, Predicate<E> which) {
        return topology.all(type).filter(which).map(Element::id).toList();
    }

    @SafeVarargs
    private static List<ElementId> joined(List<ElementId>... lists) {
        List<ElementId> joined = new ArrayList<>();
        for (List<ElementId> list : lists) {
            joined.addAll(list);
        }
        return joined;
    }
}
