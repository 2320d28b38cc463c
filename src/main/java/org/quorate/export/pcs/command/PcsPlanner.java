package org.quorate.export.pcs.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.NodeIds;
import org.quorate.analysis.values.PacemakerValues;
import org.quorate.export.cib.CibElements;
import org.quorate.export.pcs.command.PcsPlan.Member;
import org.quorate.export.pcs.command.PcsPlan.Part;
import org.quorate.export.pcs.command.PcsPlan.Remote;
import org.quorate.finding.LeftOut;
import org.quorate.model.Alert;
import org.quorate.model.ClusterElement;
import org.quorate.model.ClusterNode;
import org.quorate.model.Constraint;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Resource;
import org.quorate.model.Tag;
import org.quorate.model.Template;
import org.quorate.model.Topology;
import org.quorate.model.Unmodelled;

/// From a topology to the plan of its script.
///
/// Resources keep the order of the document, because the order decides between nodes that are otherwise equal. What
/// refers to resources comes after them: node entries, fencing levels, tags, constraints, the rest.
public final class PcsPlanner {

    /// sections whose objects have a place among the parts
    private static final Set<String> TYPED = Set.of("resources", "constraints", "fencing-topology", "tags", "acls", "alerts");

    private final Topology topology;
    private final PcsVersion version;
    private final Facts facts;
    private final ResourceNames names;
    private final CibPieces cib;
    private final List<LeftOut> notInCib;

    /// @param topology without properties that the cluster itself writes
    /// @param exported its CIB, of which the parts are taken that pcs has no words for
    public PcsPlanner(Topology topology, CibElements exported, PcsVersion version) {
        this.topology = topology;
        this.version = version;
        cib = new CibPieces(exported.root());
        notInCib = exported.leftOut().stream().filter(left -> topology.find(left.element(), ClusterElement.class)
                .filter(element -> !(element instanceof QuorumDevice)).isPresent()).toList();
        facts = Facts.of(topology);
        names = new ResourceNames(facts.resources());
    }

    /// @param more left out by the caller
    public PcsPlan plan(List<LeftOut> more) {
        return plan(more, SetupWords::setup);
    }

    /// @param forming selects how the cluster is formed
    public PcsPlan plan(List<LeftOut> more, Function<SetupWords, Optional<PcsPlan.Setup>> forming) {
        Carried carried = new Carried(topology);
        List<Part> parts = parts().stream().filter(part -> !part.steps().isEmpty())
                .map(part -> part.withSteps(part.steps().stream().map(carried::step).toList())).toList();
        SetupWords setup = new SetupWords(topology, version);
        Optional<PcsPlan.Setup> made = forming.apply(setup);
        return new PcsPlan(topology.cluster().name(), members(), made, remotes(),
                facts.nodes().of(Node.Kind.GUEST).map(Node::name).toList(),
                parts, secrets(parts),
                Stream.of(setup.leftOut().stream(), more.stream(), carried.leftOut().stream(), notInCib.stream(), leftOut()).flatMap(left -> left).toList());
    }

    /// Returns the setup of such a plan, without planning the configuration.
    public static Optional<PcsPlan.Setup> setup(Topology topology, PcsVersion version) {
        return new SetupWords(topology, version).setup();
    }

    /// The same for a cluster that exists: the addresses of its nodes and its name may be unknown.
    public static Optional<PcsPlan.Setup> setupByNames(Topology topology, PcsVersion version) {
        return new SetupWords(topology, version).setupForRole();
    }

    private List<Part> parts() {
        PropertySteps properties = new PropertySteps(topology.cluster(), cib, facts.version());
        List<Part> parts = new ArrayList<>();
        parts.add(new Part("crm_config", "Properties and defaults", properties.properties()));
        parts.add(new Part("rsc_defaults", "Properties and defaults", properties.resourceDefaults()));
        parts.add(new Part("op_defaults", "Properties and defaults", properties.operationDefaults()));
        parts.add(new Part("resources", "Templates", topology.all(Template.class)
                .flatMap(template -> cib.insert("resources", template.name(), "templates", List.of(template.id())).stream()).toList()));
        parts.addAll(resourceParts());
        NodeSteps nodes = new NodeSteps(cib);
        parts.add(new Part("nodes", "Node attributes and utilization", Stream.concat(
                topology.all(ClusterNode.class).flatMap(node -> nodes.steps(node).stream()),
                topology.all(RemoteNodeEntry.class).flatMap(node -> nodes.steps(node).stream())).toList()));
        LevelSteps levels = new LevelSteps(facts, cib, version);
        parts.add(new Part("fencing-topology", "Fencing levels", Stream.concat(topology.all(FencingLevel.class).flatMap(level -> levels.steps(level).stream()),
                unmodelled("fencing-topology", _ -> true)).toList()));
        parts.add(new Part("tags", "Tags", tagSteps(false)));
        parts.add(new Part("constraints", "Constraints", constraintSteps()));
        parts.add(new Part("tags", "Tags of constraints", tagSteps(true)));
        AlertSteps alerts = new AlertSteps(cib);
        parts.add(new Part("alerts", "Alerts", Stream.concat(topology.all(Alert.class).flatMap(alert -> alerts.steps(alert).stream()),
                unmodelled("alerts", _ -> true)).toList()));
        parts.add(new Part("acls", "ACLs", Stream.concat(new AclSteps(topology, cib).steps(), unmodelled("acls", _ -> true)).toList()));
        topology.all(Unmodelled.class).map(Unmodelled::section).distinct().filter(section -> !TYPED.contains(section))
                .forEach(section -> parts.add(new Part(section, "Section " + section, unmodelled(section, _ -> true).toList())));
        return parts;
    }

    /// a part for each run of resources of one kind
    private List<Part> resourceParts() {
        ResourceSteps words = new ResourceSteps(topology, facts.resources(), cib, version);
        Set<ElementId> outermost = facts.resources().topLevel().map(Resource::id).collect(Collectors.toSet());
        List<Part> parts = new ArrayList<>();
        for (ClusterElement element : topology.all(ClusterElement.class).toList()) {
            List<Step> steps = switch (element) {
                case Resource resource when outermost.contains(resource.id()) -> words.steps(resource);
                case Unmodelled other when other.section().equals("resources") -> List.of(insert(other));
                default -> List.of();
            };
            if (!steps.isEmpty()) {
                append(parts, element, steps);
            }
        }
        return parts;
    }

    private void append(List<Part> parts, ClusterElement element, List<Step> steps) {
        String title = title(element);
        boolean isRemote = element instanceof Primitive primitive && PcsKind.isRemote(primitive);
        if (!parts.isEmpty() && parts.getLast().addsRemoteNodes() == isRemote && parts.getLast().title().equals(title)) {
            Part last = parts.removeLast();
            parts.add(last.withSteps(Stream.concat(last.steps().stream(), steps.stream()).toList()));
        } else {
            parts.add(new Part("resources", title, steps, isRemote));
        }
    }

    private String title(ClusterElement element) {
        return switch (element) {
            case Primitive primitive when topology.isFenceDevice(primitive) -> "Fence devices";
            case Primitive primitive when PcsKind.isRemote(primitive) -> "Remote nodes";
            case Primitive primitive when primitive.guestNode().isPresent() -> "Guest node VMs";
            default -> "Resources";
        };
    }

    private List<Step> constraintSteps() {
        ConstraintSteps words = new ConstraintSteps(topology, names, cib, version);
        return topology.all(ClusterElement.class).flatMap(element -> switch (element) {
            case Constraint constraint -> words.steps(constraint).stream();
            case Unmodelled other when other.section().equals("constraints") -> Stream.of(insert(other));
            default -> Stream.<Step>empty();
        }).toList();
    }

    private Stream<Step> unmodelled(String section, Predicate<Unmodelled> which) {
        return topology.all(Unmodelled.class).filter(other -> other.section().equals(section)).filter(which).map(PcsPlanner::insert);
    }

    private static Step insert(Unmodelled other) {
        return new Step.Insert(other.section(), other.xml(), "this object", List.of(other.id()));
    }

    /// @param ofConstraints whether those are wanted that name a constraint
    private List<Step> tagSteps(boolean ofConstraints) {
        TagSteps words = new TagSteps(names, cib);
        Set<String> constraints = topology.all(Constraint.class).map(Constraint::name).collect(Collectors.toSet());
        return Stream.concat(topology.all(Tag.class).filter(tag -> tag.references().stream().anyMatch(constraints::contains) == ofConstraints)
                .flatMap(tag -> words.steps(tag).stream()), unmodelled("tags", tag -> namesConstraint(tag) == ofConstraints)).toList();
    }

    private boolean namesConstraint(Unmodelled tag) {
        return topology.all(Constraint.class).anyMatch(constraint -> tag.xml().contains("\"" + constraint.name() + "\""));
    }

    private List<Member> members() {
        Map<ElementId, String> ids = NodeIds.of(topology);
        return topology.all(ClusterNode.class).map(node -> new Member(ids.getOrDefault(node.id(), ""), node.name(), node.id())).toList();
    }

    private List<Remote> remotes() {
        return facts.remotes().stream().filter(remote -> remote.node().kind() == Node.Kind.REMOTE).map(remote -> new Remote(remote.node().name(),
                remote.writtenAddress().orElse(remote.node().name()), remote.port(), remote.resource().id())).toList();
    }

    public static Secrets secrets(List<Part> parts) {
        return Secrets.of(parts.stream().flatMap(part -> part.steps().stream()).flatMap(PcsPlanner::texts));
    }

    private static Stream<String> texts(Step step) {
        return switch (step) {
            case Step.Say(var words, _) -> words.stream();
            case Step.Create(var words, _) -> words.stream();
            case Step.Forced forced -> forced.words().stream();
            case Step.Insert insert -> Stream.of(insert.xml());
            case Step.Replace replace -> Stream.of(replace.xml());
            case Step.Drop _ -> Stream.empty();
        };
    }

    private Stream<LeftOut> leftOut() {
        Stream<LeftOut> devices = topology.all(QuorumDevice.class).skip(1)
                .map(device -> LeftOut.of(device.id(), "Quorum device " + device.name() + ": a cluster can have only one."));
        boolean mayMissDelays = version.isSeries010() && !facts.version().isAtLeast("2.1.2");
        Stream<LeftOut> delays = topology.fenceDevices().filter(device -> mayMissDelays && PacemakerValues.hasDelayPerNode(device))
                .map(device -> LeftOut.of(device.id(), "The delays of %s: Pacemaker before 2.1.2 reads pcmk_delay_base=%s as no delay."
                        .formatted(device.name(), device.parameter("pcmk_delay_base").orElseThrow())));
        return Stream.concat(devices, delays);
    }
}
