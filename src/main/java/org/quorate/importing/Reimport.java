package org.quorate.importing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.quorate.agents.RuntimeValues;
import org.quorate.corosync.LayoutText;
import org.quorate.model.Clone;
import org.quorate.model.Cluster;
import org.quorate.model.ClusterElement;
import org.quorate.model.ClusterNode;
import org.quorate.model.ClusterPart;
import org.quorate.model.Components;
import org.quorate.model.Constraint;
import org.quorate.model.Corosync;
import org.quorate.model.Design;
import org.quorate.model.Diagram;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;
import org.quorate.model.Machine;
import org.quorate.model.NaturalId;
import org.quorate.model.NodeId;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Resolution;
import org.quorate.model.Resource;
import org.quorate.model.Sbd;
import org.quorate.model.Term;
import org.quorate.model.Topology;
import org.quorate.model.Unmodelled;
import org.quorate.model.edit.References;

/// Replaces in a design what the files define, and keeps what only the design knows: physical facts and which machine is
/// which, where devices stand and draw power, intentions, diagram, notes, waivers and the names of secrets. Objects are
/// matched by node name and CIB id, and also through a rename. A file that was not imported leaves its part as it was.
final class Reimport {

    private final Design existing;
    private final Imported imported;
    private final ListingGaps unsaid;
    private final Map<String, ClusterElement> existingByKey = new LinkedHashMap<>();
    private final Set<ElementId> ids;
    private final Set<ElementId> usedMachines = new HashSet<>();
    private final List<Element> newMachines = new ArrayList<>();
    /// the nodes of the design by their ids in the import
    private final Map<ElementId, ClusterNode> nodes = new HashMap<>();

    Reimport(Design existing, Imported imported) {
        this.existing = existing;
        this.imported = imported;
        unsaid = new ListingGaps(imported);
        ids = new HashSet<>(existing.topology().elements().ids());
        Keys keys = new Keys();
        existing.topology().all(ClusterElement.class).forEach(element -> existingByKey.put(keys.next(element, nameInFiles(element)), element));
    }

    /// a corosync.conf alone may know a node by another name than the CIB
    private String nameInFiles(ClusterElement element) {
        return element instanceof ClusterNode node && !imported.hasCib() ? node.corosync().getOrDefault("name", node.name()) : element.name();
    }

    Design merged() {
        Topology before = existing.topology();
        List<Element> cluster = KeptOrder.of(clusterElements(), before.all(Resource.class).toList());
        List<Element> all = new ArrayList<>();
        before.elements().stream().filter(element -> !(element instanceof ClusterElement)).forEach(all::add);
        all.addAll(newMachines);
        all.addAll(cluster);
        Elements elements = Elements.of(all);
        Set<ElementId> gone = new LinkedHashSet<>(before.elements().ids());
        gone.removeAll(elements.ids());
        Cluster fresh = SecretNames.kept(before.cluster(), imported.design().topology().cluster());
        Topology after = new Topology(elements, cluster(before.cluster(), fresh), before.intentions());
        Diagram diagram = gone.isEmpty() ? existing.diagram() : existing.diagram().without(gone);
        return RuntimeValues.imported(existing.withTopology(after).withDiagram(diagram), existing);
    }

    private List<Element> clusterElements() {
        existingByKey.values().forEach(element -> References.machine(element).ifPresent(usedMachines::add));
        List<Element> result = new ArrayList<>();
        Keys keys = new Keys();
        Map<String, ClusterElement> byId = nodesById();
        List<Resource> unnamed = new ArrayList<>(existing.topology().all(Resource.class)
                .filter(old -> !unsaid.hides(old) && imported.design().topology().named(Resource.class, old.name()).isEmpty()).toList());
        imported.design().topology().all(ClusterElement.class).forEach(element -> {
            Optional<ClusterElement> known = Optional.ofNullable(existingByKey.get(keys.next(element, element.name())))
                    .or(() -> nodeId(element).map(byId::get)).or(() -> takeRenamed(unnamed, element)).or(() -> renamedNode(element));
            Element now = known.<Element>map(old -> sameOr(old, updated(old, SecretNames.kept(old, unsaid.kept(old, element)))))
                    .orElseGet(() -> added(element));
            if (now instanceof ClusterNode node) {
                nodes.put(element.id(), node);
            }
            result.add(now);
        });
        existingByKey.values().stream().filter(this::isOfNoImportedFile).filter(element -> !(element instanceof ClusterNode) || !listsNodes())
                .map(Reimport::withoutCorosync).forEach(result::add);
        existingByKey.values().stream().filter(element -> !(element instanceof QuorumDevice) && unsaid.hides(element)).forEach(result::add);
        return result;
    }

    /// Removes and returns the resource of the design that the files have under another name.
    private Optional<Resource> takeRenamed(List<Resource> candidates, ClusterElement fresh) {
        Optional<Resource> renamed = candidates.stream().filter(old -> isRenamed(old, fresh)).findFirst();
        renamed.ifPresent(candidates::remove);
        return renamed;
    }

    /// Returns the cluster node of the design that the CIB has under its first name.
    private Optional<ClusterNode> renamedNode(ClusterElement fresh) {
        if (!(fresh instanceof ClusterNode) || !imported.hasCib()) {
            return Optional.empty();
        }
        return existing.topology().all(ClusterNode.class).filter(old -> NaturalId.firstName(old).equals(fresh.name()))
                .filter(old -> imported.design().topology().named(ClusterNode.class, old.name()).isEmpty()).findFirst();
    }

    /// A rename in the design keeps the first name in the id. The provider of a node is also known by that node's name or address.
    private boolean isRenamed(Resource old, ClusterElement fresh) {
        if (old instanceof Primitive earlier && fresh instanceof Primitive now) {
            boolean isSameGuest = now.guestNode().isPresent() && now.guestNode().equals(earlier.guestNode());
            List<Object> socket = socket(imported.design().topology(), now);
            if (isSameGuest || (!socket.isEmpty() && socket.equals(socket(existing.topology(), earlier)))) {
                return true;
            }
        }
        return old.getClass() == fresh.getClass() && NaturalId.firstName(old).equals(fresh.name());
    }

    /// Empty unless the resource specifies the address of a remote or guest node.
    private static List<Object> socket(Topology topology, Primitive stored) {
        Primitive resource = new Resolution(topology).of(stored);
        boolean isRemote = topology.isRemoteConnection(resource);
        Optional<String> address = isRemote ? resource.parameter("server") : resource.meta("remote-addr");
        Optional<String> port = isRemote ? resource.parameter("port") : resource.meta("remote-port");
        return address.isEmpty() ? List.of() : List.of(isRemote, address, port);
    }

    /// in another order, options say the same
    private static Element sameOr(Element old, Element now) {
        return now.equals(old) ? old : now;
    }

    /// the nodes of the design that the import does not name, by node id
    private Map<String, ClusterElement> nodesById() {
        List<String> named = imported.design().topology().all(ClusterNode.class).map(ClusterNode::name).toList();
        return existing.topology().all(ClusterNode.class).filter(node -> node.nodeId().isPresent() && !named.contains(nameInFiles(node)))
                .collect(Collectors.toMap(node -> node.nodeId().orElseThrow(), Function.identity(), (first, _) -> first));
    }

    /// of a node that corosync.conf gives no name
    private Optional<String> nodeId(ClusterElement element) {
        return element instanceof ClusterNode node && NodeMatch.isUnnamed(node)
                ? NodeId.known(imported.design().topology().cluster().corosync(), node) : Optional.empty();
    }

    /// whether nodes that the import does not have are gone; a corosync.conf may do without a node list
    private boolean listsNodes() {
        return imported.hasCib() || imported.design().topology().all(ClusterNode.class).findAny().isPresent();
    }

    private static ClusterElement withoutCorosync(ClusterElement element) {
        return element instanceof ClusterNode node ? new ClusterNode(node.id(), node.name(), node.nodeId(), node.machine(), List.of(),
                Optional.empty(), node.attributes(), node.utilization(), node.foreign()) : element;
    }

    private boolean isOfNoImportedFile(ClusterElement element) {
        return element instanceof QuorumDevice
                ? unsaid.hidesQuorumDevice()
                        || !imported.hasCorosync() && imported.design().topology().all(QuorumDevice.class).findAny().isEmpty() : !imported.hasCib();
    }

    private Element updated(ClusterElement known, ClusterElement fresh) {
        return switch (fresh) {
            case ClusterNode node -> node((ClusterNode) known, node);
            // corosync.conf gives it no name
            case QuorumDevice device -> Components.with(withId(device, known.id()).withPlace(((QuorumDevice) known).place()), "name", known.name());
            case Primitive primitive when known instanceof Primitive old -> primitive(old, primitive);
            case Primitive primitive -> withId(withOwnMachine(primitive), known.id());
            case Clone clone when known instanceof Clone old -> withId(clone.withReplicas(old.replicas()), old.id());
            default -> withId(fresh, known.id());
        };
    }

    private ClusterNode node(ClusterNode old, ClusterNode fresh) {
        ClusterNode corosync = imported.hasCorosync() ? fresh : old;
        ClusterNode cib = imported.hasCib() && !unsaid.hidesNodeAttributes() ? fresh : old;
        Map<String, String> options = new LinkedHashMap<>(corosync.corosync());
        if (!imported.hasCib() && !fresh.name().equals(old.name()) && !NodeMatch.isUnnamed(fresh)) {
            options.put("name", fresh.name());
        }
        boolean keepsId = !imported.hasCorosync() && (unsaid.isListing() || existing.topology().cluster().corosync().imported());
        Optional<String> nodeId = keepsId ? old.nodeId().or(fresh::nodeId) : fresh.nodeId().or(old::nodeId);
        return new ClusterNode(old.id(), cib.name(), nodeId, old.machine().or(() -> machineFor(fresh)),
                corosync.addresses(), corosync.votes(), options, cib.attributes(), cib.utilization(), old.platform(), corosync.deviations(),
                cib.foreign());
    }

    private Primitive primitive(Primitive old, Primitive fresh) {
        Primitive named = (Primitive) withId(fresh, old.id());
        Optional<ElementId> machine = fresh.machine().isEmpty() ? Optional.empty() : old.machine().or(() -> machineFor(fresh));
        return named.withMachine(machine).withWiring(old.wiring()).withTimes(old.times());
    }

    private Element added(ClusterElement fresh) {
        ElementId id = NaturalId.free(ids::contains, fresh.getClass(), fresh.name());
        ids.add(id);
        ClusterElement own = switch (fresh) {
            case ClusterNode node -> node.withMachine(machineFor(node));
            case Primitive primitive -> withOwnMachine(primitive);
            default -> fresh;
        };
        return withId(own, id);
    }

    private Primitive withOwnMachine(Primitive primitive) {
        return primitive.withMachine(machineFor(primitive));
    }

    /// the machine of that name which has no other task, else a new one
    private Optional<ElementId> machineFor(ClusterElement fresh) {
        Optional<Machine> wanted = imported.design().topology().find(References.machine(fresh), Machine.class);
        if (wanted.isEmpty()) {
            return Optional.empty();
        }
        Optional<Machine> known = existing.topology().all(Machine.class).filter(machine -> machine.name().equals(wanted.get().name()))
                .filter(machine -> !usedMachines.contains(machine.id())).findFirst();
        ElementId id = known.map(Element::id).orElseGet(() -> addMachine(wanted.get()));
        usedMachines.add(id);
        return Optional.of(id);
    }

    private ElementId addMachine(Machine machine) {
        ElementId id = NaturalId.free(ids::contains, machine.getClass(), machine.name());
        ids.add(id);
        // its ports lead to networks of the import; the survey plugs it into those of the design
        newMachines.add(withId(machine.withPorts(List.of()), id));
        return id;
    }

    @SuppressWarnings("unchecked")
    private static <E extends Element> E withId(E element, ElementId id) {
        return (E) Components.with((Record) element, "id", id);
    }

    private Cluster cluster(Cluster old, Cluster fresh) {
        Cluster cib = imported.hasCib() ? unsaid.kept(old, fresh) : old;
        boolean keepsName = fresh.name().isEmpty() || !imported.hasCorosync() && old.corosync().imported() && !old.name().isEmpty();
        Corosync corosync = imported.hasCorosync() ? withNetworks(old.corosync(), fresh.corosync()).withLayout(layout(fresh, old.name()))
                : imported.hasCib() ? old.corosync().withoutWhatTheCibLacked() : old.corosync();
        boolean changesOptions = !imported.hasCorosync() && imported.form().equals(Optional.of(Form.PCS_COMMANDS));
        if (changesOptions) {
            corosync = corosync.withTotem(overlaid(corosync.totem(), fresh.corosync().totem()))
                    .withQuorum(overlaid(corosync.quorum(), fresh.corosync().quorum()));
        }
        if (unsaid.hidesQuorumDevice() && existing.topology().quorumDevice().isPresent()
                || changesOptions && imported.design().topology().quorumDevice().isPresent()) {
            Map<String, String> quorum = new LinkedHashMap<>(corosync.quorum());
            quorum.remove("two_node");
            corosync = corosync.withQuorum(quorum);
        }
        return new Cluster(keepsName ? old.name() : fresh.name(), corosync, sbd(old, fresh), cib.properties(), cib.resourceDefaults(),
                cib.operationDefaults(), cib.validateWith(), cib.cibAttributes(), cib.sections(),
                imported.hasCib() ? unsaid.stillUnknown(existing.topology()) : old.unknown().stream()
                        .filter(part -> part != ClusterPart.QUORUM_DEVICES && (part != ClusterPart.NODES || !listsNodes())).toList(),
                cib.importedCib());
    }

    /// What is written on the disks stands in no file of a node.
    private static Optional<Sbd> sbd(Cluster old, Cluster fresh) {
        return fresh.sbd().map(now -> old.sbd().filter(known -> known.disks().equals(now.disks()))
                .map(known -> known.withOptions(now.options())).orElse(now)).or(old::sbd);
    }

    private static Map<String, String> overlaid(Map<String, String> old, Map<String, String> fresh) {
        Map<String, String> options = new LinkedHashMap<>(old);
        options.putAll(fresh);
        return options;
    }

    /// that of the file, with the ids that its nodes have here, and with what only the design knows kept out of it
    private String layout(Cluster fresh, String oldName) {
        String text = LayoutText.withIds(fresh.corosync().layout(), id -> Optional.ofNullable(nodes.get(id)).map(ClusterNode::id).orElse(id));
        for (ClusterNode node : imported.design().topology().all(ClusterNode.class).toList()) {
            Optional<String> known = nodes.get(node.id()).nodeId();
            if (node.nodeId().isEmpty() && known.isPresent()) {
                text = LayoutText.implying(text, nodes.get(node.id()).id(), "nodeid", known.get());
            }
            if (NodeMatch.isUnnamed(node) && !nodes.get(node.id()).name().equals(node.name())) {
                text = LayoutText.implying(text, nodes.get(node.id()).id(), "name", nodes.get(node.id()).name());
            }
        }
        return fresh.name().isEmpty() && !oldName.isEmpty() ? LayoutText.implying(text, "totem.cluster_name", oldName) : text;
    }

    private static Corosync withNetworks(Corosync old, Corosync fresh) {
        Map<Integer, Optional<ElementId>> networks = new HashMap<>();
        old.links().forEach(link -> networks.put(link.number(), link.network()));
        return fresh.withLinks(fresh.links().stream().map(link ->
                new Corosync.Link(link.number(), networks.getOrDefault(link.number(), Optional.empty()), link.options())).toList());
    }

    /// What identifies an element of the cluster in its files: kind and name, and a count where these repeat.
    private static final class Keys {

        private final Map<String, Integer> seen = new HashMap<>();

        /// @param name what the files call it
        String next(ClusterElement element, String name) {
            String key = kind(element) + ":" + (element instanceof QuorumDevice ? "" : name);
            return key + ":" + seen.merge(key, 1, Integer::sum);
        }
    }

    /// the word that messages use for a kind
    static String kind(ClusterElement element) {
        return switch (element) {
            case ClusterNode _ -> "Node";
            case Resource _ -> Term.RESOURCE.title();
            case Constraint _ -> Term.CONSTRAINT.title();
            case Unmodelled unmodelled -> "Object in " + unmodelled.section();
            default -> Term.of(element).title();
        };
    }
}
