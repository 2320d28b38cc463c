package org.quorate.designfile;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.designfile.form.FormatVersion;
import org.quorate.designfile.form.Reading;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.model.AclGroup;
import org.quorate.model.AclRole;
import org.quorate.model.AclTarget;
import org.quorate.model.Alert;
import org.quorate.model.Cluster;
import org.quorate.model.ClusterElement;
import org.quorate.model.ClusterNode;
import org.quorate.model.ClusterPart;
import org.quorate.model.Constraint;
import org.quorate.model.Corosync;
import org.quorate.model.Design;
import org.quorate.model.Diagram;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;
import org.quorate.model.FencingLevel;
import org.quorate.model.Host;
import org.quorate.model.Info;
import org.quorate.model.Intentions;
import org.quorate.model.Network;
import org.quorate.model.Note;
import org.quorate.model.NvSet;
import org.quorate.model.Pdu;
import org.quorate.model.PowerFeed;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Rack;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Resource;
import org.quorate.model.Sbd;
import org.quorate.model.Scenario;
import org.quorate.model.ServiceGoal;
import org.quorate.model.Settings;
import org.quorate.model.SharedStorage;
import org.quorate.model.Site;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.Tag;
import org.quorate.model.Template;
import org.quorate.model.Topology;
import org.quorate.model.Unmodelled;
import org.quorate.model.VirtualMachine;

/// A design in the shape of the file: elements by their kinds, those of one CIB section in one list, in their order.
///
/// @param quorate the version of the file format
record DesignDocument(int quorate, Info design, Intentions intentions, List<ServiceGoal> goals, Physical topology, Configuration cluster,
                      Map<ElementId, Diagram.Spot> diagram, Settings settings, List<Scenario> scenarios) {

    /// The machine room.
    record Physical(List<Site> sites, List<SiteLink> siteLinks, List<Rack> racks, List<PowerFeed> feeds, List<Pdu> pdus, List<Network> networks,
                    List<Switch> switches, List<SharedStorage> storage, List<Host> hosts, List<VirtualMachine> virtualMachines, List<Note> notes) {

        static final Physical NONE = new Physical(List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(),
                List.of(), List.of(), List.of());

        private static Physical of(Elements all) {
            return new Physical(all.of(Site.class).toList(), all.of(SiteLink.class).toList(), all.of(Rack.class).toList(),
                    all.of(PowerFeed.class).toList(), all.of(Pdu.class).toList(), all.of(Network.class).toList(), all.of(Switch.class).toList(),
                    all.of(SharedStorage.class).toList(), all.of(Host.class).toList(), all.of(VirtualMachine.class).toList(),
                    all.of(Note.class).toList());
        }

        private List<List<? extends Element>> lists() {
            return List.of(sites, siteLinks, racks, feeds, pdus, networks, switches, storage, hosts, virtualMachines, notes);
        }
    }

    /// The cluster's configuration.
    ///
    /// @param other the objects of CIB sections that the model does not know
    record Configuration(String name, boolean importedCib, Optional<String> validateWith, Map<String, String> cibAttributes,
                         List<String> sections, List<ClusterPart> unknown, Corosync corosync,
                         List<QuorumDevice> quorumDevices, Optional<Sbd> sbd, List<ClusterElement> nodes, List<NvSet> properties,
                         List<NvSet> resourceDefaults, List<NvSet> operationDefaults, List<ClusterElement> resources,
                         List<ClusterElement> constraints, Optional<HostFencing> fencing, List<ClusterElement> fencingLevels, List<ClusterElement> tags,
                         List<ClusterElement> acls, List<ClusterElement> alerts, List<Unmodelled> other) {

        static final Configuration NONE = of(Topology.EMPTY);

        private static Configuration of(Topology topology) {
            Cluster cluster = topology.cluster();
            return new Configuration(cluster.name(), cluster.importedCib(), cluster.validateWith(), cluster.cibAttributes(),
                    cluster.sections(), cluster.unknown(), cluster.corosync(),
                    topology.all(QuorumDevice.class).toList(), cluster.sbd(),
                    section(topology, "nodes", each -> each instanceof ClusterNode || each instanceof RemoteNodeEntry),
                    cluster.properties(), cluster.resourceDefaults(), cluster.operationDefaults(),
                    section(topology, "resources", each -> each instanceof Resource || each instanceof Template),
                    section(topology, "constraints", Constraint.class::isInstance),
                    Optional.empty(),
                    section(topology, "fencing-topology", FencingLevel.class::isInstance),
                    section(topology, "tags", Tag.class::isInstance),
                    section(topology, "acls", each -> each instanceof AclRole || each instanceof AclTarget || each instanceof AclGroup),
                    section(topology, "alerts", Alert.class::isInstance),
                    topology.all(Unmodelled.class).filter(each -> !SECTIONS.contains(each.section())).toList());
        }

        private static List<ClusterElement> section(Topology topology, String section, Predicate<ClusterElement> typed) {
            return topology.all(ClusterElement.class)
                    .filter(each -> typed.test(each) || each instanceof Unmodelled object && object.section().equals(section)).toList();
        }

        private Cluster cluster() {
            return new Cluster(name, corosync, sbd, properties, resourceDefaults, operationDefaults, validateWith, cibAttributes, sections,
                    unknown, importedCib);
        }

        private List<List<? extends Element>> lists() {
            return List.of(nodes, quorumDevices, resources, constraints, fencingLevels, tags, acls, alerts, other);
        }
    }

    private static final List<String> SECTIONS = List.of("nodes", "resources", "constraints", "fencing-topology", "tags", "acls", "alerts");

    /// @param shortForms what the text said once for several elements, and what followed from others
    record Read(Design design, ShortForms shortForms) {
    }

    static DesignDocument of(Design design) {
        Topology topology = design.topology();
        return new DesignDocument(FormatVersion.CURRENT, design.info(), topology.intentions(), design.goals(), Physical.of(topology.elements()), Configuration.of(topology),
                design.diagram().spots(), design.settings(), design.scenarios());
    }

    private Elements elements() {
        List<Element> elements = new ArrayList<>();
        topology.lists().forEach(elements::addAll);
        cluster.lists().forEach((Collection<? extends Element> list) -> elements.addAll(list));
        return Elements.of(elements);
    }

    /// @param reading has read the document
    /// @throws IllegalArgumentException if two elements have one id
    Read toDesign(Reading reading) {
        Topology written = new Topology(elements(), cluster.cluster(), intentions);
        Map<ElementId, Mapping> texts = reading.elements();
        NodesByHost.Completed completed = !reading.hasShortForms() ? new NodesByHost.Completed(written, Set.of())
                : NodesByHost.completed(written, node -> texts.get(node.id()).names());
        List<Primitive> placed = !reading.hasShortForms() ? List.of()
                : MachinesByName.completed(completed.topology(), primitive -> texts.get(primitive.id()).names());
        Topology onMachines = with(completed.topology(), placed);
        List<Primitive> operated = !reading.hasShortForms() ? List.of()
                : OperationsByAgent.completed(onMachines, primitive -> texts.get(primitive.id()).names());
        Topology complete = with(onMachines, operated);
        List<Primitive> resources = Stream.concat(placed.stream(), operated.stream()).toList();
        List<ClusterElement> fencing = cluster.fencing().map(each -> each.elements(complete)).orElse(List.of());
        Topology whole = fencing.isEmpty() ? complete
                : complete.withElements(Elements.of(Stream.concat(fencing.stream(), complete.elements().stream()).toList()));
        Design made = new Design(design, whole, new Diagram(diagram), settings, scenarios, goals);
        return new Read(fencing.isEmpty() ? made : made.withTopology(whole.withElements(of(made).elements())),
                new ShortForms(reading.members(), Stream.concat(completed.nodes().stream(), resources.stream().map(Primitive::id)).collect(Collectors.toSet()),
                        fencing.stream().map(Element::id).collect(Collectors.toSet()), cluster.fencing()));
    }

    private static Topology with(Topology topology, List<Primitive> resources) {
        return resources.isEmpty() ? topology : topology.withElements(topology.elements().with(resources));
    }
}
