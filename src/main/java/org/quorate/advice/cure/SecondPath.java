package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.quorate.advice.cure.Candidate.Effort;
import org.quorate.analysis.hardware.Part;
import org.quorate.compose.cabling.Bonds;
import org.quorate.compose.cabling.SwitchPair;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.Switch;
import org.quorate.model.SwitchPairs;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;
import org.quorate.text.Names;

/// Adds a path around a failed switch or port, with second ports on the switches that the design has.
final class SecondPath implements Cure {

    private static final int MOST_SWITCHES = 3;
    private static final int NAMED = 3;

    @Override
    public List<Candidate> against(Trouble trouble) {
        List<Candidate> candidates = new ArrayList<>();
        trouble.cuts().flatMap(cut -> cut.state().cutBy().stream()).filter(part -> part.aspect() == Part.Aspect.PORT).distinct()
                .forEach(port -> bond(port, trouble).ifPresent(candidates::add));
        SwitchLoss.in(trouble).forEach(loss -> candidates.addAll(around(loss)));
        return candidates;
    }

    /// The other machines of the same kind with one port on that network have the same weakness.
    private static Optional<Candidate> bond(Part failed, Trouble trouble) {
        Machine owner = trouble.facts().topology().find(failed.element(), Machine.class).orElseThrow();
        ElementId network = owner.ports().get(failed.number() - 1).network();
        Map<ElementId, Optional<ElementId>> switches = new LinkedHashMap<>();
        for (Machine machine : trouble.facts().topology().all(owner.getClass()).toList()) {
            List<Port> ports = Ports.on(machine, network);
            if (ports.size() == 1) {
                switches.put(machine.id(), ports.getFirst().through().map(first -> otherSwitch(first, network, trouble)));
            }
        }
        Edit edit = Edit.of("", design -> Bonds.added(design, network, switches));
        return candidate(names -> "Add a second port on %s to %s".formatted(trouble.name(network), names), edit, owner, trouble);
    }

    /// The partner of a direct cable is a second cable to the same host.
    private static ElementId otherSwitch(ElementId first, ElementId network, Trouble trouble) {
        if (trouble.topology().find(first, Host.class).isPresent()) {
            return first;
        }
        return new Places(trouble).switches(network, Optional.of(first)).stream().filter(other -> !other.equals(first)).findFirst()
                .orElse(first);
    }

    /// Switches that carry the networks already come first.
    private static List<Candidate> around(SwitchLoss loss) {
        Trouble trouble = loss.trouble();
        return trouble.topology().all(Switch.class).filter(other -> isAlternative(other, loss))
                .sorted(Comparator.comparing(other -> loss.all().stream().noneMatch(other::carries)))
                .flatMap(other -> through(other, loss).stream()).limit(MOST_SWITCHES).toList();
    }

    private static boolean isAlternative(Switch other, SwitchLoss loss) {
        Trouble trouble = loss.trouble();
        return trouble.outage().works(other.id()) && !other.id().equals(loss.failed().id())
                && !SwitchPairs.uplinks(trouble.topology(), other).contains(loss.failed().id())
                && new Places(trouble).isSameSite(other.place(), loss.failed().place());
    }

    private static Optional<Candidate> through(Switch other, SwitchLoss loss) {
        Trouble trouble = loss.trouble();
        SwitchPair pair = new SwitchPair(loss.failed().id(), other.id());
        List<ElementId> networks = loss.all().stream().filter(network -> pair.canShare(trouble.design(), network)).toList();
        Edit edit = Edit.of("", design -> loss.withStatedLinks(pair.bonded(design, networks, trouble.outage()::works)));
        return networks.isEmpty() ? Optional.empty()
                : candidate(names -> "Also connect %s to %s".formatted(names, other.name()), edit, other, trouble);
    }

    /// Empty if the edit adds no cable.
    ///
    /// @param label returns the label for the names of the devices that get one
    private static Optional<Candidate> candidate(UnaryOperator<String> label, Edit edit, Element shown, Trouble trouble) {
        Topology before = trouble.topology();
        Topology after = edit.apply(trouble.design()).topology();
        List<PhysicalElement> connected = after.all(PhysicalElement.class)
                .filter(device -> cables(device, after) > cables(before.find(device.id()).orElseThrow(), before)).toList();
        if (connected.isEmpty()) {
            return Optional.empty();
        }
        Effort effort = connected.stream().allMatch(VirtualMachine.class::isInstance) ? Effort.OPTION : Effort.EQUIPMENT;
        String names = Names.listed(connected.stream().map(Element::name).toList(), NAMED);
        Candidate candidate = Candidate.of(label.apply(names), Optional.of(shown.id()), effort, edit.change());
        return Optional.of(candidate);
    }

    private static int cables(Element device, Topology topology) {
        return device instanceof Switch below ? SwitchPairs.uplinks(topology, below).size() : Ports.of(device).size();
    }
}
