package org.quorate.compose.cabling;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.compose.Fresh;
import org.quorate.compose.Offer;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.Pdu;
import org.quorate.model.PlaceTree;
import org.quorate.model.Port;
import org.quorate.model.PowerFeed;
import org.quorate.model.PowerSupply;
import org.quorate.model.SharedStorage;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Plugs what has come into a site into the feeds and switches of that site, where it hangs on those of another one.
/// Networks and storage serve several sites, and stay.
public final class SiteCables {

    private final Topology now;
    private final List<Element> changed = new ArrayList<>();
    private final Set<Element> left = new LinkedHashSet<>();
    private final Set<Element> taken = new LinkedHashSet<>();
    /// feeds that a site lacks, by the site and the feed that they stand for
    private final Map<List<ElementId>, PowerFeed> made = new LinkedHashMap<>();
    private Optional<Fresh> fresh = Optional.empty();

    private SiteCables(Topology before, Topology now) {
        this.now = now;
        Stream.<Element>concat(now.all(Pdu.class), now.all(Equipment.class)).forEach(element -> PlaceTree.of(now).site(element)
                .filter(site -> !before.find(element.id()).flatMap(was -> PlaceTree.of(before).site(was)).equals(Optional.of(site)))
                .map(site -> plugged(element, site)).filter(plugged -> !plugged.equals(element)).ifPresent(changed::add));
    }

    public static Optional<Offer> after(Topology before, Topology now) {
        SiteCables cables = new SiteCables(before, now);
        return cables.changed.isEmpty() ? Optional.empty() : Optional.of(cables.offer(before));
    }

    private Offer offer(Topology before) {
        String effect = "%s in %s %s still connected to %s of %s. Suggested connections: %s".formatted(names(changed), sites(changed),
                Count.form(changed.size(), "is", "are"), names(List.copyOf(left)), sites(List.copyOf(left)),
                Names.listed(taken.stream().map(each -> (made.containsValue(each) ? "a new " : "") + each.name()).toList(), 6));
        Edit edit = Edit.of("Reconnect in " + sites(changed), design -> {
            SiteCables present = new SiteCables(before, design.topology());
            return Edit.put("", Stream.concat(present.made.values().stream(), present.changed.stream()).toList()).apply(design);
        });
        return new Offer(effect, edit, changed.stream().map(Element::id).toList());
    }

    private Element plugged(Element element, ElementId site) {
        return switch (element) {
            case Pdu pdu -> pdu.withFeed(pdu.feed().map(id -> feed(id, site))).withPort(pdu.port().map(port -> port(port, site)));
            case Host host -> host.withSupplies(supplies(host, site)).withPorts(ports(host.ports(), site))
                    .withController(host.controller().map(controller -> controller.withPort(controller.port().map(port -> port(port, site)))
                            .withPower(controller.power().map(id -> feed(id, site)))));
            case SharedStorage storage -> storage.withSupplies(supplies(storage, site)).withPorts(ports(storage.ports(), site));
            case Switch device -> device.withSupplies(supplies(device, site));
            default -> element;
        };
    }

    private List<PowerSupply> supplies(Equipment equipment, ElementId site) {
        return equipment.supplies().stream().map(supply -> new PowerSupply(supply.source().map(id -> feed(id, site)), supply.outlet()))
                .toList();
    }

    private List<Port> ports(List<Port> ports, ElementId site) {
        return ports.stream().map(port -> port(port, site)).toList();
    }

    /// The one with the same letter, else the one at the same position, else a new one.
    private ElementId feed(ElementId source, ElementId site) {
        return now.find(source, PowerFeed.class).filter(old -> isElsewhere(old, site)).map(old -> {
            List<PowerFeed> all = now.all(PowerFeed.class).toList();
            PowerFeed own = in(all, Optional.of(site)).stream()
                    .filter(feed -> feed.letter().isPresent() && feed.letter().equals(old.letter())).findFirst()
                    .or(() -> counterpart(all, old, site))
                    .orElseGet(() -> made.computeIfAbsent(List.of(site, source), _ -> like(old, site)));
            return replace(old, own);
        }).orElse(source);
    }

    private PowerFeed like(PowerFeed old, ElementId site) {
        Fresh names = fresh.orElseGet(() -> new Fresh(Design.of(now), Design.EMPTY));
        fresh = Optional.of(names);
        String name = names.wanted("feed-" + old.letter().map(letter -> letter.toLowerCase(java.util.Locale.ROOT) + "-").orElse("")
                + now.find(site).map(Element::name).orElseThrow());
        return new PowerFeed(names.id(PowerFeed.class, name), name, Optional.of(site), old.letter(), Optional.empty(), false);
    }

    /// Of the switches of its network the one at the same position. In a site without one, the cable does lead to the other site.
    private Port port(Port port, ElementId site) {
        return now.find(port.through(), Switch.class).filter(old -> isElsewhere(old, site)).flatMap(old -> {
            List<Switch> all = now.all(Switch.class).filter(each -> each.carries(port.network())).toList();
            return counterpart(all, old, site).or(() -> in(all, Optional.of(site)).stream().findFirst())
                    .map(own -> new Port(port.network(), Optional.of(replace(old, own)), port.address()));
        }).orElse(port);
    }

    private ElementId replace(Element old, Element own) {
        left.add(old);
        taken.add(own);
        return own.id();
    }

    private <E extends Element> Optional<E> counterpart(List<E> all, E old, ElementId site) {
        return in(all, Optional.of(site)).stream().skip(Math.max(0, in(all, PlaceTree.of(now).site(old)).indexOf(old))).findFirst();
    }

    private <E extends Element> List<E> in(List<E> all, Optional<ElementId> site) {
        return all.stream().filter(each -> PlaceTree.of(now).site(each).equals(site)).toList();
    }

    private boolean isElsewhere(Element element, ElementId site) {
        return PlaceTree.of(now).site(element).filter(other -> !other.equals(site)).isPresent();
    }

    private String sites(List<Element> elements) {
        return names(elements.stream().flatMap(each -> PlaceTree.of(now).site(each).flatMap(now::find).stream()).distinct().toList());
    }

    private static String names(List<Element> elements) {
        return Names.listed(elements.stream().map(Element::name).toList(), 6);
    }
}
