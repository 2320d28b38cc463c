package org.quorate.compose.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.Draft;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.compose.addresses.AddressRow;
import org.quorate.compose.addresses.Numbering;
import org.quorate.compose.drop.NewService;
import org.quorate.compose.drop.PaletteDrop;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.compose.naming.Naming;
import org.quorate.compose.services.Location;
import org.quorate.model.AgentName;
import org.quorate.model.Clone;
import org.quorate.model.Components;
import org.quorate.model.Corosync;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Value;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.fencing.FencingBuilder;

/// Draws a [Plan] with the drops and commands that one would use by hand.
public final class PlannedCluster {

    /// what runs stays where it is when a node comes back
    private static final List<NvSet> STAYING = List.of(NvSet.of(List.of(Nv.of("resource-stickiness", "100"))));

    private final Plan plan;
    private Design design = Changes.cluster(Design.EMPTY, each -> each.withResourceDefaults(STAYING));

    private PlannedCluster(Plan plan) {
        this.plan = plan;
    }

    /// @throws IllegalArgumentException when an answer makes no sense; the message says which
    public static Design of(Plan plan) {
        if (plan.name().isBlank()) {
            throw new IllegalArgumentException("Enter a cluster name.");
        }
        PlannedCluster cluster = new PlannedCluster(plan);
        List<ElementId> guests = cluster.machines(cluster.places());
        cluster.services(guests);
        cluster.addresses();
        cluster.fencing();
        Design complete = PlannedInfrastructure.addedTo(cluster.design, plan);
        return Changes.cluster(complete, each -> each.withName(plan.name().strip()));
    }

    /// @return the racks, or the sites if there are no racks
    private List<ElementId> places() {
        if (plan.racks() > 0 && plan.racks() < plan.sites()) {
            throw new IllegalArgumentException("Enter at least one rack for each site.");
        }
        List<ElementId> sites = drop(PaletteItem.SITE, plan.sites(), List.of());
        List<ElementId> racks = drop(PaletteItem.RACK, plan.racks(), sites);
        racks.forEach(rack -> drop(PaletteItem.PDU, plan.feeds(), List.of(rack)));
        return racks.isEmpty() ? sites : racks;
    }

    /// @return the guests
    private List<ElementId> machines(List<ElementId> racks) {
        List<ElementId> hosts = drop(PaletteItem.CLUSTER_NODE, plan.nodes().count(), racks);
        // they go on in the rack after that of the last cluster node
        List<ElementId> further = IntStream.range(0, racks.size()).mapToObj(i -> racks.get((hosts.size() + i) % racks.size())).toList();
        drop(PaletteItem.REMOTE_NODE, plan.remotes().count(), further);
        plan.quorumDevice().ifPresent(this::quorumDevice);
        if (plan.guests().count() > 0) {
            hosts.forEach(id -> design =
                    Changes.element(design, id, Host.class, host -> Components.with(host, "hypervisor", Optional.of("KVM"))));
        }
        return drop(PaletteItem.GUEST_NODE, plan.guests().count(), hosts);
    }

    private void quorumDevice(String host) {
        if (!Addresses.isHost(host)) {
            throw new IllegalArgumentException("Enter the name or address of the qnetd host.");
        }
        ElementId id = drop(PaletteItem.QUORUM_DEVICE, 1, List.of()).getFirst();
        design = Changes.element(design, id, QuorumDevice.class,
                device -> device.withNet(Changes.option(device.net(), "host", Optional.of(host))));
        if (!Addresses.isNumeric(host) && Naming.alone(design, id, host.split("\\.", 2)[0]) instanceof Verdict.Offers named) {
            design = named.best().edit().apply(design);
        }
    }

    private void services(List<ElementId> guests) {
        List<ElementId> services = new ArrayList<>();
        plan.service().ifPresent(service -> {
            for (int i = 0; i < Math.max(1, guests.size()); i++) {
                services.add(service(service.stem() + (i + 1), service.agent(), guests.stream().skip(i).findFirst()));
            }
        });
        plan.floating().ifPresent(address -> {
            AddressRow.check(address);
            ElementId id = service("floating-ip", AgentName.ocf("heartbeat", "IPaddr2"), services.stream().findFirst());
            design = Changes.element(design, id, Primitive.class,
                    each -> each.withInstanceAttributes(NvSet.with(each.instanceAttributes(), "ip", Optional.of(Value.of(address)))));
        });
    }

    private ElementId service(String name, AgentName agent, Optional<ElementId> onto) {
        Draft draft = new Draft(design, facts());
        ElementId made = take(new NewService(draft, name, agent).on(onto.flatMap(design.topology()::find)));
        if (onto.isEmpty() && plan.remotes().count() + plan.guests().count() > 0) {
            String placed = facts().resources().cloneOf(name).map(Clone::name).orElse(name);
            apply(Edit.put("", new Location(draft, placed, draft.fresh()).onClusterNodes()));
        }
        return made;
    }

    private void addresses() {
        if (plan.secondLink().isPresent()) {
            design = Changes.corosync(design, corosync -> corosync.withLinks(
                    List.of(new Corosync.Link(0, Optional.empty(), Map.of()), new Corosync.Link(1, Optional.empty(), Map.of()))));
        }
        List<String> firsts = Stream.of(Stream.of(plan.nodes().first()), plan.secondLink().stream(),
                Stream.of(plan.remotes(), plan.guests()).filter(row -> row.count() > 0).map(Plan.Machines::first))
                .flatMap(row -> row).toList();
        apply(new Numbering(design, facts()).edit(firsts));
    }

    private void fencing() {
        plan.controllers().ifPresent(first -> {
            if (plan.user().isBlank()) {
                throw new IllegalArgumentException("Enter the BMC user.");
            }
            FenceAll all = new FenceAll(design, facts());
            apply(all.offer(new FenceAll.Access(first, plan.user(), all.proposal().secret())).edit());
        });
        if (plan.watchdogs()) {
            List<Node> hosts = facts().nodes().all().stream().filter(node -> node.kind() != Node.Kind.GUEST).toList();
            List<Node> watched = FencingBuilder.needingWatchdog(facts(), hosts);
            if (!watched.isEmpty()) {
                apply(Edit.of("Enable watchdog fencing", each -> new FencingBuilder(each).addWatchdog(watched).build()));
            }
        }
    }

    /// Onto one after the other, and around again; onto the empty canvas where there is none.
    private List<ElementId> drop(PaletteItem item, int count, List<ElementId> ontos) {
        List<ElementId> made = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            made.add(take(
                    PaletteDrop.of(design, facts(), item, ontos.isEmpty() ? Optional.empty() : Optional.of(ontos.get(i % ontos.size())))));
        }
        return made;
    }

    private ElementId take(Verdict verdict) {
        Offer best = verdict.choices().getFirst();
        apply(best.edit());
        return best.shows().getFirst();
    }

    private void apply(Edit edit) {
        design = edit.apply(design);
    }

    private Facts facts() {
        return Facts.of(design.topology());
    }
}
