package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.advice.cure.Candidate.Effort;
import org.quorate.advice.cure.Installation.Installed;
import org.quorate.analysis.Flow;
import org.quorate.analysis.Part;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.NaturalId;
import org.quorate.model.Pdu;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.SharedStorage;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;
import org.quorate.text.Names;

/// Adds a path around a failed switch or port: second ports, on an existing switch or on a new one.
final class SecondPath implements Cure {

    private static final int MOST_SWITCHES = 3;
    private static final int NAMED = 3;

    @Override
    public List<Candidate> against(Trouble trouble) {
        List<Candidate> candidates = new ArrayList<>();
        trouble.cuts().flatMap(cut -> cut.state().cutBy().stream()).filter(part -> part.aspect() == Part.Aspect.PORT).distinct()
                .forEach(port -> bond(port, trouble).ifPresent(candidates::add));
        trouble.cutting(Switch.class).limit(MOST_SWITCHES).forEach(failed -> candidates.addAll(around(failed, trouble)));
        return candidates;
    }

    /// The other machines of the same kind with one port on that network have the same weakness.
    private static Optional<Candidate> bond(Part failed, Trouble trouble) {
        Machine owner = trouble.topology().find(failed.element(), Machine.class).orElseThrow();
        ElementId network = owner.ports().get(failed.number() - 1).network();
        List<Element> bonded = new ArrayList<>();
        trouble.facts().topology().all(owner.getClass()).filter(machine -> Ports.on(machine, network).size() == 1).forEach(machine -> {
            Optional<ElementId> through = Ports.on(machine, network).getFirst().through().map(first -> new Installation(trouble)
                    .switches(network, Optional.of(first)).stream().filter(other -> !other.equals(first)).findFirst().orElse(first));
            bonded.add(withMore(machine, List.of(new Port(network, through, Optional.empty()))));
        });
        return bonded.isEmpty() ? Optional.empty()
                : Optional.of(
                        candidate("Add a second port on %s to %s".formatted(trouble.name(network), names(bonded)), owner, bonded, trouble));
    }

    private static List<Candidate> around(Switch failed, Trouble trouble) {
        Installation installation = new Installation(trouble);
        // While the cluster stays together, a cut Corosync link has another link beside it.
        boolean isSplit = trouble.outcomes().stream().anyMatch(outcome -> outcome.partitions().size() > 1);
        List<ElementId> networks = trouble.cuts().filter(cut -> cut.state().cutBy().contains(Part.of(failed.id())))
                .filter(cut -> isSplit || cut.route().flow().purpose() != Flow.Purpose.MEMBERSHIP)
                .flatMap(cut -> cut.route().paths().stream()).flatMap(path -> Stream.of(path.from(), path.to()))
                .flatMap(end -> end.network().stream()).distinct().filter(failed::carries).toList();
        if (networks.isEmpty()) {
            return List.of();
        }
        List<Candidate> candidates = new ArrayList<>();
        for (Switch other : trouble.topology().all(Switch.class).toList()) {
            boolean isAlternative = trouble.outage().works(other.id()) && !other.equals(failed) && !other.uplinks().contains(failed.id())
                    && installation.isSameSite(other.place(), failed.place());
            List<ElementId> shared = networks.stream().filter(other::carries).toList();
            List<Element> connected = isAlternative && !shared.isEmpty() ? connected(failed, other, shared, trouble) : List.of();
            if (!connected.isEmpty() && candidates.size() < MOST_SWITCHES) {
                candidates.add(candidate("Also connect %s to %s".formatted(names(connected), other.name()), other, connected, trouble));
            }
        }
        secondSwitch(failed, networks, installation).ifPresent(candidates::add);
        return candidates;
    }

    private static Optional<Candidate> secondSwitch(Switch failed, List<ElementId> networks, Installation installation) {
        Trouble trouble = installation.trouble();
        List<ElementId> places = installation.otherPlaces(failed);
        Optional<ElementId> place = failed.place().map(own -> places.stream()
                .filter(other -> installation.isSameSite(Optional.of(other), failed.place())).findFirst()
                .orElse(trouble.outage().works(own) || places.isEmpty() ? own : places.getFirst()));
        String name = trouble.freeName(failed.name());
        Installed installed = installation.installed(new Switch(NaturalId.free(trouble.topology().elements(), Switch.class, name), name,
                failed.place(), networks, failed.supplies(), failed.uplinks()), place);
        Switch second = (Switch) installed.equipment();
        boolean isBeside = installation.isSameSite(place, failed.place());
        List<Element> changed =
                new ArrayList<>(isBeside ? connected(failed, second, networks, trouble) : local(failed, second, installation));
        if (!isBeside && changed.stream().allMatch(Switch.class::isInstance)) {
            return Optional.empty(); // That site has a switch of its own already.
        }
        changed.addAll(0, installed.elements());
        String carried = Names.listed(networks.stream().map(trouble::name).toList(), NAMED);
        Candidate candidate =
                candidate("Add a second switch for %s%s".formatted(carried, installation.in(place)), failed, changed, trouble);
        String recabling = "Move the cables of the devices beside %s from %s to it.".formatted(name, failed.name());
        return Optional.of(isBeside ? candidate : candidate.needing(recabling));
    }

    /// Returns the objects in the site of the second switch, which use it instead of the failed switch in another site.
    private static List<Element> local(Switch failed, Switch second, Installation installation) {
        Topology cabled = installation.trouble().facts().topology();
        Predicate<Port> moves = port -> port.through().equals(Optional.of(failed.id())) && second.carries(port.network());
        List<Element> changed = new ArrayList<>();
        for (Element bonded : connected(failed, second, second.networks(), installation.trouble())) {
            Optional<ElementId> site = installation.site(Optional.of(bonded.id()));
            if (bonded instanceof Switch || site.isEmpty()) {
                changed.add(bonded);
            } else if (site.equals(installation.site(second.place()))) {
                List<Port> ports = new ArrayList<>(Ports.of(cabled.find(bonded.id()).orElseThrow()));
                ports.replaceAll(port -> moves.test(port) ? new Port(port.network(), Optional.of(second.id()), port.address()) : port);
                changed.add(Ports.with(bonded, ports));
            }
        }
        return changed;
    }

    /// Returns the objects that depend on the failed switch, each with ports or an uplink to the second one.
    private static List<Element> connected(Switch failed, Switch second, List<ElementId> networks, Trouble trouble) {
        List<Element> changed = new ArrayList<>();
        // A PDU cannot get a second port.
        trouble.facts().topology().all(PhysicalElement.class).filter(element -> !(element instanceof Pdu)).forEach(element -> {
            List<Port> added = networks.stream().filter(network -> dependsOn(failed, Ports.on(element, network), trouble))
                    .map(network -> new Port(network, Optional.of(second.id()), Optional.empty())).toList();
            if (!added.isEmpty()) {
                changed.add(withMore(element, added));
            } else if (element instanceof Switch below && below.uplinks().contains(failed.id()) && !below.uplinks().contains(second.id())) {
                changed.add(new Switch(below.id(), below.name(), below.place(), below.networks(), below.supplies(),
                        Stream.concat(below.uplinks().stream(), Stream.of(second.id())).toList()));
            }
        });
        return changed;
    }

    private static boolean dependsOn(Switch failed, List<Port> ports, Trouble trouble) {
        return ports.stream().anyMatch(port -> port.through().equals(Optional.of(failed.id())))
                && ports.stream().noneMatch(port -> trouble.works(port.through()));
    }

    /// Appends the ports, because scenarios and accepted risks refer to a port by its number.
    private static Element withMore(Element element, List<Port> added) {
        return Ports.with(element, Stream.concat(Ports.of(element).stream(), added.stream()).toList());
    }

    private static String names(List<Element> elements) {
        return Names.listed(elements.stream().map(Element::name).toList(), NAMED);
    }

    private static Candidate candidate(String label, Element shown, List<Element> changed, Trouble trouble) {
        Effort effort = changed.stream().allMatch(VirtualMachine.class::isInstance) ? Effort.OPTION : Effort.EQUIPMENT;
        Candidate candidate = new Candidate(new Installation(trouble).putting(label, changed), Optional.of(shown.id()), effort);
        boolean hasStorage = trouble.topology().all(SharedStorage.class).findAny().isPresent();
        String bonding =
                "Bond each new port with the existing one%s.".formatted(hasStorage ? ", or enter its address for multipath storage" : "");
        return changed.stream().allMatch(each -> Ports.of(each).isEmpty()) ? candidate : candidate.needing(bonding);
    }
}
