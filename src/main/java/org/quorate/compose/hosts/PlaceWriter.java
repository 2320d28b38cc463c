package org.quorate.compose.hosts;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.model.Components;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Numbers;
import org.quorate.model.NvSet;
import org.quorate.model.Pdu;
import org.quorate.model.PowerFeed;
import org.quorate.model.PowerSupply;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.model.Value;

/// Writes racks, sites and power connections, and creates what they name.
final class PlaceWriter {

    private static final PowerSupply UNKNOWN = new PowerSupply(Optional.empty(), Optional.empty());
    /// `Feed C` or `2`; `north-b`; `B1` or `B side`.
    private static final List<Pattern> FEED_LETTERS = List.of(Pattern.compile("(?i)(?:(?:power )?feed[ _-]?(?!s))?([a-z1-8])"),
            Pattern.compile("(?i).*[ _-]([ab])"), Pattern.compile("(?i)(?:feed[ _-]?)?([ab])(?:\\d+|[ _-].*)"));

    private final Inventory inventory;
    /// The PDUs of hosts whose rack or PDU was written.
    private final Set<ElementId> usedPdus = new HashSet<>();

    PlaceWriter(Inventory inventory) {
        this.inventory = inventory;
    }

    /// A host that leaves its rack stays in the site, and a rack without a site gets that of the host.
    void rack(MachineRow row, Optional<String> name) {
        Optional<ElementId> site = row.site().map(Site::id);
        Optional<Rack> rack = name.map(each -> inventory.provide(Rack.class, each, id -> new Rack(id, each, site)));
        rack.filter(each -> each.site().isEmpty() && row.rack().isEmpty()).ifPresent(each -> inventory.put(each.withSite(site)));
        place(row, rack.map(Rack::id).or(() -> site));
        row.host().ifPresent(host -> host.supplies().forEach(supply -> supply.source().ifPresent(usedPdus::add)));
    }

    void site(MachineRow row, Optional<String> name) {
        Optional<ElementId> site = name.map(each -> inventory.provide(Site.class, each, id -> new Site(id, each, Optional.empty())).id());
        row.rack().ifPresentOrElse(rack -> inventory.put(rack.withSite(site)), () -> place(row, site));
    }

    private void place(MachineRow row, Optional<ElementId> place) {
        if (row.subject() instanceof QuorumDevice device) {
            inventory.put(device.withPlace(place));
        } else {
            row.changeHost(host -> host.withPlace(place));
        }
    }

    /// An outlet number is valid only for the PDU that it was entered for.
    void pdu(MachineRow row, int supply, Optional<String> name) {
        Optional<ElementId> old = row.pdu(supply).map(Pdu::id);
        Optional<ElementId> feed = row.feed(supply).filter(_ -> old.isEmpty()).map(PowerFeed::id);
        Optional<ElementId> pdu = name.map(each -> inventory.provide(Pdu.class, each,
                id -> new Pdu(id, each, Optional.empty(), feed, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty()))
                .id());
        pdu.ifPresent(usedPdus::add);
        changeSupply(row, supply, each -> new PowerSupply(pdu, each.outlet().filter(_ -> old.isEmpty() || old.equals(pdu))));
    }

    void outlet(MachineRow row, int supply, Optional<String> outlet) {
        row.pdu(supply).flatMap(Pdu::outlets).ifPresent(count -> CellValues.require(
                outlet.flatMap(Numbers::integer).filter(number -> number < 1 || number > count).isEmpty(),
                "Enter an outlet from 1 to " + count + "."));
        changeSupply(row, supply, each -> new PowerSupply(each.source(), outlet));
    }

    /// A power supply without a PDU is connected to the feed directly.
    void feed(MachineRow row, int supply, Optional<String> name) {
        Optional<ElementId> feed = name.map(each -> inventory.provide(PowerFeed.class, each,
                id -> new PowerFeed(id, each, Optional.empty(), Optional.of(letter(each, supply)), Optional.empty(), false))
                .id());
        row.pdu(supply).ifPresentOrElse(pdu -> inventory.put(pdu.withFeed(feed)),
                () -> changeSupply(row, supply, each -> new PowerSupply(feed, each.outlet())));
    }

    /// The letter that the name of a feed has, or else that of the power supply.
    private static String letter(String feed, int supply) {
        for (Pattern pattern : FEED_LETTERS) {
            Matcher name = pattern.matcher(feed);
            if (name.matches()) {
                char sign = Character.toUpperCase(name.group(1).charAt(0));
                return Character.toString(Character.isDigit(sign) ? 'A' + sign - '1' : sign);
            }
        }
        return Character.toString('A' + supply);
    }

    /// Fence devices that had the PDU's old address get the new one.
    void pduAddress(MachineRow row, int supply, Optional<String> address) {
        Pdu pdu = row.pdu(supply).orElseThrow();
        for (FenceDevice device : inventory.facts().fencing().devices()) {
            if (device.agent() == FenceAgent.OUTLET && pdu.address().isPresent() && device.address().equals(pdu.address())) {
                CellValues.require(address.isPresent(), device.name() + " needs this address. Remove its level in Set up fencing first.");
                inventory.find(Optional.of(device.primitive().id()), Primitive.class).ifPresent(own -> inventory.put(own
                        .withInstanceAttributes(NvSet.with(own.instanceAttributes(), device.addressParameter(), address.map(Value::of)))));
            }
        }
        inventory.put(Components.with(pdu, "address", address));
    }

    private static void changeSupply(MachineRow row, int supply, UnaryOperator<PowerSupply> change) {
        PowerSupply changed = change.apply(row.supply(supply).orElse(UNKNOWN));
        row.changeHost(host -> host.withSupplies(Slots.with(host.supplies(), supply, changed, UNKNOWN)));
    }

    /// Mounts a PDU without a rack in the rack of its hosts, if they share one.
    void finish() {
        Map<ElementId, Set<Optional<ElementId>>> places = new HashMap<>();
        inventory.all(Host.class).forEach(host -> host.supplies().forEach(supply -> supply.source().filter(usedPdus::contains)
                .ifPresent(pdu -> places.computeIfAbsent(pdu, _ -> new HashSet<>()).add(host.place()))));
        places.forEach((id, used) -> inventory.find(Optional.of(id), Pdu.class).filter(pdu -> pdu.rack().isEmpty() && used.size() == 1)
                .ifPresent(pdu -> inventory.put(pdu.withRack(inventory.find(used.iterator().next(), Rack.class).map(Rack::id)))));
    }
}
