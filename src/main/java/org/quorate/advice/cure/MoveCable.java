package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.quorate.advice.cure.Candidate.Effort;
import org.quorate.analysis.Links;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Network;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.Switch;
import org.quorate.model.edit.Edit;
import org.quorate.text.Names;

/// Moves one of several redundant cables from a failed switch to a working one: a second port on one network, or a second Corosync link.
final class MoveCable implements Cure {

    private static final int MOST_CANDIDATES = 4;
    private static final int NAMED = 3;

    @Override
    public List<Candidate> against(Trouble trouble) {
        List<Candidate> candidates = new ArrayList<>();
        for (Switch failed : trouble.topology().all(Switch.class).filter(each -> !trouble.outage().works(each.id())).toList()) {
            trouble.topology().all(Network.class).forEach(network -> moving(failed, network, trouble).ifPresent(candidates::add));
        }
        return candidates.stream().limit(MOST_CANDIDATES).toList();
    }

    private static Optional<Candidate> moving(Switch failed, Network network, Trouble trouble) {
        Optional<Switch> target = new Installation(trouble).switches(network.id(), failed.place()).stream()
                .flatMap(id -> trouble.topology().find(id, Switch.class).stream())
                .filter(other -> !other.uplinks().equals(List.of(failed.id()))).findFirst();
        if (target.isEmpty()) {
            return Optional.empty();
        }
        List<Element> changed = new ArrayList<>();
        for (Equipment owner : trouble.facts().topology().all(Equipment.class).filter(each -> trouble.outage().works(each.id())).toList()) {
            List<Port> ports = new ArrayList<>(Ports.of(owner));
            List<Port> redundant = redundantPorts(ports, network.id(), trouble.facts().links());
            Optional<Port> last = redundant.reversed().stream().filter(port -> port.network().equals(network.id())).findFirst();
            if (redundant.size() > 1 && last.isPresent() && redundant.stream().allMatch(port -> isOn(failed, port))) {
                ports.set(ports.lastIndexOf(last.get()), new Port(network.id(), target.map(Switch::id), last.get().address()));
                changed.add(Ports.with(owner, ports));
            }
        }
        if (changed.isEmpty()) {
            return Optional.empty();
        }
        String owners = Names.listed(changed.stream().map(Element::name).toList(), NAMED);
        String label = "Move one %s cable of %s from %s to %s".formatted(network.name(), owners, failed.name(), target.get().name());
        return Optional.of(new Candidate(Edit.put(label, changed), Optional.of(changed.getFirst().id()), Effort.RECABLING));
    }

    /// Returns the ports that can replace each other: those on a network, or on any Corosync link if the network has one.
    private static List<Port> redundantPorts(List<Port> ports, ElementId network, Links links) {
        List<ElementId> ofLinks = IntStream.range(0, links.count()).mapToObj(links::network).flatMap(Optional::stream).toList();
        List<Port> own = ports.stream().filter(port -> port.network().equals(network)).toList();
        return own.size() == 1 && ofLinks.contains(network) ? ports.stream().filter(port -> ofLinks.contains(port.network())).toList()
                : own;
    }

    private static boolean isOn(Switch device, Port port) {
        return port.through().equals(Optional.of(device.id()));
    }
}
