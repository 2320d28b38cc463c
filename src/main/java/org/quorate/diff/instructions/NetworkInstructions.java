package org.quorate.diff.instructions;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Links;
import org.quorate.diff.instructions.Delta.Changed;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.Network;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.Switch;
import org.quorate.text.Groups;

/// Describes new networks, links between switches, further ports, moved cables, bonds and Corosync links.
record NetworkInstructions(Delta delta) {

    /// A port without its address.
    private record Cable(ElementId network, Optional<ElementId> through) {}

    /// @param verb such as `Move one`
    /// @param noun `cable` or `port`
    /// @param path such as ` from sw-1 to sw-2`
    private record Work(String verb, String noun, String path, ElementId network) {}

    List<Instruction> ofCables() {
        List<Instruction> sentences = new ArrayList<>();
        for (Network network : delta.added(Network.class)) {
            String subnet = network.subnet().map(" (%s)"::formatted).orElse("");
            sentences.add(Instruction.adding("Add the network " + network.name() + subnet, List.of(network)));
            delta.cover(network.id());
        }
        sentences.addAll(ofSwitches());
        Sentences ports = new Sentences();
        for (Changed<PhysicalElement> change : delta.changed(PhysicalElement.class)) {
            if (!delta.isMoved(change)) {
                addPorts(change, ports);
            }
        }
        List<Instruction> connections = ports.cover(delta, delta::ofOwners);
        sentences.addAll(connections);
        Sentences bonds = new Sentences();
        for (Changed<Network> network : delta.changed(Network.class)) {
            if (network.now().bonded() && !network.old().bonded()) {
                bonds.add("Bond the ports on", network.now(), "");
            }
        }
        List<Instruction> bonding = bonds.cover(delta, Delta::names);
        // A second port on a network implies its bond.
        sentences.addAll(connections.isEmpty() ? bonding : List.of());
        return sentences;
    }

    private List<Instruction> ofSwitches() {
        Sentences sentences = new Sentences();
        Set<Set<ElementId>> linked = new HashSet<>();
        // Two switches can name each other. The newer one gets the sentence.
        for (Switch now : delta.after().all(Switch.class).toList().reversed()) {
            Optional<Switch> old = delta.before().find(now.id(), Switch.class);
            List<ElementId> uplinks = Delta.without(now.uplinks(), old.map(Switch::uplinks).orElse(List.of()));
            if (!uplinks.isEmpty()) {
                delta.cover(now.id());
            }
            uplinks.removeIf(other -> !linked.add(Set.copyOf(List.of(now.id(), other))));
            if (!uplinks.isEmpty()) {
                sentences.add("Link", now, " to " + delta.namesOf(uplinks));
            }
            List<ElementId> networks = Delta.without(now.networks(), old.map(Switch::networks).orElse(now.networks()));
            if (!networks.isEmpty()) {
                sentences.add("Configure %s on".formatted(delta.namesOf(networks)), now, "");
            }
        }
        return sentences.cover(delta, Delta::names);
    }

    private void addPorts(Changed<PhysicalElement> change, Sentences sentences) {
        List<Cable> old = cables(Ports.of(change.old()));
        List<Cable> now = cables(Ports.of(change.now()));
        List<Cable> unplugged = Delta.without(old, now);
        List<Work> works = new ArrayList<>();
        for (Cable cable : Delta.without(now, old)) {
            String target = cable.through().map(id -> " to " + delta.name(id)).orElse("");
            Optional<Cable> moved = unplugged.stream().filter(each -> each.network().equals(cable.network())).findFirst();
            if (moved.isPresent()) {
                unplugged.remove(moved.get());
                Optional<String> origin = moved.get().through().map(id -> " from " + delta.name(id));
                works.add(new Work(origin.isPresent() ? "Move one" : "Connect one", "cable", origin.orElse("") + target, cable.network()));
            } else {
                boolean isSecond = old.stream().anyMatch(each -> each.network().equals(cable.network()));
                works.add(new Work(isSecond ? "Connect a second" : "Connect a new", "port", target, cable.network()));
            }
        }
        for (List<Work> alike : Groups.of(works, work -> List.of(work.verb(), work.path()))) {
            Work work = alike.getFirst();
            List<ElementId> networks = alike.stream().map(Work::network).distinct().toList();
            if (networks.size() == 1) {
                sentences.add(String.join(" ", work.verb(), delta.name(work.network()), work.noun()), change.now(), work.path());
            } else {
                sentences.add(work.verb() + " " + work.noun(), change.now(), work.path() + " for each of " + delta.namesOf(networks));
            }
        }
        if (change.old() instanceof Host oldHost && change.now() instanceof Host host) {
            Optional<ElementId> through = bmcSwitch(host);
            if (through.isPresent() && !through.equals(bmcSwitch(oldHost))) {
                sentences.add("Connect the BMC", host, " to " + delta.name(through.get()));
            }
        }
    }

    private static Optional<ElementId> bmcSwitch(Host host) {
        return host.controller().flatMap(ManagementController::port).flatMap(Port::through);
    }

    private static List<Cable> cables(List<Port> ports) {
        return ports.stream().map(port -> new Cable(port.network(), port.through())).toList();
    }

    List<Instruction> ofCorosyncLinks() {
        Links links = delta.later().links();
        List<Instruction> sentences = new ArrayList<>();
        for (int number = delta.earlier().links().count(); number < links.count(); number++) {
            String network = links.network(number).map(id -> " on network " + delta.name(id)).orElse("");
            sentences.add(Instruction.ofCluster("Add Corosync link " + number + network));
        }
        return sentences;
    }
}
