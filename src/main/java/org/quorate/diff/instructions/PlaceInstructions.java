package org.quorate.diff.instructions;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Capacity;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.diff.instructions.Delta.Changed;
import org.quorate.model.ClusterNode;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.NvSet;
import org.quorate.model.PhysicalElement;
import org.quorate.model.PlaceTree;
import org.quorate.model.Ports;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Rack;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.SharedStorage;
import org.quorate.model.Site;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.simulate.goal.search.MissingCapacity;
import org.quorate.text.Count;
import org.quorate.text.Groups;
import org.quorate.text.MemorySize;
import org.quorate.text.Ranges;

/// Describes new sites and racks, and what is installed in them, moved or enlarged.
record PlaceInstructions(Delta delta) {

    List<Instruction> ofSitesAndRacks() {
        List<Instruction> sentences = new ArrayList<>();
        List<SiteLink> links = new ArrayList<>(delta.added(SiteLink.class));
        delta.cover(links);
        for (Site site : delta.added(Site.class)) {
            List<SiteLink> own = links.stream().filter(link -> ends(link).contains(site.id())).toList();
            links.removeAll(own);
            List<ElementId> others = own.stream().flatMap(link -> ends(link).stream()).filter(id -> !id.equals(site.id())).toList();
            String linked = others.isEmpty() ? "" : ", linked to " + delta.namesOf(others);
            sentences.add(Instruction.adding("Add the site " + site.name() + linked, List.of(site)));
            delta.cover(site.id());
        }
        for (SiteLink link : links) {
            boolean isSecond = delta.before().all(SiteLink.class).anyMatch(old -> ends(old).containsAll(ends(link)));
            String text = "Add a %s site link between %s".formatted(isSecond ? "second" : "direct", delta.namesOf(ends(link)));
            sentences.add(Instruction.adding(text, List.of(link)));
        }
        Sentences others = new Sentences();
        for (Changed<Site> site : delta.changed(Site.class)) {
            if (site.now().gateway().orElse(false) && !site.old().gateway().orElse(false)) {
                others.add("Give", site.now(), " its own gateway to the clients");
            }
        }
        sentences.addAll(others.cover(delta, Delta::names));
        for (List<Rack> racks : Groups.of(delta.added(Rack.class), Rack::site)) {
            String noun = Count.form(racks.size(), "rack", "racks");
            sentences.add(Instruction.adding("Add the %s %s%s".formatted(noun, Delta.names(racks), delta.in(racks.getFirst().site())),
                    racks));
            delta.cover(racks);
        }
        return sentences;
    }

    private static List<ElementId> ends(SiteLink link) {
        return List.of(link.from(), link.to());
    }

    List<Instruction> ofEquipment() {
        List<Instruction> sentences = new ArrayList<>();
        List<Node> nodes = delta.addedNodes();
        for (Node node : nodes) {
            Optional<Machine> machine = delta.after().find(node.machine(), Machine.class);
            String text = "Add the %s %s%s".formatted(node.kind().term(), node.name(), machine.map(this::onMachine).orElse(""));
            Stream<Machine> newMachine = machine.filter(each -> delta.isNew(each.id())).stream();
            sentences.add(Instruction.adding(text, Stream.concat(delta.after().find(node.element()).stream(), newMachine).toList()));
            delta.cover(node.element());
            delta.after().named(RemoteNodeEntry.class, node.name()).map(RemoteNodeEntry::id).ifPresent(delta::cover);
            node.machine().ifPresent(delta::cover);
        }
        for (Equipment added : delta.added(Equipment.class)) {
            if (!delta.isCovered(added.id())) {
                sentences.add(Instruction.adding("Add the %s %s%s".formatted(noun(added), added.name(), installed(added)), List.of(added)));
                delta.cover(added.id());
            }
        }
        Sentences moves = new Sentences();
        for (Changed<PhysicalElement> change : delta.changed(PhysicalElement.class)) {
            if (delta.isMoved(change)) {
                PlaceTree.place(change.now()).ifPresent(place -> moves.add("Move", change.now(),
                        " to " + delta.name(place) + newConnections(change)));
            }
        }
        sentences.addAll(moves.cover(delta, Delta::names));
        sentences.addAll(ofUpgrades());
        return sentences;
    }

    /// Names the power sources and switches of moved equipment, if they change. No other sentence does.
    private String newConnections(Changed<PhysicalElement> change) {
        if (!(change.old() instanceof Equipment old && change.now() instanceof Equipment now)) {
            return "";
        }
        String power = PowerInstructions.sources(old).equals(PowerInstructions.sources(now)) ? "" : poweredBy(now);
        boolean keepsSwitches = switches(now).isEmpty() || switches(old).equals(switches(now));
        return power + (keepsSwitches ? "" : ", connected to " + delta.namesOf(switches(now)));
    }

    private static List<ElementId> switches(Equipment equipment) {
        return Ports.all(equipment).stream().flatMap(port -> port.through().stream()).distinct().toList();
    }

    private String poweredBy(Equipment equipment) {
        List<String> sources = PowerInstructions.sources(equipment).stream().map(new PowerInstructions(delta)::name).toList();
        return sources.isEmpty() ? "" : ", powered by " + Ranges.sorted(sources);
    }

    private String onMachine(Machine machine) {
        if (!delta.isNew(machine.id())) {
            return " on " + machine.name();
        }
        return machine instanceof Host host ? " on a new server" + installed(host) : " in a new VM" + delta.in(PlaceTree.place(machine));
    }

    private String noun(Equipment equipment) {
        return switch (equipment) {
            case Host _ -> "server";
            case Switch _ -> "switch";
            case SharedStorage storage -> StorageKind.of(storage, delta.after()).noun();
        };
    }

    /// Returns ` in rack-1, powered by pdu-1 and pdu-2`.
    private String installed(Equipment equipment) {
        return delta.in(equipment.place()) + poweredBy(equipment);
    }

    private List<Instruction> ofUpgrades() {
        Sentences upgrades = new Sentences();
        for (Changed<Host> host : delta.changed(Host.class)) {
            int memory = growth(host.old().memory(), host.now().memory());
            if (memory > 0) {
                upgrades.add("Add %s of memory to".formatted(new MemorySize(memory)), host.now(), "");
            }
            int cores = growth(host.old().cores(), host.now().cores());
            if (cores > 0) {
                upgrades.add("Add %s to".formatted(Count.of(cores, "CPU core")), host.now(), "");
            }
        }
        List<Instruction> ofHosts = upgrades.cover(delta, hosts -> (hosts.size() > 1 ? "each of " : "") + Delta.names(hosts));
        return ofHosts.isEmpty() ? ofMemoryInUtilization() : ofHosts;
    }

    /// A design may state memory only as the utilization of its nodes, which then also has to be set.
    private List<Instruction> ofMemoryInUtilization() {
        Map<Integer, List<String>> nodesByAmount = new LinkedHashMap<>();
        for (Node node : delta.earlier().nodes().all()) {
            int memory = growth(memory(delta.earlier(), node), memory(delta.later(), node));
            if (memory > 0) {
                nodesByAmount.computeIfAbsent(memory, _ -> new ArrayList<>()).add(node.name());
            }
        }
        List<Instruction> sentences = new ArrayList<>();
        nodesByAmount.forEach((memory, nodes) -> sentences.add(Instruction.ofCluster(
                "Add %s of memory to %s%s".formatted(new MemorySize(memory), nodes.size() > 1 ? "each of " : "", Ranges.sorted(nodes)))));
        return sentences;
    }

    private static Optional<Integer> memory(Facts facts, Node node) {
        List<NvSet> utilization = switch (facts.topology().find(node.element()).orElse(null)) {
            case ClusterNode member -> member.utilization();
            case Primitive connection when connection.isRemoteConnection() -> connection.utilization();
            case null, default -> List.of();
        };
        Map<String, Integer> offered = Capacity.amounts(utilization);
        return MissingCapacity.IN_MEBIBYTES.stream().filter(offered::containsKey).map(offered::get).max(Comparator.naturalOrder());
    }

    private static int growth(Optional<Integer> old, Optional<Integer> now) {
        return old.isPresent() && now.isPresent() ? now.get() - old.get() : 0;
    }

    List<Instruction> ofQuorumDevice() {
        List<Instruction> sentences = new ArrayList<>();
        for (QuorumDevice device : delta.added(QuorumDevice.class)) {
            String place = device.place().isPresent() ? delta.in(device.place()) : " in a separate location";
            String text = "Add a quorum device (%s)%s".formatted(device.algorithm().orElse("ffsplit"), place);
            sentences.add(Instruction.adding(text, List.of(device)));
        }
        for (Changed<QuorumDevice> device : delta.changed(QuorumDevice.class)) {
            Optional<ElementId> place = device.now().place();
            boolean isOnSameHost = device.old().host().equals(device.now().host());
            if (!isOnSameHost) {
                sentences.add(Instruction.ofCluster("Run %s on a new qnetd host%s".formatted(device.now().name(), delta.in(place))));
            } else if (delta.isMoved(device) && delta.after().find(place, Machine.class).isEmpty()) {
                sentences.add(Instruction.ofCluster("Run the qnetd host %s%s".formatted(device.now().name(), delta.in(place))));
            }
        }
        delta.after().quorumDevice().ifPresent(device -> delta.cover(device.id()));
        return sentences;
    }
}
