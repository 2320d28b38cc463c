package org.quorate.app.panel.inspector.form;

import static org.quorate.app.panel.inspector.editor.Form.section;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.OptionCatalogue;
import org.quorate.agents.SecretParameters;
import org.quorate.app.panel.inspector.editor.Codec;
import org.quorate.app.panel.inspector.editor.Controls;
import org.quorate.app.panel.inspector.editor.EditorType;
import org.quorate.app.panel.inspector.editor.Editors;
import org.quorate.app.panel.inspector.editor.Field;
import org.quorate.app.panel.inspector.editor.Form;
import org.quorate.app.panel.inspector.editor.ListEditor;
import org.quorate.app.panel.inspector.editor.OptionalEditor;
import org.quorate.app.panel.inspector.editor.Patterns;
import org.quorate.app.panel.inspector.editor.RecordEditor;
import org.quorate.app.panel.inspector.editor.VariantEditor;
import org.quorate.app.panel.inspector.parameter.AgentEditor;
import org.quorate.app.panel.inspector.parameter.CorosyncOptions;
import org.quorate.app.panel.inspector.parameter.KnownOptions;
import org.quorate.app.panel.inspector.parameter.KnownParameters;
import org.quorate.app.panel.inspector.parameter.ValueText;
import org.quorate.app.widget.words.XmlMask;
import org.quorate.fencing.FenceTargets;
import org.quorate.model.Clone;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.FencingLevel;
import org.quorate.model.Foreign;
import org.quorate.model.Group;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.NvSet;
import org.quorate.model.Pdu;
import org.quorate.model.PowerFeed;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Rack;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Replica;
import org.quorate.model.Site;
import org.quorate.model.Template;
import org.quorate.model.Topology;
import org.quorate.model.TypicalTimes;
import org.quorate.model.Unmodelled;
import org.quorate.model.Value;
import org.quorate.model.VirtualMachine;

/// Forms of nodes, resources and fencing.
final class ClusterForms {

    private static final String[] META = {"target-role", "is-managed", "maintenance", "migration-threshold", "failure-timeout", "resource-stickiness",
        "priority", "multiple-active", "allow-migrate", "remote-node", "remote-addr", "remote-port", "remote-connect-timeout", "critical"};
    private static final String[] FENCE = {"ip", "username", "password", "plug", "lanplus", FenceTargets.HOST_LIST, FenceTargets.HOST_MAP, "pcmk_host_check",
        "pcmk_delay_base", "pcmk_delay_max", "pcmk_reboot_action", "pcmk_reboot_timeout", "pcmk_action_limit"};
    static final String DESCRIPTION = "Free text that describes this object. Pacemaker ignores it.";
    static final Field NAME = Field.of("name", "Name", Editors.required("A name")).help("Name in the cluster configuration. Renaming also updates all references.");
    private static final Field AGENT =
            Field.of("agent", "Agent", AgentEditor.type()).help("Agent that starts, stops and monitors the resource, as class:provider:type");
    private static final Field PLATFORM = Field.of("platform", "OS and architecture", Editors.optionalText("unknown"))
            .help("Architecture, operating system and Pacemaker version. Use identical text for identical nodes.");
    static final Form.Section RAW = section("Preserved XML", Field.of("foreign", "", Editors.foreign())).when(record -> !Components.get(record, "foreign").equals(Foreign.NONE));

    private ClusterForms() {
    }

    static List<Form<?>> all() {
        return List.of(times(), node(), entry(), quorumDevice(), primitive(), wiring(), template(), group(), copies(), replica(), level(), nodeTarget(), patternTarget(),
                attributeTarget(), unmodelled(), SetForms.set(), SetForms.pair(), SetForms.operation(), SetForms.operationSet());
    }

    private static Form<ClusterNode> node() {
        return new Form<>(ClusterNode.class, List.of(
                Form.general(NAME),
                section("Corosync addresses",
                        Field.of("addresses", "", Editors.texts("address")).help("One IP address or host name per Corosync link, in link order")),
                sets("Node attributes", "attributes", SetForms.sets("standby", "maintenance")),
                capacity("cpu", "memory", "hv_memory"),
                Form.advanced(
                        Field.of("machine", "Host or VM", Controls.reference("unknown", Host.class, VirtualMachine.class)).help("Host or virtual machine on which this node runs"),
                        Field.of("nodeId", "Node ID", Editors.optionalText("assigned on export")).help("Corosync nodeid. It must not change while the node is in the cluster."),
                        Field.of("votes", "Quorum votes", Editors.optional(Codec.number(0, 255, ""), "1 (default)")).help("Number of quorum votes of this node"),
                        PLATFORM,
                        Field.of("corosync", "Other Corosync options of this node", CorosyncOptions.of("nodelist.node")).help("Other options in this node's nodelist entry in corosync.conf"),
                        Field.of("deviations", "corosync.conf differences", Editors.texts("differing option")).help("Imported options whose value differs in this node's corosync.conf")).folded(),
                RAW));
    }

    private static Form<RemoteNodeEntry> entry() {
        return new Form<>(RemoteNodeEntry.class, List.of(
                Form.general(NAME),
                section("Node attributes", Field.of("attributes", "", SetForms.sets("standby", "maintenance"))),
                capacity("cpu", "memory"),
                section("Platform", PLATFORM),
                RAW));
    }

    /// It joins the section of the same title of the node's host or VM.
    private static Form.Section capacity(String... usual) {
        return section("Capacity", Field.of("utilization", "Utilization attributes", SetForms.sets(usual))
                .help("Capacity that the node offers to resources, as Pacemaker knows it"));
    }

    private static Form<QuorumDevice> quorumDevice() {
        return new Form<>(QuorumDevice.class, List.of(
                Form.general(NAME,
                        Field.of("place", "Location", Controls.reference("unknown", Site.class, Rack.class, Machine.class)).help("Location of the qnetd host"),
                        Field.of("model", "Quorum device model", Editors.suggesting(Codec.required("A model"), "net", "net")).help("Corosync supports only net, which connects to a qnetd host")),
                section("qnetd", Field.of("net", "", CorosyncOptions.of("quorum.device.net"))),
                section("corosync-qdevice options", Field.of("options", "", CorosyncOptions.of("quorum.device"))),
                section("Health checks for the vote (heuristics)", Field.of("heuristics", "", CorosyncOptions.of("quorum.device.heuristics")))));
    }

    private static Form<Primitive> primitive() {
        EditorType<List<NvSet>> parameters = KnownParameters.headed("parameter", KnownOptions::parameters, SetForms.sets(FENCE));
        return new Form<>(Primitive.class, List.of(
                Form.general(NAME, AGENT),
                sets("Parameters", "instanceAttributes", parameters).asParameters().when(ClusterForms::isNoFenceDevice),
                sets("", "instanceAttributes", parameters).asParameters().when(ClusterForms::isFenceDevice),
                section("Device power and network", Field.of("wiring", "", OptionalEditor.of(RecordEditor.of(wiring()), "power and network data",
                        context -> Optional.of(new Primitive.Wiring(Optional.empty(), Optional.empty(), Optional.empty()))))).when(ClusterForms::isFenceDevice),
                section("Operations", Field.of("operationSet", "", SetForms.operations()))
                        .counting(record -> ((Primitive) record).operations().size()).folded(),
                sets("Meta attributes", "metaAttributes", KnownParameters.of("meta attribute", KnownOptions::meta, SetForms.sets(META))).folded(),
                sets("Utilization", "utilization", SetForms.sets("cpu", "memory", "hv_memory"))
                        .when(ClusterForms::isNoFenceDevice).folded(),
                section("Typical times", Field.of("times", "", RecordEditor.of(times()))).when(ClusterForms::isNoFenceDevice).folded(),
                Form.advanced(
                        Field.of("template", "Resource template", Editors.naming(Codec.TEXT.optional(), "none", Suggestions::templates))
                                .help("The resource inherits the template's agent, and every setting that the resource does not override"),
                        Field.of("description", "Description", Editors.optionalText("none")).help(DESCRIPTION),
                        Field.of("machine", "Host or VM", Controls.reference("none", VirtualMachine.class, Host.class))
                                .help("The VM that this resource starts, or the host or VM that it connects to"),
                        Field.of("instanceAttributes", "Parameters as text", Controls.readOnly(ClusterForms::text)).help("Passwords are hidden")).folded(),
                RAW));
    }

    private static Form<TypicalTimes> times() {
        EditorType<Optional<Integer>> seconds = Editors.optional(Codec.number(0, 86_400, "s"), "not measured");
        return new Form<>(TypicalTimes.class, List.of(section("",
                Field.of("start", "Start time", seconds).help("Typical duration of a start, including recovery after a crash"),
                Field.of("stop", "Stop time", seconds).help("Typical duration of a stop"),
                Field.of("promote", "Promote time", seconds).help("Typical duration of a promotion during a failover"),
                Field.of("demote", "Demote time", seconds).help("Typical duration of a demotion"),
                Field.of("migrate", "Migration time", seconds).help("Typical duration of a live migration"),
                Field.of("boot", "Boot time", seconds).help("For a VM: time from the end of its start until its system serves"),
                Field.of("grace", "Grace period", seconds).help("Time for which clients still wait after the start, as with NFS"))));
    }

    /// A section for sets of name/value pairs. Its heading counts the pairs.
    private static Form.Section sets(String title, String component, EditorType<List<NvSet>> editor) {
        return section(title, Field.of(component, "", editor))
                .counting(record -> ((List<?>) Components.get(record, component)).stream().mapToInt(set -> ((NvSet) set).pairs().size()).sum());
    }

    private static boolean isNoFenceDevice(Record record, Topology topology) {
        return !isFenceDevice(record, topology);
    }

    private static boolean isFenceDevice(Record record, Topology topology) {
        return record instanceof Primitive primitive && topology.isFenceDevice(primitive);
    }

    /// `ip=10.0.9.11`, one a line, without passwords
    private static String text(List<NvSet> sets) {
        String text = sets.stream().flatMap(set -> set.pairs().stream()).map(pair -> pair.name() + "=" + switch (pair.value()) {
            case Value.Text(String plain) -> SecretParameters.isSecret(pair.name()) ? ValueText.MASK : plain;
            case Value.Secret(String secret) -> "{secret: " + secret + "}";
            case Value.Shared(String other) -> "{same as " + other + "}";
            case Value.Absent _ -> "";
        }).collect(Collectors.joining("\n"));
        return text.isEmpty() ? "no parameters" : text;
    }

    private static Form<Primitive.Wiring> wiring() {
        return Form.of(Primitive.Wiring.class,
                Field.of("unit", "Controlled hardware", Controls.reference("BMC of the target", Pdu.class, Machine.class)).help("Hardware that the fence agent controls"),
                Field.of("power", "Power source", Controls.reference("same as the device", Pdu.class, PowerFeed.class)).help("Fencing fails if this power source is down"),
                Field.of("port", "Network connection", PhysicalForms.optionalPort()).help("Network and switch through which the nodes reach the fence device. Fencing fails if either is down."));
    }

    private static Form<Template> template() {
        return new Form<>(Template.class, List.of(
                Form.general(NAME,
                        Field.of("agent", "Agent", AgentEditor.type()).help("Agent of every primitive that uses this template"),
                        Field.of("description", "Description", Editors.optionalText("none")).help(DESCRIPTION)),
                section("Parameters", Field.of("instanceAttributes", "", KnownParameters.of("parameter", KnownOptions::parameters, SetForms.sets()))),
                section("Meta attributes", Field.of("metaAttributes", "", KnownParameters.of("meta attribute", KnownOptions::meta, SetForms.sets(META)))),
                section("Operations", Field.of("operationSet", "", SetForms.operations())),
                section("Utilization", Field.of("utilization", "", SetForms.sets("cpu", "memory", "hv_memory"))),
                RAW));
    }

    private static Form<Group> group() {
        return new Form<>(Group.class, List.of(
                Form.general(NAME),
                section("Members (in start order)", Field.of("members", "", Editors.names("member", Suggestions::primitives))),
                sets("Meta attributes", "metaAttributes", KnownParameters.of("meta attribute",
                        (_, _, _) -> OptionCatalogue.GROUP_META.all(), SetForms.sets(META))).folded(),
                Form.advanced(Field.of("description", "Description", Editors.optionalText("none")).help(DESCRIPTION),
                        Field.of("instanceAttributes", "Group parameters", SetForms.sets()).help("Parameters that the members inherit")).folded(),
                RAW));
    }

    private static Form<Clone> copies() {
        return new Form<>(Clone.class, List.of(
                Form.general(NAME),
                section("Replicas", Field.of("replicas", "", ListEditor.ofRecords("replica", replica(), _ -> Optional.of(Replica.on("")),
                        replica -> !replica.node().isBlank())))
                        .when(record -> record instanceof Clone clone && (clone.isPromotable() || !clone.replicas().isEmpty())),
                sets("Clone meta attributes", "metaAttributes", KnownParameters.of("meta attribute",
                        (_, _, _) -> OptionCatalogue.CLONE_META.all(), SetForms.sets())).folded(),
                Form.advanced(
                        Field.of("child", "Cloned resource", Editors.naming(Codec.required("A resource"), "", Suggestions::clonable)).help("Primitive or group to clone"),
                        Field.of("master", "", Controls.flag("Legacy <master> syntax")).help("Old syntax for a promotable clone. Pacemaker 3.0 does not support it."),
                        Field.of("description", "Description", Editors.optionalText("none")).help(DESCRIPTION),
                        Field.of("instanceAttributes", "Clone parameters", SetForms.sets()).help("Parameters that the cloned resource inherits")).folded(),
                RAW));
    }

    private static Form<Replica> replica() {
        List<Optional<Replica.Mode>> modes = Stream.concat(Stream.of(Optional.<Replica.Mode>empty()), Stream.of(Replica.Mode.values()).map(Optional::of)).toList();
        return Form.of(Replica.class,
                Field.inRow("node", "Node", Editors.naming(Codec.required("A node"), "node", Suggestions::nodes)).help("Node that holds this replica"),
                Field.of("primary", "Primary", Controls.flag("before any failure")).help("Predictions start with this replica promoted"),
                Field.of("mode", "Mode", Controls.choice(modes, mode -> mode.map(each -> each.name().toLowerCase(Locale.ROOT)).orElse("not specified")))
                        .help("Replication mode that is configured in the database. A witness holds no data."),
                Field.of("site", "HANA site", Editors.optionalText("none")).help("List the master name server of a site before its workers"));
    }

    private static Form<FencingLevel> level() {
        return new Form<>(FencingLevel.class, List.of(
                Form.general(NAME),
                section("Fencing level",
                        Field.of("target", "Nodes to fence", target()).help("Nodes that this fencing level applies to"),
                        Field.of("index", "Level", Editors.suggesting(Codec.required("A level"), "1", "1", "2", "3")).help("Pacemaker tries the levels in ascending order until one succeeds"),
                        Field.of("devices", "Fence devices (all must succeed)", Editors.names("device", Suggestions::fenceDevices)).help("Pacemaker runs the devices in order. The level fails if any device fails.")),
                RAW));
    }

    private static EditorType<FencingLevel.Target> target() {
        return VariantEditor.of(List.of(
                new VariantEditor.Variant<>("a node", FencingLevel.NodeTarget.class, RecordEditor.of(nodeTarget()),
                        context -> new FencingLevel.NodeTarget(Suggestions.nodes(context.topology().get()).stream().findFirst().orElse("node1"))),
                new VariantEditor.Variant<>("nodes by pattern", FencingLevel.PatternTarget.class, RecordEditor.of(patternTarget()),
                        context -> new FencingLevel.PatternTarget("^node[0-9]+$")),
                new VariantEditor.Variant<>("nodes by attribute", FencingLevel.AttributeTarget.class, RecordEditor.of(attributeTarget()),
                        context -> new FencingLevel.AttributeTarget("rack", "a"))));
    }

    private static Form<FencingLevel.NodeTarget> nodeTarget() {
        return Form.of(FencingLevel.NodeTarget.class, Field.of("node", "Node", Editors.naming(Codec.required("A node"), "", Suggestions::nodes)).help("Name of the node"));
    }

    private static Form<FencingLevel.PatternTarget> patternTarget() {
        return Form.of(FencingLevel.PatternTarget.class, Field.of("regex", "Node name pattern", Editors.line(Patterns.REGEX, "")).help("Regular expression that matches node names"));
    }

    private static Form<FencingLevel.AttributeTarget> attributeTarget() {
        return Form.of(FencingLevel.AttributeTarget.class,
                Field.of("attribute", "Node attribute", Editors.required("An attribute")).help("Name of a node attribute"),
                Field.of("value", "Value", Editors.text("")).help("The level applies to nodes where the attribute has this value"));
    }

    private static Form<Unmodelled> unmodelled() {
        return new Form<>(Unmodelled.class, List.of(section("Preserved XML", NAME,
                Field.of("section", "CIB section", Controls.<String>readOnly(text -> text)).help("CIB section that contains this XML"),
                Field.of("xml", "XML", Controls.<String>readOnly(XmlMask::of)).help("XML that Quorate cannot edit. It is exported unchanged. Passwords are hidden here."))));
    }
}
