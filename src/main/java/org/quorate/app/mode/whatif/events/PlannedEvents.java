package org.quorate.app.mode.whatif.events;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.app.mode.whatif.events.EventChoice.Play;
import org.quorate.app.mode.whatif.events.EventChoice.Several;
import org.quorate.layout.BoxId;
import org.quorate.model.DirectCable;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Resource;
import org.quorate.model.Site;
import org.quorate.model.SiteCable;
import org.quorate.model.SiteCables;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.TicketConstraint;
import org.quorate.model.VirtualMachine;
import org.quorate.simulate.quorum.NodeLosses;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.EventWords;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.FormerPrimary;

/// The events that make sense at a moment: what administrators do on purpose, and what can happen to one element. What there is none
/// of is left out.
final class PlannedEvents {

    private final Facts facts;
    private final EventWords words;
    private final ClusterCondition condition;
    private final NodeStates states;

    PlannedEvents(Facts facts, EventWords words, ClusterCondition condition) {
        this.facts = facts;
        this.words = words;
        this.condition = condition;
        states = new NodeStates(facts, condition);
    }

    /// In the whole cluster.
    List<EventChoice> all() {
        List<EventChoice> all = new ArrayList<>();
        nodes(all, "Standby", node -> states.isUp(node) && !states.isStandby(node), node -> new Event.Standby(node.name(), true));
        nodes(all, "Unstandby", states::isStandby, node -> new Event.Standby(node.name(), false));
        nodes(all, "Maintenance", node -> states.isUp(node) && !states.isInMaintenance(node), node -> new Event.Maintenance(node.name(), true));
        nodes(all, "End maintenance", states::isInMaintenance, node -> new Event.Maintenance(node.name(), false));
        nodes(all, "Clean shutdown", node -> node.isClusterNode() && states.isUp(node), node -> new Event.Shutdown(Part.of(node.element())));
        several(all, "Fail cloud API", FaultTree.of(facts).cloudApis().stream().filter(api -> !states.hasFailed(api))
                .map(api -> (EventChoice) new Play(words.of(api), new Event.Fail(api))).toList());
        several(all, "Fail switch", failures(facts.topology().all(Switch.class)));
        several(all, "Fail site link", failures(facts.topology().all(SiteLink.class)));
        several(all, "Cut cable between sites", cables(_ -> true));
        AddressEvents addresses = new AddressEvents(facts, condition);
        several(all, "Make address unreachable", addresses.losses());
        several(all, "Make address reachable", addresses.returns(_ -> true));
        several(all, "Restore", returning());
        replication(all, _ -> true);
        several(all, "Ticket", tickets());
        several(all, "Cold start", coldStarts());
        if (condition.up().size() > 1) {
            all.add(new EventChoice.Split("Split the cluster network…"));
        }
        join(all);
        return all;
    }

    private void nodes(List<EventChoice> all, String text, Predicate<Node> fits, Function<Node, Event> event) {
        several(all, text, facts.nodes().all().stream().filter(fits).map(node -> (EventChoice) new Play(node.name(), event.apply(node))).toList());
    }

    private List<EventChoice> coldStarts() {
        List<EventChoice> choices = new ArrayList<>();
        for (Node node : facts.nodes().clusterNodes()) {
            choices.add(new Play("Without " + node.name(), new Event.ColdStart(Optional.of(NodeLosses.part(facts, node)))));
        }
        if (!choices.isEmpty()) {
            choices.addFirst(new Play("With all nodes", new Event.ColdStart(Optional.empty())));
            List<Site> sites = facts.topology().all(Site.class).toList();
            for (Site site : sites.size() > 1 ? sites : List.<Site>of()) {
                choices.add(new Play("Without site " + site.name(), new Event.ColdStart(Optional.of(Part.of(site.id())))));
            }
        }
        return choices;
    }

    private List<EventChoice> cables(Predicate<SiteCable> wanted) {
        List<EventChoice> choices = new ArrayList<>();
        for (SiteCable cable : SiteCables.of(facts.topology()).all()) {
            Part part = Part.cable(cable.first().id(), cable.number());
            if (wanted.test(cable) && !states.hasFailed(part)) {
                choices.add(new Play("Between " + cable.ends(), new Event.Fail(part)));
            }
        }
        return choices;
    }

    /// for objects that have no box to click
    private List<EventChoice> failures(Stream<? extends Element> objects) {
        return objects.filter(each -> !states.hasFailed(Part.of(each.id())))
                .<EventChoice>map(each -> new Play(each.name(), new Event.Fail(Part.of(each.id())))).toList();
    }

    private static void several(List<EventChoice> all, String text, List<EventChoice> choices) {
        if (!choices.isEmpty()) {
            all.add(new Several(text, choices));
        }
    }

    /// what has failed by itself, and the nodes that were shut down or fenced and could run
    private List<EventChoice> returning() {
        Set<Part> parts = new LinkedHashSet<>(condition.failed());
        facts.nodes().clusterNodes().stream().filter(states::canReturn).map(node -> Part.of(node.element())).forEach(parts::add);
        return parts.stream().map(part -> (EventChoice) new Play(words.of(part), new Event.Return(part))).toList();
    }

    private void replication(List<EventChoice> all, Predicate<String> resources) {
        for (boolean isCut : List.of(false, true)) {
            several(all, isCut ? "Restore replication" : "Cut replication", condition.replication().links().stream()
                    .filter(link -> link.isCut() == isCut && resources.test(link.resource()))
                    .<EventChoice>map(link -> new Play(link.resource() + " on " + link.node(), new Event.Cut(link.resource(), link.node(), !isCut))).toList());
        }
        several(all, "Recover former primary", condition.former().stream().map(FormerPrimary::resource).distinct().filter(resources)
                .flatMap(name -> facts.resources().find(name).stream())
                .<EventChoice>map(resource -> new Play(resource.name(), new Event.Return(Part.of(resource.id())))).toList());
    }

    private List<EventChoice> tickets() {
        return facts.topology().all(TicketConstraint.class).map(TicketConstraint::ticket).distinct().map(ticket -> {
            boolean granted = condition.tickets().contains(ticket);
            return (EventChoice) new Play((granted ? "Revoke " : "Grant ") + ticket, new Event.Ticket(ticket, !granted));
        }).toList();
    }

    private void join(List<EventChoice> all) {
        if (!condition.split().isEmpty()) {
            all.add(new Play("End the network split", new Event.Join()));
        }
    }

    /// Whether a box shows one instance of a cloned primitive or group.
    static boolean isInstance(BoxId box) {
        return !Assignment.resource(box.part()).equals(box.part());
    }

    /// Fails a running instance on its node only. For a stopped one, it clears the failures of the resource.
    Optional<Event> toggleInstance(BoxId box) {
        return facts.topology().find(box.element(), Resource.class).map(resource -> {
            String number = box.part().substring(resource.name().length());
            return facts.resources().primitives(resource).findFirst().map(first -> condition.placement().get(first.name() + number))
                    .<Event>map(node -> new Event.StartFails(resource.name(), node)).orElse(new Event.Return(Part.of(resource.id())));
        });
    }

    /// To the clone instance or element in a box.
    List<EventChoice> of(BoxId box) {
        ElementId element = box.element().orElseThrow();
        if (!isInstance(box)) {
            return of(element);
        }
        List<EventChoice> all = new ArrayList<>();
        if (toggleInstance(box).orElse(null) instanceof Event.StartFails failure) {
            all.add(new Play("Fail on " + failure.node(), failure));
            all.add(new Play("Crash on " + failure.node(), new Event.Crash(Part.of(element), Optional.of(failure.node()))));
        } else {
            all.add(new Play("Restore", new Event.Return(Part.of(element))));
        }
        several(all, "All instances", of(element));
        return all;
    }

    /// To one element, and to the node on it.
    List<EventChoice> of(ElementId element) {
        List<EventChoice> all = new ArrayList<>();
        Part whole = Part.of(element);
        List<Part> parts = FaultTree.of(facts).parts().stream().filter(part -> part.element().equals(element) && part.canFail()).toList();
        if (parts.contains(whole) && !states.hasFailed(whole)) {
            all.add(new Play(facts.nodes().role(element).isManaged() ? "Destroy" : "Fail", new Event.Fail(whole)));
        }
        several(all, "Fail switch", failures(facts.topology().all(Switch.class).filter(each -> each.networks().contains(element))));
        several(all, "Cut cable between sites", cables(cable -> cable.first().id().equals(element) || cable.second().id().equals(element)));
        several(all, "Fail component", parts.stream().filter(part -> !part.equals(whole) && part.aspect() != Part.Aspect.CABLE && !states.hasFailed(part))
                .map(part -> (EventChoice) new Play(name(part), new Event.Fail(part))).toList());
        if (parts.contains(whole) && facts.topology().find(element).filter(PlannedEvents::canCrash).isPresent() && !states.hasFailed(whole)) {
            all.add(new Play("Crash", new Event.Crash(whole)));
        }
        facts.topology().find(element, Resource.class).ifPresent(resource ->
                replication(all, name -> facts.resources().primitives(resource).map(Resource::name).anyMatch(name::equals)));
        parts.stream().filter(states::hasFailed).forEach(part -> all.add(new Play(part.equals(whole) ? "Restore" : "Restore " + name(part), new Event.Return(part))));
        facts.nodes().all().stream().filter(node -> node.machine().orElse(node.element()).equals(element)).forEach(node -> node(all, node));
        return all;
    }

    private static boolean canCrash(Element element) {
        return element instanceof VirtualMachine || element instanceof Resource;
    }

    private String name(Part part) {
        return switch (part.aspect()) {
            case WHOLE, POWER, SWITCHES, API, GATEWAY -> part.aspect().word();
            case CABLE -> words.of(part);
            case CONTROLLER -> "BMC";
            case SUPPLY -> "power supply " + part.number();
            case PORT -> DirectCable.at(facts.topology(), part.element(), part.number())
                    .map(cable -> "port %d, cable to %s".formatted(part.number(), cable.farFrom(part.element()).host().name()))
                    .orElse("network port " + part.number());
            case LINK -> "Corosync link " + part.number();
        };
    }

    private void node(List<EventChoice> all, Node node) {
        if (states.isStandby(node) || states.isUp(node)) {
            all.add(new Play(states.isStandby(node) ? "Unstandby" : "Standby", new Event.Standby(node.name(), !states.isStandby(node))));
        }
        if (states.isInMaintenance(node) || states.isUp(node)) {
            all.add(new Play(states.isInMaintenance(node) ? "End maintenance" : "Maintenance", new Event.Maintenance(node.name(), !states.isInMaintenance(node))));
        }
        if (node.isClusterNode() && states.isUp(node)) {
            all.add(new Play("Clean shutdown", new Event.Shutdown(Part.of(node.element()))));
            apart(all, node);
        }
        AddressEvents addresses = new AddressEvents(facts, condition);
        several(all, "Make address unreachable", addresses.losses(node));
        several(all, "Make address reachable", addresses.returns(node.name()::equals));
        if (states.canReturn(node)) {
            all.add(new Play("Start " + node.name(), new Event.Return(Part.of(node.element()))));
        }
        if (node.isClusterNode()) {
            join(all);
        }
    }

    private void apart(List<EventChoice> all, Node node) {
        Set<String> rest = facts.nodes().clusterNodes().stream().map(Node::name).filter(name -> !name.equals(node.name())).collect(Collectors.toCollection(LinkedHashSet::new));
        if (!rest.isEmpty()) {
            all.add(new Play("Isolate from other nodes", new Event.Split(List.of(Set.of(node.name()), rest))));
        }
    }
}
