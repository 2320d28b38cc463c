package org.quorate.compose.hosts;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.analysis.paths.Links;
import org.quorate.model.Corosync;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Network;
import org.quorate.model.edit.Changes;

/// Finds and creates the networks of corosync links.
final class LinkNetworks {

    private LinkNetworks() {
    }

    /// The link's network, or else the one with the default name, unless another link uses that.
    static Optional<ElementId> find(Inventory inventory, int link) {
        List<Corosync.Link> links = inventory.original().cluster().corosync().links();
        return Links.of(inventory.facts()).network(link).or(() -> inventory.named(Network.class, name(inventory, link))
                .map(Network::id).filter(id -> links.stream().noneMatch(other -> other.network().equals(Optional.of(id)))));
    }

    static ElementId provide(Inventory inventory, int link) {
        String name = name(inventory, link);
        return find(inventory, link).orElseGet(() -> inventory
                .provide(Network.class, name, id -> new Network(id, name, Network.Purpose.CLUSTER, Optional.empty(), false)).id());
    }

    private static String name(Inventory inventory, int link) {
        Optional<ElementId> usual = inventory.named(Network.class, "ring" + link).map(Network::id);
        boolean taken = usual.isPresent()
                && inventory.original().cluster().corosync().links().stream().anyMatch(other -> other.network().equals(usual));
        return (taken ? "link" : "ring") + link;
    }

    /// Assigns a network to a link, and keeps the link's options.
    static Design assign(Design design, int number, ElementId network) {
        return Changes.corosync(design, corosync -> {
            Map<Integer, Corosync.Link> links = new TreeMap<>();
            corosync.links().forEach(link -> links.put(link.number(), link));
            links.merge(number, new Corosync.Link(number, Optional.of(network), Map.of()),
                    (old, assigned) -> new Corosync.Link(number, assigned.network(), old.options()));
            return corosync.withLinks(List.copyOf(links.values()));
        });
    }
}
