package org.quorate.compose.hosts;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.VirtualMachine;

/// Writes switches with their places and uplinks, and creates what they name. A method that writes throws an IllegalArgumentException
/// that says what is expected.
public final class SwitchWriter {

    private final Inventory inventory;
    private final Set<ElementId> linked = new HashSet<>();

    public SwitchWriter(Design design, Facts facts) {
        inventory = new Inventory(design, facts);
    }

    public boolean isSwitch(String name) {
        return inventory.named(Switch.class, name).isPresent();
    }

    public boolean isMachine(String name) {
        return inventory.named(Host.class, name).isPresent() || inventory.named(VirtualMachine.class, name).isPresent();
    }

    public void add(String name) {
        CellValues.require(isSwitch(name) || !isMachine(name), "A host or VM already has this name. Rename one of them.");
        provide(name);
    }

    private Switch provide(String text) {
        String name = CellValues.text(text).orElseThrow();
        return inventory.provide(Switch.class, name, id -> new Switch(id, name, Optional.empty(), List.of(), List.of(), List.of()));
    }

    /// A switch stays in its rack if only the rack's site is given.
    public void place(String name, Optional<String> rackName, Optional<String> siteName) {
        Switch device = provide(name);
        Optional<Rack> rack = rackName.flatMap(CellValues::text).map(each -> rack(each, siteName))
                .or(() -> inventory.find(device.place(), Rack.class));
        Optional<ElementId> site =
                siteName.flatMap(CellValues::text)
                        .map(each -> inventory.provide(Site.class, each, id -> new Site(id, each, Optional.empty())).id());
        if (rack.isPresent() && site.isPresent()) {
            CellValues.require(rack.get().site().isEmpty() || rack.get().site().equals(site),
                    "The rack of this switch is in another site. Correct the rack or the site.");
            inventory.put(rack.get().withSite(site));
        }
        inventory.put(device.withPlace(rack.map(Rack::id).or(() -> site).or(device::place)));
    }

    /// An import names a rack after its site if several sites have one of that name.
    private Rack rack(String name, Optional<String> site) {
        return site.flatMap(each -> inventory.named(Rack.class, each + " " + name))
                .orElseGet(() -> inventory.provide(Rack.class, name, id -> new Rack(id, name, Optional.empty())));
    }

    public void addUplink(String name, String uplink) {
        Switch device = provide(name);
        ElementId other = provide(uplink).id();
        CellValues.require(!other.equals(device.id()), "A switch cannot be its own uplink. Enter another switch.");
        List<ElementId> uplinks = Stream.concat(device.uplinks().stream(), Stream.of(other)).distinct().toList();
        inventory.put(new Switch(device.id(), device.name(), device.place(), device.networks(), device.supplies(), uplinks));
        linked.add(device.id());
    }

    /// The names of the sites of two switches, if they differ and have no site link; otherwise empty.
    public List<String> unlinkedSites(String one, String other) {
        List<Site> sites = Stream.of(one, other).flatMap(name -> inventory.site(provide(name).place()).stream()).distinct().toList();
        List<ElementId> ids = sites.stream().map(Site::id).toList();
        boolean isLinked = inventory.all(SiteLink.class).anyMatch(link -> ids.contains(link.from()) && ids.contains(link.to()));
        return sites.size() < 2 || isLinked ? List.of() : sites.stream().map(Site::name).sorted().toList();
    }

    public Design design() {
        for (Switch device : inventory.all(Switch.class).filter(each -> linked.contains(each.id())).toList()) {
            carry(device, device.networks(), new HashSet<>());
        }
        return inventory.design();
    }

    /// Uplinks carry the networks of the switches below them. A switch that lists no network already carries all.
    private void carry(Switch below, List<ElementId> networks, Set<ElementId> visited) {
        for (ElementId id : below.uplinks()) {
            Optional<Switch> above = inventory.find(Optional.of(id), Switch.class);
            if (above.isEmpty() || !visited.add(id)) {
                continue;
            }
            List<ElementId> own = above.get().networks();
            if (!own.isEmpty()) {
                inventory.put(above.get().withNetworks(Stream.concat(own.stream(), networks.stream()).distinct().toList()));
            }
            carry(above.get(), networks, visited);
        }
    }
}
