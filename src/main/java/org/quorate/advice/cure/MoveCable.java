package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.quorate.advice.cure.Candidate.Effort;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.Links;
import org.quorate.compose.Draft;
import org.quorate.compose.Offer;
import org.quorate.compose.cabling.Patching;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Network;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.Switch;
import org.quorate.model.SwitchPairs;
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
        Optional<Switch> target = new Places(trouble).switches(network.id(), failed.place()).stream()
                .flatMap(id -> trouble.topology().find(id, Switch.class).stream())
                .filter(other -> !SwitchPairs.uplinks(trouble.topology(), other).equals(List.of(failed.id()))).findFirst();
        if (target.isEmpty()) {
            return Optional.empty();
        }
        List<Part> moved = new ArrayList<>();
        for (Equipment owner : trouble.facts().topology().all(Equipment.class).filter(each -> trouble.outage().works(each.id())).toList()) {
            List<Port> ports = Ports.of(owner);
            List<Port> redundant = redundantPorts(ports, network.id(), Links.of(trouble.facts()));
            Optional<Port> last = redundant.reversed().stream().filter(port -> port.network().equals(network.id())).findFirst();
            if (redundant.size() > 1 && last.isPresent() && redundant.stream().allMatch(port -> isOn(failed, port))) {
                moved.add(Part.port(owner.id(), ports.lastIndexOf(last.get()) + 1));
            }
        }
        if (moved.isEmpty()) {
            return Optional.empty();
        }
        String owners = Names.listed(moved.stream().flatMap(port -> trouble.topology().find(port.element()).stream()).map(Element::name)
                .toList(), NAMED);
        String label = "Move one %s cable of %s from %s to %s".formatted(network.name(), owners, failed.name(), target.get().name());
        return Optional.of(Candidate.of(label, Optional.of(moved.getFirst().element()), Effort.RECABLING,
                design -> patched(new Draft(design, trouble.facts()), moved, target.get().id())));
    }

    /// Each port belongs to another device, so the edits are independent.
    private static Design patched(Draft draft, List<Part> ports, ElementId target) {
        Design patched = draft.design();
        for (Part port : ports) {
            for (Offer offer : new Patching(draft, port, List.of()).to(target).choices().stream().limit(1).toList()) {
                patched = offer.edit().apply(patched);
            }
        }
        return patched;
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
