package org.quorate.simulate.whatif.event;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Endpoint;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.Unreachable;
import org.quorate.analysis.replicas.ReplicaSet;
import org.quorate.finding.Similar;
import org.quorate.model.ClusterNode;
import org.quorate.model.Element;
import org.quorate.model.Machine;
import org.quorate.model.Names;
import org.quorate.model.Resource;
import org.quorate.model.TicketConstraint;

/// Events and parts in the words of the command and of scenarios: `fail:rack-a`, `host1/psu2`, `standby:node1`,
/// `split:node1+node2/node3`. A name alone means that it fails.
public final class EventWords {

    private static final List<String> VERBS = List.of("fail", "crash", "return", "standby", "unstandby", "maintenance", "unmaintenance", "shutdown",
            "grant", "revoke", "start-fails", "stop-fails", "cut", "uncut", "unreachable", "move", "split", "join",
            "cold-start", "cold-start-without");

    private final Facts facts;
    private final PartWords parts;
    private final EventPhrases phrases;

    /// @param names of the elements of the design that the facts are of
    public EventWords(Facts facts, Names names) {
        this.facts = facts;
        parts = new PartWords(facts, names, VERBS);
        phrases = new EventPhrases(facts.topology(), names);
    }

    /// The events of steps, those of one instant together.
    ///
    /// @throws UnclearEventException if some words name no event, or not one thing
    public List<List<Event>> instants(List<List<String>> steps) throws UnclearEventException {
        List<List<Event>> instants = new ArrayList<>();
        for (List<String> step : steps) {
            Set<Event> events = new LinkedHashSet<>();
            for (String words : step) {
                events.add(event(words));
            }
            instants.add(List.copyOf(events));
        }
        return instants;
    }

    /// @throws UnclearEventException if the words name no event, or not one thing
    public Event event(String words) throws UnclearEventException {
        if (words.isBlank()) {
            throw new UnclearEventException("An event is empty. Remove the extra comma.");
        }
        int colon = words.indexOf(':');
        String verb = colon < 0 ? words : words.substring(0, colon);
        String object = colon < 0 ? "" : words.substring(colon + 1);
        if (verb.equals("join") && object.isEmpty()) {
            return new Event.Join();
        }
        if (verb.equals("cold-start") && (colon < 0 ? !isNameOfObject(verb) : object.isEmpty())) {
            return new Event.ColdStart(Optional.empty());
        }
        if (colon < 0 || !VERBS.contains(verb)) {
            return new Event.Fail(part(words));
        }
        if (object.isEmpty()) {
            throw new UnclearEventException("Event " + words + " has no target. Add a name after the colon.");
        }
        return switch (verb) {
            case "fail" -> new Event.Fail(part(object));
            case "crash" -> crash(object);
            case "return" -> returning(object);
            case "unreachable" -> new Event.Reachability(destination(object), true);
            case "standby", "unstandby" -> new Event.Standby(node(object), verb.equals("standby"));
            case "maintenance", "unmaintenance" -> new Event.Maintenance(node(object), verb.equals("maintenance"));
            case "shutdown" -> new Event.Shutdown(clusterNode(object));
            case "grant", "revoke" -> new Event.Ticket(ticket(object), verb.equals("grant"));
            case "start-fails" -> onNode(verb, object, Event.StartFails::new);
            case "move" -> onNode(verb, object, Event.Move::new);
            case "stop-fails" -> stopping(object);
            case "cut", "uncut" -> cut(verb, object);
            case "split" -> new Event.Split(groups(object));
            case "cold-start-without" -> new Event.ColdStart(Optional.of(part(object)));
            case "cold-start" -> throw new UnclearEventException("Use cold-start, or cold-start-without:" + object + ".");
            default -> throw new UnclearEventException("The event join takes no target. Use join instead of " + words + ".");
        };
    }

    /// In a design with an object called `cold-start`, that word still fails the object. The event is then `cold-start:`.
    private boolean isNameOfObject(String word) {
        return facts.topology().named(Element.class, word).isPresent();
    }

    /// @throws UnclearEventException if nothing that can fail, or more than one thing, is called that
    public Part part(String name) throws UnclearEventException {
        return parts.part(name);
    }

    private Event returning(String text) throws UnclearEventException {
        try {
            return new Event.Return(part(text));
        } catch (UnclearEventException noPart) {
            if (!text.contains("@") && !Addresses.isNumeric(text) && !destinations().contains(Addresses.plain(text))) {
                throw noPart;
            }
            return new Event.Reachability(destination(text), false);
        }
    }

    private Unreachable destination(String text) throws UnclearEventException {
        int at = text.lastIndexOf('@');
        Unreachable destination = at < 0 ? new Unreachable(text, Optional.empty())
                : new Unreachable(text.substring(0, at), Optional.of(node(text.substring(at + 1))));
        List<String> known = destinations();
        if (!known.contains(destination.address())) {
            throw new UnclearEventException("No node connects to %s.%s To list the destinations, use export --format flows."
                    .formatted(destination.address(), Similar.hint(destination.address(), known)));
        }
        return destination;
    }

    private List<String> destinations() {
        return Flows.of(facts).all().flatMap(flow -> flow.destinations().stream()).distinct().flatMap(Endpoint::names).distinct().toList();
    }

    private Event crash(String text) throws UnclearEventException {
        int at = text.lastIndexOf('@');
        if (at < 0) {
            return new Event.Crash(crashing(text));
        }
        Part part = crashing(text.substring(0, at));
        if (facts.topology().find(part.element(), Resource.class).isEmpty()) {
            throw new UnclearEventException("%s is not a resource, so @NODE does not apply. Use crash:%s.".formatted(text.substring(0, at), text.substring(0, at)));
        }
        return new Event.Crash(part, Optional.of(node(text.substring(at + 1))));
    }

    /// @throws UnclearEventException if it has no state from which it could start again by itself, as a rack or a port
    private Part crashing(String name) throws UnclearEventException {
        Part part = part(name);
        boolean crashes = part.aspect() == Part.Aspect.WHOLE && facts.topology().find(part.element())
                .filter(element -> element instanceof ClusterNode || element instanceof Machine || element instanceof Resource).isPresent();
        if (!crashes) {
            throw new UnclearEventException("%1$s cannot crash: only hosts, VMs, cluster nodes and resources can. Use fail:%1$s.".formatted(name));
        }
        return part;
    }

    private String node(String name) throws UnclearEventException {
        String plain = name.startsWith("node:") ? name.substring("node:".length()) : name;
        return facts.nodes().find(plain).map(Node::name).orElseThrow(() ->
                new UnclearEventException("Node " + name + " does not exist." + Similar.hint(name, facts.nodes().all().stream().map(Node::name).toList())));
    }

    private Event stopping(String text) throws UnclearEventException {
        int at = text.lastIndexOf('@');
        if (at > 0 && facts.resources().find(text).isEmpty() && facts.resources().find(text.substring(0, at)).isPresent()) {
            throw new UnclearEventException("stop-fails takes no node, because the stop fails where the resource runs. Use stop-fails:%s.".formatted(text.substring(0, at)));
        }
        return new Event.StopFails(resource(text));
    }

    private Event onNode(String verb, String text, BiFunction<String, String, Event> event) throws UnclearEventException {
        int at = text.lastIndexOf('@');
        if (at < 0) {
            throw new UnclearEventException("%1$s needs a node. Use %1$s:%2$s@NODE.".formatted(verb, text));
        }
        return event.apply(resource(text.substring(0, at)), node(text.substring(at + 1)));
    }

    private Event cut(String verb, String text) throws UnclearEventException {
        int at = text.lastIndexOf('@');
        if (at < 0) {
            throw new UnclearEventException("%1$s needs a node. Use %1$s:%2$s@NODE.".formatted(verb, text));
        }
        Event.Cut cut = new Event.Cut(resource(text.substring(0, at)), node(text.substring(at + 1)), verb.equals("cut"));
        ReplicaSet set = ReplicaSet.of(facts).stream().filter(each -> cut.affects(facts, each)).findFirst().orElseThrow(() ->
                new UnclearEventException("%s has no replicas. Use %s only for a promotable clone.".formatted(cut.resource(), verb)));
        if (!set.nodes().contains(cut.node())) {
            throw new UnclearEventException("%s has no replica on %s. Use a node where the resource can run.".formatted(cut.resource(), cut.node()));
        }
        return cut;
    }

    private String resource(String name) throws UnclearEventException {
        return facts.resources().find(name).map(Resource::name).orElseThrow(() ->
                new UnclearEventException("Resource " + name + " does not exist." + Similar.hint(name, facts.resources().all().map(Resource::name).toList())));
    }

    private Part clusterNode(String name) throws UnclearEventException {
        return facts.nodes().find(node(name)).filter(Node::isClusterNode).map(node -> Part.of(node.element()))
                .orElseThrow(() -> new UnclearEventException(name + " is not a cluster node. Use shutdown only for cluster nodes."));
    }

    private String ticket(String name) throws UnclearEventException {
        if (facts.topology().all(TicketConstraint.class).noneMatch(ticket -> ticket.ticket().equals(name))) {
            throw new UnclearEventException("No ticket constraint uses ticket " + name + "."
                    + Similar.hint(name, facts.topology().all(TicketConstraint.class).map(TicketConstraint::ticket).distinct().toList()));
        }
        return name;
    }

    private List<Set<String>> groups(String text) throws UnclearEventException {
        List<Set<String>> groups = new ArrayList<>();
        Set<String> seen = new LinkedHashSet<>();
        for (String group : text.split("/", -1)) {
            Set<String> members = new LinkedHashSet<>();
            for (String name : group.split("\\+", -1)) {
                String node = facts.nodes().find(node(name)).filter(Node::isClusterNode).map(Node::name)
                        .orElseThrow(() -> new UnclearEventException(name + " is not a cluster node. List only cluster nodes in a split."));
                if (!seen.add(node)) {
                    throw new UnclearEventException(node + " is listed twice in the split. List each node once.");
                }
                members.add(node);
            }
            groups.add(members);
        }
        return groups;
    }

    /// The name of a part, as it is read by [#part].
    public String of(Part part) {
        return parts.of(part);
    }

    /// What happens, as a clause of a sentence: `rack-b fails`.
    public String phrase(Event event) {
        return phrases.of(event);
    }

    /// Whether the phrase of an event begins with a name, which must not be capitalised.
    public boolean beginsWithName(Event event) {
        return phrases.beginsWithName(event);
    }

    public String of(Event event) {
        return switch (event) {
            case Event.Fail(Part part) -> of(part);
            case Event.Crash(Part part, var at) -> "crash:" + of(part) + at.map("@"::concat).orElse("");
            case Event.Return(Part part) -> "return:" + of(part);
            case Event.Standby(String node, boolean on) -> (on ? "standby:" : "unstandby:") + node;
            case Event.Maintenance(String node, boolean on) -> (on ? "maintenance:" : "unmaintenance:") + node;
            case Event.Shutdown(Part node) -> "shutdown:" + facts.topology().find(node.element()).map(Element::name).orElse(node.element().value());
            case Event.Ticket(String name, boolean granted) -> (granted ? "grant:" : "revoke:") + name;
            case Event.StartFails(String resource, String node) -> "start-fails:%s@%s".formatted(resource, node);
            case Event.StopFails(String resource) -> "stop-fails:" + resource;
            case Event.Split(List<Set<String>> groups) -> groups.stream().map(group -> String.join("+", group)).collect(Collectors.joining("/", "split:", ""));
            case Event.Cut(String resource, String node, boolean on) -> "%s:%s@%s".formatted(on ? "cut" : "uncut", resource, node);
            case Event.Reachability(Unreachable destination, boolean isLost) -> (isLost ? "unreachable:" : "return:") + destination.words();
            case Event.Move(String resource, String node) -> "move:%s@%s".formatted(resource, node);
            case Event.ColdStart(var without) ->
                    without.map(part -> "cold-start-without:" + of(part))
                            .orElse(isNameOfObject("cold-start") ? "cold-start:" : "cold-start");
            case Event.Join() -> "join";
        };
    }
}
