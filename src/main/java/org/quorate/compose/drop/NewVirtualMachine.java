package org.quorate.compose.drop;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.analysis.domains.CloudZones;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.Draft;
import org.quorate.compose.Fresh;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.compose.Words;
import org.quorate.compose.naming.GeneratedValues;
import org.quorate.compose.services.Location;
import org.quorate.model.AgentName;
import org.quorate.model.Components;
import org.quorate.model.Element;
import org.quorate.model.Foreign;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;
import org.quorate.text.Names;

/// Creates the virtual machines of the palette.
final class NewVirtualMachine {

    private final Draft draft;

    NewVirtualMachine(Draft draft) {
        this.draft = draft;
    }

    Verdict guestNode(Optional<Element> onto) {
        if (onto.isPresent() && onto.get() instanceof Host host && draft.role(host) == MachineRole.REMOTE) {
            return Verdict.refused("Pacemaker never runs a guest node's VM on a remote node. Use a cluster node, or a managed VM");
        }
        return onClusterNode(onto, "Drop a guest node on a cluster node", this::guest);
    }

    Verdict managedVm(Optional<Element> onto) {
        Optional<Node> remote = onto.flatMap(draft::nodeOf).filter(node -> node.kind() == Node.Kind.REMOTE);
        return remote.isPresent() ? Verdict.of(opaque(remote))
                : onClusterNode(onto, "Drop a managed VM on a cluster node or a remote node", this::opaque);
    }

    /// On the canvas, in a site and in a rack, the cluster chooses the host.
    private Verdict onClusterNode(Optional<Element> onto, String refusal, Function<Optional<Node>, Offer> offer) {
        if (onto.isEmpty() || onto.get() instanceof Site || onto.get() instanceof Rack) {
            return Verdict.of(offer.apply(Optional.empty()));
        }
        Optional<Node> node = draft.nodeOf(onto.get()).filter(Node::isClusterNode);
        return node.isPresent() ? Verdict.of(offer.apply(node)) : Verdict.refused(refusal);
    }

    /// A VM that the cluster does not start.
    Verdict other(Optional<Element> onto) {
        if (onto.isPresent() && onto.get() instanceof Host) {
            return Verdict.of(unmanaged(onto), member(onto), remote(onto));
        }
        if (onto.isEmpty() || (onto.get() instanceof Site zone && CloudZones.acceptsVms(draft.facts(), zone.id()))) {
            return Verdict.of(member(onto), remote(onto), unmanaged(onto));
        }
        return Verdict.refused("A virtual machine must run on a host, not in " + Words.a(draft, onto.get()));
    }

    private Offer guest(Optional<Node> node) {
        Fresh fresh = draft.fresh();
        String name = fresh.next(draft.facts().nodes().of(Node.Kind.GUEST).map(Node::name), "guest1");
        VirtualMachine vm = VirtualMachine.named(fresh.id(VirtualMachine.class, name), name);
        List<Nv> remote = new ArrayList<>(List.of(Nv.of("remote-node", name)));
        nextGuestAddress(fresh).ifPresent(address -> remote.add(Nv.of("remote-addr", address)));
        Primitive resource = resource(fresh, fresh.wanted("vm-" + name), vm, remote);
        return managed(fresh, vm, resource, node, "guest node that can run services");
    }

    Optional<String> nextGuestAddress(Fresh fresh) {
        return fresh.address(draft.all(Primitive.class).flatMap(primitive -> primitive.meta("remote-addr").stream()).toList());
    }

    private Offer opaque(Optional<Node> node) {
        Fresh fresh = draft.fresh();
        String name = fresh.next(machines(MachineRole.OPAQUE), "vm1");
        VirtualMachine vm = VirtualMachine.named(fresh.id(VirtualMachine.class, name), name);
        return managed(fresh, vm, resource(fresh, name, vm, List.of()), node, "managed VM whose services the cluster does not monitor");
    }

    private Offer managed(Fresh fresh, VirtualMachine vm, Primitive resource, Optional<Node> node, String what) {
        List<Element> made = new ArrayList<>(List.of(vm, Location.sticky(draft, resource)));
        if (node.isPresent() && !node.get().isClusterNode()) {
            Edit adding = Edit.put("Add virtual machine " + vm.name(), made);
            Offer placed = new Location(draft.next(adding.apply(draft.design())), resource.name(), fresh).on("it", node.get(), vm.id()).getFirst();
            Edit edit = adding.then(placed.edit());
            return new Offer(vm.name() + " becomes a " + what + "; " + placed.effect(), withHypervisors(edit, resource), placed.shows());
        }
        Location location = new Location(draft, resource.name(), fresh);
        made.add(location.onClusterNodes());
        node.ifPresent(host -> made.add(location.preference(host.name())));
        String where = node.map(host -> "; it will prefer " + host.name() + " (score " + Location.PREFERENCE.text() + ")").orElse("; the cluster chooses its host");
        return Offer.adding("Add virtual machine " + vm.name(), vm.name() + " becomes a " + what + where, made);
    }

    /// Gives the hypervisor of the cluster's hosts to the other hosts that can run a new VM.
    private Edit withHypervisors(Edit adding, Primitive vm) {
        Optional<String> hypervisor = draft.all(Host.class).flatMap(host -> host.hypervisor().stream()).findFirst();
        List<Host> lacking = draft.next(adding.apply(draft.design())).facts().locations().allowed(vm).stream()
                .flatMap(node -> draft.topology().find(node.machine(), Host.class).stream()).filter(host -> host.hypervisor().isEmpty())
                .map(host -> Components.with(host, "hypervisor", hypervisor)).toList();
        if (hypervisor.isEmpty() || lacking.isEmpty()) {
            return adding;
        }
        List<String> names = lacking.stream().map(Host::name).toList();
        Assumed assumed = new Assumed("hypervisor", hypervisor.get() + " on " + Names.listed(names), names);
        return adding.then(Edit.put("", lacking)).assuming(List.of(assumed));
    }

    private Offer member(Optional<Element> place) {
        NewMachine machines = new NewMachine(draft);
        VirtualMachine vm = standing(place, MachineRole.MEMBER, "vnode1");
        return Offer.adding("Add virtual cluster node " + vm.name(), vm.name() + " becomes a cluster node with 1 vote, and depends on " + where(place),
                List.of(vm, machines.node(vm.name(), vm.id(), machines.addresses())));
    }

    private Offer remote(Optional<Element> place) {
        VirtualMachine vm = standing(place, MachineRole.REMOTE, "vremote1");
        return Offer.adding("Add virtual remote node " + vm.name(), vm.name() + " becomes a remote node on " + where(place) + ": the cluster does not start it",
                List.of(vm, new NewMachine(draft).connection(vm.name(), vm.id())));
    }

    private Offer unmanaged(Optional<Element> place) {
        VirtualMachine vm = standing(place, MachineRole.OUTSIDE, "vm1");
        return Offer.adding("Add virtual machine " + vm.name(), vm.name() + " runs on " + where(place) + "; the cluster does not manage it", List.of(vm));
    }

    private VirtualMachine standing(Optional<Element> place, MachineRole role, String first) {
        Fresh fresh = draft.fresh();
        String name = fresh.next(machines(role), first);
        VirtualMachine vm = VirtualMachine.named(fresh.id(VirtualMachine.class, name), name);
        return place.filter(Site.class::isInstance).isPresent() ? vm.withZone(place.map(Element::id)) : vm.withHost(place.map(Element::id));
    }

    private static String where(Optional<Element> place) {
        return place.map(Element::name).orElse("a host that is not drawn");
    }

    private Stream<String> machines(MachineRole role) {
        return draft.all(VirtualMachine.class).filter(vm -> draft.role(vm) == role).map(Machine::name);
    }

    /// Source: resource-agents, ocf:heartbeat:VirtualDomain
    Primitive resource(Fresh fresh, String name, VirtualMachine vm, List<Nv> remote) {
        boolean migrates = draft.topology().intentions().liveMigration();
        List<Nv> parameters = new ArrayList<>(List.of(Nv.of("config", GeneratedValues.domainFile(vm.name(), draft.topology())), Nv.of("hypervisor", "qemu:///system")));
        List<Nv> meta = new ArrayList<>(remote);
        List<Operation> operations = new ArrayList<>(List.of(Operation.of("monitor", "30s", Map.of("timeout", "30s")),
                Operation.of("start", "0s", Map.of("timeout", "120s")), Operation.of("stop", "0s", Map.of("timeout", "300s"))));
        if (migrates) {
            parameters.add(Nv.of("migration_transport", "ssh"));
            meta.add(Nv.of("allow-migrate", "true"));
            operations.add(Operation.of("migrate_to", "0s", Map.of("timeout", "300s")));
            operations.add(Operation.of("migrate_from", "0s", Map.of("timeout", "120s")));
        }
        return new Primitive(fresh.id(Primitive.class, name), name, AgentName.ocf("heartbeat", "VirtualDomain"), Optional.empty(),
                List.of(NvSet.of(parameters)), meta.isEmpty() ? List.of() : List.of(NvSet.of(meta)), List.of(), operations, Optional.of(vm.id()),
                Optional.empty(), Foreign.NONE);
    }
}
