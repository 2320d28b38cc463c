package org.quorate.compose.naming;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.compose.DesignOrigin;
import org.quorate.compose.Draft;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.ClusterElement;
import org.quorate.model.ClusterNode;
import org.quorate.model.Constraint;
import org.quorate.model.ConstraintNames;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Group;
import org.quorate.model.Machine;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Resource;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.model.edit.Renaming;

/// What it means to give an element another name. A machine and the node on it that have one name get the new one together:
/// for the user they are one thing.
public final class Naming {

    /// what parts the names in the host lists of fence devices
    private static final Pattern SEPARATOR = Pattern.compile("[\\s,;:=]");

    private Naming() {
    }

    /// Unless the design was imported, [GeneratedValues] and the generated names of groups, clones and bundles follow.
    public static Verdict of(Design design, ElementId id, String name) {
        return of(design, id, name, true, DesignOrigin.isImported(design.topology()));
    }

    /// For a cluster that may be deployed, where files and images keep their names.
    public static Verdict deployed(Design design, ElementId id, String name) {
        return of(design, id, name, true, true);
    }

    /// For the element alone: so a node gets another name than its machine.
    public static Verdict alone(Design design, ElementId id, String name) {
        return of(design, id, name, false, DesignOrigin.isImported(design.topology()));
    }

    private static Verdict of(Design design, ElementId id, String name, boolean asOne, boolean isDeployed) {
        Optional<Element> found = design.topology().find(id);
        if (found.isEmpty()) {
            return Verdict.refused("Select an object to rename");
        }
        if (name.isBlank()) {
            return Verdict.refused("A name is required");
        }
        Element element = found.get();
        Optional<Node> described = element instanceof RemoteNodeEntry
                ? Facts.of(design.topology()).nodes().find(element.name()).filter(node -> !node.isClusterNode())
                : Optional.empty();
        if (described.isPresent()) {
            return ofNode(design, described.get(), name, asOne, isDeployed);
        }
        List<ElementId> together = asOne ? together(design, element) : List.of(id);
        if (SEPARATOR.matcher(name).find() && isNode(design, together)) {
            return Verdict.refused("A node name cannot contain a space, comma, colon, semicolon or equals sign");
        }
        Optional<Element> clash = design.topology().elements().stream()
                .filter(other -> !together.contains(other.id()) && clashes(element, other, name)).findFirst();
        if (clash.isPresent()) {
            return Verdict.refused(inUse(name));
        }
        Edit renaming = edit(design, together, element.name(), name, asOne).precomputed(design);
        Edit completed = isDeployed ? renaming : GeneratedValues.following(design, withParents(design, renaming, element, name));
        Edit whole = withConstraints(completed).precomputed(design);
        Design after = whole.apply(design);
        return unlessBroken(design, after, element.name(), name, whole.assuming(DomainFiles.kept(design, after)), id);
    }

    /// The entry of a remote or guest node is a part of that node, and follows its name.
    private static Verdict ofNode(Design design, Node node, String name, boolean asOne, boolean isDeployed) {
        Optional<ElementId> namesake = design.topology().find(node.machine(), Machine.class)
                .filter(machine -> asOne && machine.name().equals(node.name())).map(Element::id);
        return node.kind() == Node.Kind.GUEST && namesake.isEmpty() ? ofGuestNode(design, node.element(), node.name(), name)
                : of(design, namesake.orElse(node.element()), name, asOne, isDeployed);
    }

    /// For a guest node alone, which is no object of its own.
    public static Verdict ofGuestNode(Design design, ElementId vmResource, String old, String name) {
        Facts facts = Facts.of(design.topology());
        boolean isTaken = facts.nodes().find(name).filter(node -> !node.element().equals(vmResource)).isPresent();
        if (isTaken || facts.resources().exists(name)) {
            return Verdict.refused("A node or resource is already named %s. Choose another name".formatted(name));
        }
        Edit renaming = Renaming.guestNode(vmResource, name);
        return unlessBroken(design, renaming.apply(design), old, name, renaming, vmResource);
    }

    /// The path of edits would refuse the same, but only after the user has finished typing.
    private static Verdict unlessBroken(Design before, Design after, String old, String name, Edit renaming, ElementId id) {
        return NameChanges.between(before.topology(), after.topology())
                .flatMap(changes -> changes.objection("Renaming " + old + " to " + name)).map(Verdict::refused)
                .orElseGet(() -> Verdict.of(new Offer(old + " is renamed to " + name, renaming, List.of(id))));
    }

    static String inUse(String name) {
        return "The name " + name + " is already in use";
    }

    /// `web-group` and `web-group-clone` are named after `web`.
    private static Edit withParents(Design design, Edit renaming, Element renamed, String name) {
        Optional<Resource> parent = design.topology().all(Resource.class)
                .filter(each -> renamed instanceof Resource && generatedSuffix(each, renamed.name()).isPresent()).findFirst();
        if (parent.isEmpty()) {
            return renaming;
        }
        String wanted = name + generatedSuffix(parent.get(), renamed.name()).orElseThrow();
        return withParents(design, renaming.then(whereFree(parent.get(), wanted)), parent.get(), wanted);
    }

    private static Optional<String> generatedSuffix(Resource parent, String child) {
        Optional<String> suffix = switch (parent) {
            case Group group when group.members().contains(child) -> Optional.of("-group");
            case Clone clone when clone.child().equals(child) -> Optional.of("-clone");
            case Bundle bundle when bundle.child().equals(Optional.of(child)) -> Optional.of("-bundle");
            default -> Optional.empty();
        };
        return suffix.filter(each -> parent.name().equals(child + each));
    }

    /// the element, and what has its name because it is the same thing in the cluster
    private static List<ElementId> together(Design design, Element element) {
        return design.topology().elements().stream().filter(other -> other.id().equals(element.id())
                || other.name().equals(element.name())
                && (isOn(design.topology(), other, element) || isOn(design.topology(), element, other))).map(Element::id).toList();
    }

    private static boolean isNode(Design design, List<ElementId> together) {
        return together.stream().flatMap(id -> design.topology().find(id).stream())
                .anyMatch(element -> element instanceof ClusterNode || element instanceof Primitive primitive
                        && design.topology().isRemoteConnection(primitive));
    }

    private static boolean isOn(Topology topology, Element node, Element machine) {
        return machine instanceof Machine && machineOfNode(topology, node).equals(Optional.of(machine.id()));
    }

    /// Of a cluster node or a remote node; empty for anything else.
    public static Optional<ElementId> machineOfNode(Topology topology, Element node) {
        return switch (node) {
            case ClusterNode clusterNode -> clusterNode.machine();
            case Primitive primitive when topology.isRemoteConnection(primitive) -> primitive.machine();
            default -> Optional.empty();
        };
    }

    private static boolean clashes(Element element, Element other, String name) {
        boolean sameWorld = element instanceof ClusterElement == other instanceof ClusterElement;
        boolean entryOfNode = element instanceof RemoteNodeEntry && !(other instanceof RemoteNodeEntry);
        return sameWorld && !entryOfNode && other.name().equals(name);
    }

    private static Edit edit(Design design, List<ElementId> together, String old, String name, boolean asOne) {
        Edit edit = together.stream().map(id -> Edit.rename(id, name)).reduce(Edit.of("Rename " + old + " to " + name, each -> each), Edit::then);
        Optional<Primitive> guest = design.topology().all(Primitive.class).filter(primitive -> asOne && primitive.guestNode().equals(Optional.of(old))
                && primitive.machine().filter(together::contains).isPresent()).findFirst();
        Edit renamed = guest.map(primitive -> edit.then(Renaming.guestNode(primitive.id(), name)).then(following(primitive, old, name))).orElse(edit)
                .then(hostOf(design, together.getFirst(), name));
        for (Element partner : asOne ? partners(design, together) : List.<Element>of()) {
            renamed = renamed.then(following(partner, old, name));
        }
        return guest.isPresent() || isNode(design, together) ? fencing(design, old).map(each -> following(each, old, name)).reduce(renamed, Edit::then) : renamed;
    }

    /// The resource that starts a VM which is not a node, or the VM of such a resource.
    private static List<Element> partners(Design design, List<ElementId> renamed) {
        return design.topology().all(Primitive.class).filter(resource -> !design.topology().isRemoteConnection(resource)
                && !design.topology().isFenceDevice(resource) && resource.guestNode().isEmpty())
                .flatMap(resource -> design.topology().find(resource.machine(), VirtualMachine.class).stream().<Element>flatMap(vm ->
                        renamed.contains(vm.id()) ? Stream.of(resource) : Stream.of(vm).filter(_ -> renamed.contains(resource.id())).map(Element.class::cast)))
                .toList();
    }

    /// Completes an edit so that the generated names of some constraints still describe them. A name that the user chose stays.
    public static Edit keptDescriptive(Edit edit, List<ElementId> constraints) {
        return edit.completed((before, edited) -> {
            Design after = edited;
            for (Constraint old : constraints.stream().flatMap(id -> before.topology().find(id, Constraint.class).stream()).toList()) {
                Optional<String> wanted = edited.topology().find(old.id(), Constraint.class).flatMap(now -> ConstraintNames.updated(old, now));
                if (wanted.isPresent()) {
                    after = whereFree(old, new Draft(after, Facts.of(after.topology())).fresh().wanted(wanted.get())).apply(after);
                }
            }
            return after;
        });
    }

    /// A constraint whose name is made of what it speaks of stays so, where that name is free.
    private static Edit withConstraints(Edit renaming) {
        return renaming.completed((before, renamed) -> {
            Design after = renamed;
            for (Constraint old : before.topology().all(Constraint.class).toList()) {
                int form = ConstraintNames.of(old).indexOf(old.name());
                Optional<String> wanted = after.topology().find(old.id(), Constraint.class).filter(now -> form >= 0 && now.name().equals(old.name()))
                        .map(now -> ConstraintNames.of(now).get(form)).filter(name -> !name.equals(old.name()));
                after = wanted.isPresent() ? whereFree(old, wanted.get()).apply(after) : after;
            }
            return after;
        });
    }

    /// A quorum device that is called after its host stays so, where a host can have the name. Whether one has it is not known.
    private static Edit hostOf(Design design, ElementId id, String name) {
        boolean follows = Addresses.isHost(name) && design.topology().find(id, QuorumDevice.class)
                .filter(device -> !device.name().equals(name) && device.host().equals(Optional.of(device.name()))).isPresent();
        return !follows ? Edit.of("", each -> each) : Edit.of("", each -> Changes.element(each, id, QuorumDevice.class,
                device -> device.withNet(Changes.option(device.net(), "host", Optional.of(name)))))
                .assuming(List.of(Assumed.quorumHost(name)));
    }

    /// the fence devices and levels that are for one node alone
    private static Stream<Element> fencing(Design design, String node) {
        Fencing fencing = Facts.of(design.topology()).fencing();
        return Stream.concat(
                design.topology().fenceDevices().filter(device -> fencing.device(device.name()).filter(each -> List.copyOf(each.targets()).equals(List.of(node))).isPresent()),
                design.topology().all(FencingLevel.class).filter(level -> level.target().equals(new FencingLevel.NodeTarget(node))));
    }

    /// What is named after a node is named after it again, where that name is free.
    private static Edit following(Element element, String old, String name) {
        return whereFree(element, CopyNames.speakingOf(element.name(), old, name));
    }

    private static Edit whereFree(Element element, String wanted) {
        return Edit.of("", design -> ElementId.isValid(wanted) && design.topology().elements().stream().noneMatch(other -> clashes(element, other, wanted))
                ? Edit.rename(element.id(), wanted).apply(design) : design);
    }
}
