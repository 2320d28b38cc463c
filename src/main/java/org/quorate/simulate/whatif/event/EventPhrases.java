package org.quorate.simulate.whatif.event;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.Unreachable;
import org.quorate.model.DirectCable;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;
import org.quorate.model.Names;
import org.quorate.model.SiteCable;
import org.quorate.model.SiteCables;
import org.quorate.model.Topology;

/// Events as clauses of a sentence: `rack-b fails`, `node1 goes into standby`.
final class EventPhrases {

    private final Topology topology;
    private final Elements elements;
    private final Names names;

    EventPhrases(Topology topology, Names names) {
        this.topology = topology;
        elements = topology.elements();
        this.names = names;
    }

    String of(Event event) {
        return switch (event) {
            case Event.Fail(Part part) -> part(part) + " fails";
            case Event.Crash(Part part, var at) -> part(part) + " crashes" + at.map(" on "::concat).orElse("");
            case Event.Return(Part part) -> part(part) + " returns";
            case Event.Standby(String node, boolean on) -> node + (on ? " goes into standby" : " leaves standby");
            case Event.Maintenance(String node, boolean on) -> node + (on ? " goes into maintenance" : " leaves maintenance");
            case Event.Shutdown(Part node) -> part(node) + " is shut down";
            case Event.Ticket(String name, boolean granted) -> "ticket %s is %s".formatted(name, granted ? "granted" : "revoked");
            case Event.StartFails(String resource, String node) -> "%s cannot be started on %s".formatted(resource, node);
            case Event.StopFails(String resource) -> resource + " cannot be stopped";
            case Event.Split(List<Set<String>> groups) -> "a network split separates " + groups.stream().map(group -> org.quorate.text.Names.listed(List.copyOf(group), Prose.MOST))
                    .collect(Collectors.joining(" from "));
            case Event.Cut(String resource, String node, boolean on) -> "the replication of %s on %s is %s".formatted(resource, node, on ? "cut" : "restored");
            case Event.Reachability(Unreachable(String address, var node), boolean isLost) ->
                    address + (isLost ? " becomes unreachable" : " is reachable again") + node.map(" from "::concat).orElse("");
            case Event.Move(String resource, String node) -> "%s is moved to %s".formatted(resource, node);
            case Event.ColdStart(var without) ->
                    "everything loses power and starts again" + without.map(part -> " without " + part(part)).orElse("");
            case Event.Join() -> "the network split ends";
        };
    }

    /// Whether the phrase of an event begins with a name, which keeps its case at the start of a sentence.
    boolean beginsWithName(Event event) {
        return switch (event) {
            case Event.Fail(Part part) -> isBareName(part);
            case Event.Crash(Part part, var _) -> isBareName(part);
            case Event.Return(Part part) -> isBareName(part);
            case Event.Shutdown(Part node) -> isBareName(node);
            case Event.Standby _, Event.Maintenance _, Event.StartFails _, Event.StopFails _, Event.Reachability _, Event.Move _ -> true;
            case Event.Ticket _, Event.Split _, Event.Cut _, Event.ColdStart _, Event.Join _ -> false;
        };
    }

    private boolean isBareName(Part part) {
        boolean isWhole = part.aspect() == Part.Aspect.WHOLE || part.aspect() == Part.Aspect.API;
        return isWhole && elements.find(part.element()).map(element -> names.of(element).equals(element.name())).orElse(true);
    }

    private String part(Part part) {
        String name = name(part.element());
        return switch (part.aspect()) {
            case WHOLE, API -> name;
            case CONTROLLER -> "the BMC of " + name;
            case SUPPLY -> "power supply %d of %s".formatted(part.number(), name);
            case PORT -> DirectCable.at(topology, part.element(), part.number()).filter(_ -> part.isDirectCable(topology))
                    .map(cable -> "the cable " + cable.phrase()).orElse("network port %d of %s".formatted(part.number(), name));
            case LINK -> "Corosync link %d of %s".formatted(part.number(), name);
            case CABLE -> "the cable between " + SiteCables.of(topology).find(part.element(), part.number()).map(SiteCable::ends).orElse("two sites");
            case GATEWAY -> "the gateway of " + name;
            case POWER -> "the power of " + name;
            case SWITCHES -> "the switches of " + name;
        };
    }

    /// `host node1` where something else has that name too
    private String name(ElementId id) {
        return elements.find(id).map(element -> names.of(element).equals(element.name()) ? element.name() : kind(element) + " " + element.name()).orElse(id.value());
    }

    private static String kind(Element element) {
        return switch (Names.kind(element)) {
            case "vm" -> "VM";
            case "pdu" -> "PDU";
            case "qdevice" -> "quorum device";
            default -> Names.kind(element);
        };
    }
}
