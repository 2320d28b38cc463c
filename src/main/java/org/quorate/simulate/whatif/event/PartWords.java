package org.quorate.simulate.whatif.event;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.finding.Similar;
import org.quorate.model.ClusterNode;
import org.quorate.model.DirectCable;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.Names;
import org.quorate.model.SiteCables;

/// The names of what can fail: `rack-a`, `host:node1`, `host1/psu2`.
final class PartWords {

    private static final Pattern SUFFIX = Pattern.compile("(.+)/(bmc|(psu|port|link)(\\d{1,3}))");

    private final Facts facts;
    private final Names names;
    private final List<String> verbs;

    /// @param verbs the words for events, named when an unknown one stands before a name
    PartWords(Facts facts, Names names, List<String> verbs) {
        this.facts = facts;
        this.names = names;
        this.verbs = verbs;
    }

    /// @throws UnclearEventException if nothing that can fail, or more than one thing, is called that
    Part part(String name) throws UnclearEventException {
        Optional<Part> whole = whole(name)
                .or(() -> FaultTree.of(facts).cloudApis().stream().filter(api -> of(api).equals(name)).findFirst());
        if (whole.isPresent()) {
            return whole.get();
        }
        Optional<Part> connection = betweenSites(name).or(() -> directCable(name));
        if (connection.isPresent()) {
            return connection.get();
        }
        Matcher suffix = SUFFIX.matcher(name);
        Optional<Part> part = Optional.empty();
        if (suffix.matches()) {
            ElementId element = owner(suffix.group(1), suffix.group(2)).element();
            part = Optional.of(suffix.group(2).equals("bmc") ? Part.controller(element) : switch (suffix.group(3)) {
                case "psu" -> Part.supply(element, Integer.parseInt(suffix.group(4)));
                case "port" -> Part.port(element, Integer.parseInt(suffix.group(4)));
                default -> Part.link(element, Integer.parseInt(suffix.group(4)));
            }).filter(wanted -> FaultTree.of(facts).number(wanted).isPresent());
        }
        return part.orElseThrow(() -> new UnclearEventException("The design has no object named " + name + " that can fail." + hint(name)));
    }

    /// Returns a cable between two sites, or the gateway of such a site.
    private Optional<Part> betweenSites(String name) {
        SiteCables cables = SiteCables.of(facts.topology());
        return cables.all().stream().filter(cable -> cable.isCalled(name)).map(cable -> Part.cable(cable.first().id(), cable.number())).findFirst()
                .or(() -> cables.sites().stream().map(Part::gateway).filter(gateway -> of(gateway).equals(name)).findFirst());
    }

    /// A name that fits several cables means the first.
    private Optional<Part> directCable(String name) {
        return DirectCable.all(facts.topology()).stream().filter(cable -> cable.isCalled(name, facts.topology()))
                .map(cable -> Part.port(cable.first().host().id(), cable.first().number())).findFirst();
    }

    private String hint(String name) {
        int colon = name.indexOf(':');
        String similar = Similar.hint(name, FaultTree.of(facts).parts().stream().map(this::of).toList());
        boolean verb = similar.isEmpty() && colon > 0 && !names.find(name.substring(colon + 1)).isEmpty();
        return verb ? " Valid events: " + String.join(", ", verbs) + "." : similar;
    }

    private Optional<Part> whole(String name) throws UnclearEventException {
        List<Element> found = candidates(name);
        return one(name, machine(found).map(List::of).orElse(found));
    }

    /// A machine and the node on it are one thing to fail where they share a name: the machine, with all that is on it.
    private Optional<Element> machine(List<Element> found) {
        return found.size() < 2 ? Optional.empty() : found.stream().filter(Machine.class::isInstance)
                .filter(machine -> found.stream().allMatch(other -> other.equals(machine) || isOn(other, machine))).findFirst();
    }

    private boolean isOn(Element element, Element machine) {
        return facts.nodes().all().stream().anyMatch(node -> node.element().equals(element.id()) && node.machine().filter(machine.id()::equals).isPresent());
    }

    private List<Element> candidates(String name) {
        List<Element> named = names.find(name);
        List<Element> found = named.isEmpty() && ElementId.isValid(name) ? facts.topology().find(ElementId.of(name)).stream().toList() : named;
        return found.stream().filter(element -> FaultTree.of(facts).number(Part.of(element.id())).isPresent()).toList();
    }

    /// `node1/psu1` can only be of the host, `node1/link0` only of the cluster node
    private Part owner(String name, String what) throws UnclearEventException {
        List<Element> able = candidates(name).stream().filter(element -> what.equals("bmc") ? element instanceof Host
                : what.startsWith("link") == element instanceof ClusterNode).toList();
        return one(name, able).orElseThrow(() -> new UnclearEventException("The design has no object named " + name + " with the component " + what + "."));
    }

    private Optional<Part> one(String name, List<Element> found) throws UnclearEventException {
        if (found.size() > 1) {
            throw new UnclearEventException("The name %s is ambiguous. Use one of: %s.".formatted(name, found.stream()
                    .map(element -> Names.kind(element) + ":" + element.name()).collect(Collectors.joining(", "))));
        }
        return found.stream().findFirst().map(element -> Part.of(element.id()));
    }

    /// The name of a part, as it is read by [#part].
    String of(Part part) {
        return part.cableName(facts.topology()).orElseGet(() -> names.of(part.element()) + part.suffix());
    }
}
