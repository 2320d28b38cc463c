package org.quorate.compose.copying;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.constraints.Locations;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.replicas.ReplicaSet;
import org.quorate.compose.Draft;
import org.quorate.compose.Fresh;
import org.quorate.compose.Offer;
import org.quorate.compose.cabling.Installation;
import org.quorate.compose.consequences.Consequences;
import org.quorate.model.Clone;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.ConstraintNames;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Foreign;
import org.quorate.model.Host;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Numbers;
import org.quorate.model.NvSet;
import org.quorate.model.PhysicalElement;
import org.quorate.model.PlaceTree;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.SharedStorage;
import org.quorate.model.Topology;
import org.quorate.model.Value;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.eligibility.Admission;
import org.quorate.simulate.fencing.PowerCords;

/// Adds a cluster or remote node like an existing one. It completes the duplicate of the host with what the window leaves to the user:
/// outlets, fencing, access to volumes, and the resources that the node may run.
public final class PeerNode {

    private final Draft original;
    private final Node peer;
    private final Host peerHost;

    /// @param peer a node that [#canCopy] accepts
    public PeerNode(Draft original, Node peer) {
        this.original = original;
        this.peer = peer;
        peerHost = original.topology().find(peer.machine(), Host.class).orElseThrow();
    }

    /// Whether a node is alone on a physical host. Otherwise its duplicate would bring VMs or storage along.
    public static boolean canCopy(Topology topology, Node node) {
        return topology.find(node.machine(), Host.class).isPresent()
                && topology.elements().stream().noneMatch(each -> each instanceof PhysicalElement && PlaceTree.place(each).equals(node
                        .machine()));
    }

    /// Returns the edit for the draft's design. The offer shows the new host.
    ///
    /// @param place  the rack or site of the new host; empty: that of the peer
    /// @param pinned the resources that may use the new node although they are confined to the peer
    public Offer add(Optional<ElementId> place, List<Resource> pinned) {
        Design before = original.design();
        Offer duplicate = Copying.duplicate(before, List.of(peerHost.id()), original.spared()).orElseThrow();
        Edit copy = place.map(target -> duplicate.edit().then(Edit.of("", design -> Installation.move(design, newHost(design), target))))
                .orElse(duplicate.edit());
        Edit complete = Consequences.added(copy, before, id -> !before.topology().elements().contains(id), UnaryOperator.identity());
        Draft copied = original.next(complete.apply(before));
        Host host = newHost(copied.design());
        Node node = copied.nodeOn(host).orElseThrow();

        PowerCords cords = new PowerCords(copied.design(), copied.facts());
        if (peerHost.supplies().stream().anyMatch(supply -> supply.outlet().isPresent())
                || original.facts().fencing().covering(peer.name()).anyMatch(device -> device.agent() == FenceAgent.OUTLET)) {
            cords.numberOutlets(host);
        }
        Edit fencing = new PeerFencing(original, peer, original.next(withVolumes(cords.build(), host)), node).edit();
        Design fenced = fencing.apply(copied.design());
        Design placed = withEligibility(original.next(fenced), node, pinned);

        List<Assumed> assumed = new ArrayList<>(complete.assumed());
        addresses(copied, node, host)
                .forEach(address -> assumed.add(new Assumed("address of " + node.name(), address, List.of(node.name()))));
        assumed.addAll(cords.assumed());
        assumed.addAll(fencing.assumed());
        String kind = node.kind().term();
        Edit edit = Edit.of("Add %s %s like %s".formatted(kind, node.name(), peer.name()), _ -> placed).assuming(assumed);
        return new Offer("%s becomes a %s like %s".formatted(node.name(), kind, peer.name()), edit, List.of(host.id()));
    }

    private Host newHost(Design design) {
        return design.topology().all(Host.class).filter(each -> original.topology().find(each.id()).isEmpty()).findFirst().orElseThrow();
    }

    private static List<String> addresses(Draft draft, Node node, Host host) {
        Set<String> addresses = new LinkedHashSet<>();
        draft.find(node.element(), ClusterNode.class).ifPresent(each -> addresses.addAll(each.addresses()));
        draft.find(node.element(), Primitive.class).flatMap(each -> each.parameter("server")).ifPresent(addresses::add);
        host.ports().forEach(port -> port.fixedAddress().ifPresent(addresses::add));
        return List.copyOf(addresses);
    }

    private Design withVolumes(Design design, Host host) {
        List<SharedStorage> arrays = new ArrayList<>();
        for (SharedStorage array : design.topology().all(SharedStorage.class).toList()) {
            List<SharedStorage.Lun> volumes = new ArrayList<>(array.luns());
            volumes.replaceAll(volume -> !volume.users().contains(peerHost.id()) ? volume
                    : Components.with(volume, "users", Stream.concat(volume.users().stream(), Stream.of(host.id())).toList()));
            arrays.add(array.withLuns(volumes));
        }
        return Edit.put("", arrays).apply(design);
    }

    /// A replica needs its own data and configuration, so a replicated resource stays off the new node.
    private Design withEligibility(Draft draft, Node node, List<Resource> pinned) {
        Facts before = original.facts();
        Facts facts = draft.facts();
        List<ReplicaSet> replicated = ReplicaSet.of(before).stream().toList();
        Fresh fresh = draft.fresh();
        Design design = draft.design();
        for (Resource old : before.resources().topLevel().filter(each -> !(each instanceof Primitive own && facts.isFenceDevice(own)))
                .toList()) {
            Resource resource = facts.resources().find(old.name()).orElseThrow();
            boolean hasReplicas = replicated.stream().anyMatch(set -> before.resources().isIn(set.resource().name(), old));
            boolean isWanted = before.locations().allows(old, peer) && !hasReplicas;
            boolean isAllowed = facts.locations().allows(resource, node);
            boolean mayMove = before.locations().allowed(old).size() > 1 || pinned.stream().anyMatch(each -> each.id().equals(old.id()));
            if (isWanted && !isAllowed && mayMove) {
                Optional<Edit> admission = new Admission(facts, resource).adding(List.of(node));
                design = admission.isPresent() ? withScoreOfPeer(admission.get().apply(design), old, node) : design;
            } else if (!isWanted && isAllowed) {
                design = Edit.put("", ban(old, node, fresh)).apply(design);
            }
            if (isWanted && old instanceof Clone clone) {
                design = withFurtherInstance(design, clone);
            }
        }
        return design;
    }

    /// INFINITY for the only node of a resource was no preference. With a lower score for the new node, the resource would fail back.
    private Design withScoreOfPeer(Design design, Resource resource, Node node) {
        Locations locations = original.facts().locations();
        if (locations.allowed(resource).size() > 1 || locations.score(resource, peer).orElse(0) < Score.LIMIT) {
            return design;
        }
        return Edit.put("", design.topology().all(LocationConstraint.class)
                .filter(each -> each.resources().contains(resource.name()) && each.place() instanceof LocationConstraint.OnNode on
                        && on.node().equals(node.name()))
                .map(each -> each.withPlace(new LocationConstraint.OnNode(node.name(), Score.INFINITY))).toList()).apply(design);
    }

    private LocationConstraint ban(Resource resource, Node node, Fresh fresh) {
        LocationConstraint.OnNode place = new LocationConstraint.OnNode(node.name(), Score.MINUS_INFINITY);
        Optional<String> discovery = original.facts().locations().bans(resource, peer).stream().flatMap(ban -> ban.discovery().stream())
                .filter("never"::equals).findFirst();
        String name = fresh.wanted(ConstraintNames.location(resource.name(), place));
        return new LocationConstraint(fresh.id(LocationConstraint.class, name), name, new LocationConstraint.Named(resource.name()),
                Optional.empty(), place, discovery, Foreign.NONE);
    }

    /// A clone with one instance for each of its nodes gets one more.
    private Design withFurtherInstance(Design design, Clone clone) {
        int nodes = original.facts().locations().allowed(clone).size();
        if (!clone.meta("clone-max").flatMap(Numbers::integer).equals(Optional.of(nodes))) {
            return design;
        }
        Optional<Value> more = Optional.of(Value.of(Integer.toString(nodes + 1)));
        return Changes.element(design, clone.id(), Clone.class,
                each -> each.withMetaAttributes(NvSet.with(each.metaAttributes(), "clone-max", more)));
    }
}
