package org.quorate.simulate.goal.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.model.Components;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.Network;
import org.quorate.model.Pdu;
import org.quorate.model.Port;
import org.quorate.model.PowerFeed;
import org.quorate.model.PowerSupply;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Rack;
import org.quorate.model.SharedStorage;
import org.quorate.model.Site;
import org.quorate.model.Switch;
import org.quorate.model.Topology;

/// One fact of a design, with the object as it would be without that fact and with each other answer.
record StatedFact(String name, Element forgotten, List<Answer> answers) {

    /// @param value empty for the answer that the design has, if the fact is no reference
    record Answer(Optional<ElementId> value, Element object) {
    }

    static List<StatedFact> in(Topology topology) {
        List<ElementId> sites = ids(topology, Site.class);
        List<ElementId> racks = ids(topology, Rack.class);
        List<ElementId> feeds = ids(topology, PowerFeed.class);
        List<ElementId> sources = Stream.concat(feeds.stream(), ids(topology, Pdu.class).stream()).toList();
        List<StatedFact> facts = new ArrayList<>();
        for (Equipment each : topology.all(Equipment.class).toList()) {
            facts.add(reference(each, "place", racks.isEmpty() ? sites : racks));
            facts.add(whole(each, "supplies", List.of()));
            for (int i = 0; i < each.supplies().size(); i++) {
                int index = i;
                facts.add(choice(each.name() + " supply " + i, sources, source -> with(each, "supplies",
                        replaced(each.supplies(), index, new PowerSupply(source, Optional.empty())))));
            }
        }
        topology.all(Rack.class).forEach(rack -> facts.add(reference(rack, "site", sites)));
        topology.all(PowerFeed.class).filter(feed -> feed.site().isPresent()).forEach(feed -> facts.add(reference(feed, "site", sites)));
        topology.all(QuorumDevice.class).forEach(device -> facts.add(reference(device, "place", sites)));
        topology.all(Network.class).forEach(network -> facts.add(whole(network, "subnet", Optional.empty())));
        topology.all(Switch.class)
                .forEach(each -> facts.addAll(List.of(whole(each, "networks", List.of()), whole(each, "uplinks", List.of()))));
        topology.all(Primitive.class).forEach(each -> facts.add(whole(each, "times", Primitive.of(each.id(), "", each.agent()).times())));
        for (Pdu pdu : topology.all(Pdu.class).toList()) {
            facts.addAll(List.of(reference(pdu, "rack", racks), reference(pdu, "feed", feeds), whole(pdu, "address", Optional.empty()),
                    whole(pdu, "port", Optional.empty())));
        }
        topology.all(SharedStorage.class).forEach(storage -> facts.addAll(ports(topology, storage, storage.ports())));
        for (Host host : topology.all(Host.class).toList()) {
            facts.addAll(ports(topology, host, host.ports()));
            for (ManagementController bmc : host.controller().stream().toList()) {
                facts.add(whole(host, "controller", Optional.of(Components.with(bmc, "port", Optional.empty()))));
            }
        }
        return facts.stream().filter(fact -> !topology.find(fact.forgotten().id()).orElseThrow().equals(fact.forgotten())).toList();
    }

    private static List<StatedFact> ports(Topology topology, Element owner, List<Port> ports) {
        List<StatedFact> facts = new ArrayList<>(List.of(whole(owner, "ports", List.of())));
        for (int i = 0; i < ports.size(); i++) {
            int index = i;
            Port port = ports.get(i);
            List<ElementId> switches = topology.all(Switch.class).filter(each -> each.carries(port.network())).map(Element::id)
                    .filter(each -> site(topology, each).equals(site(topology, owner.id())) || port.through().equals(Optional.of(each)))
                    .toList();
            facts.add(choice(owner.name() + " cable " + i, switches,
                    through -> with(owner, "ports", replaced(ports, index, new Port(port.network(), through, port.address())))));
            facts.add(whole(owner, "ports", replaced(ports, index, new Port(port.network(), port.through(), Optional.empty()))));
            facts.add(whole(owner, "ports", ports.stream().filter(each -> !each.network().equals(port.network())).toList()));
        }
        return facts;
    }

    private static Optional<ElementId> site(Topology topology, ElementId equipment) {
        Optional<ElementId> place = topology.find(equipment, Equipment.class).flatMap(Equipment::place);
        return topology.find(place, Rack.class).map(Rack::site).orElse(place);
    }

    private static StatedFact reference(Element object, String key, List<ElementId> values) {
        return choice(object.name() + " " + key, values, value -> with(object, key, value));
    }

    private static StatedFact choice(String name, List<ElementId> values, Function<Optional<ElementId>, Element> stated) {
        return new StatedFact(name, stated.apply(Optional.empty()),
                values.stream().map(value -> new Answer(Optional.of(value), stated.apply(Optional.of(value)))).toList());
    }

    private static StatedFact whole(Element object, String key, Object unknown) {
        return new StatedFact("%s %s=%s".formatted(object.name(), key, unknown), with(object, key, unknown),
                List.of(new Answer(Optional.empty(), object)));
    }

    private static Element with(Element object, String key, Object value) {
        return (Element) Components.with((Record) object, key, value);
    }

    private static <T> List<T> replaced(List<T> items, int index, T item) {
        List<T> copy = new ArrayList<>(items);
        copy.set(index, item);
        return copy;
    }

    private static List<ElementId> ids(Topology topology, Class<? extends Element> type) {
        return topology.all(type).map(Element::id).toList();
    }
}
