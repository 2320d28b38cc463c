package org.quorate.designfile;

import java.util.List;
import java.util.Optional;
import org.quorate.agents.AgentCatalogue;
import org.quorate.designfile.form.Choice;
import org.quorate.designfile.form.Definitions;
import org.quorate.designfile.form.Field;
import org.quorate.designfile.form.Form;
import org.quorate.designfile.form.Forms;
import org.quorate.designfile.form.Reading;
import org.quorate.designfile.form.RecordForm;
import org.quorate.designfile.form.Remark;
import org.quorate.designfile.form.Schema;
import org.quorate.designfile.yaml.Node;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Scalar;
import org.quorate.finding.Similar;
import org.quorate.model.AgentName;
import org.quorate.model.Clone;
import org.quorate.model.ClusterElement;
import org.quorate.model.Group;
import org.quorate.model.Machine;
import org.quorate.model.Numbers;
import org.quorate.model.Operation;
import org.quorate.model.Operations;
import org.quorate.model.Pdu;
import org.quorate.model.Primitive;
import org.quorate.model.Replica;
import org.quorate.model.Template;
import org.quorate.model.TypicalTimes;

/// Resources.
final class ResourceForms {

    private static final Field<?> DESCRIPTION = Field.optional("description", Forms.TEXT, "A free-text description.");
    private static final Field<?> PARAMETERS = NvForms.field("instanceAttributes", "The parameters (instance attributes).").as("parameters");
    private static final Field<?> META = NvForms.field("metaAttributes", "The meta attributes.").as("meta");

    private static final RecordForm<Operation> OPERATION = RecordForm.of(Operation.class, "an operation", "An operation of a primitive.",
            Field.required("name", Forms.TEXT, "The action, such as `monitor`, `start` or `stop`."),
            Field.withDefault("interval", Forms.TEXT, "0s", "The interval, with its unit: 30s. The default, 0s, is for non-recurring operations."),
            new OperationOptions(),
            NvForms.field("attributes", "The instance attributes of the operation, such as `OCF_CHECK_LEVEL`."),
            NvForms.field("meta", "The meta attributes of the operation."),
            Field.optional("id", Forms.TEXT, "The CIB ID, if it differs from the generated ID."),
            NvForms.FOREIGN);

    private static final RecordForm<Operations> ALL_OPERATIONS = RecordForm.of(Operations.class, "operations", "Operations with their CIB ID.",
            Field.optional("id", Forms.TEXT, "The CIB ID."),
            Field.optional("reference", Forms.TEXT, "The CIB ID of other operations to reuse (id-ref). Other keys must then be omitted.").as("sameAs"),
            Field.list("list", OPERATION, "The operations."));

    private static final Field<Operations> OPERATIONS = Field.withDefault("operationSet", new OperationsForm(), Operations.NONE,
            "The complete list of operations. If omitted, the operations that the agent recommends apply (since format version 2).").as("operations");

    private static final RecordForm<Primitive.Wiring> WIRING = RecordForm.of(Primitive.Wiring.class, "a wiring",
            "The power and network connections of a fence device.",
            Field.optional("unit", Forms.reference(Pdu.class, Machine.class), "The hardware that the fence agent controls, if it is not the target's BMC."),
            Field.optional("power", PhysicalForms.POWER, "The PDU or power feed. Default: the power source of `unit`."),
            Field.optional("port", PhysicalForms.PORT, "The network connection. Default: the connection of `unit`."));

    private static final Form<Integer> SECONDS = Forms.scalar("a whole number of seconds, 0 or more",
            text -> Numbers.integer(text).filter(seconds -> seconds >= 0), Scalar::bare, Schema.type("integer").with("minimum", 0));

    private static final RecordForm<TypicalTimes> TIMES = RecordForm.of(TypicalTimes.class, "times", "The typical durations of operations.",
            Field.optional("start", SECONDS, "The typical start time, in seconds."),
            Field.optional("stop", SECONDS, "The typical stop time, in seconds."),
            Field.optional("promote", SECONDS, "The typical promote time, in seconds."),
            Field.optional("demote", SECONDS, "The typical demote time, in seconds."),
            Field.optional("migrate", SECONDS, "The typical time of a live migration, in seconds."),
            Field.optional("boot", SECONDS, "The seconds from the end of a VM's start until its system serves. Default: 35."),
            Field.optional("grace", SECONDS, "The seconds for which clients still wait after the start. Default: that of the agent."));

    private static final RecordForm<Primitive> PRIMITIVE = RecordForm.element(Primitive.class, "primitive",
            "A single resource: a service, a virtual machine, a remote node's connection, a fence device.",
            Field.withDefault("agent", new AgentForm(), AgentName.OF_TEMPLATE,
                    "The agent: `ocf:heartbeat:IPaddr2`, `systemd:httpd`, `stonith:fence_ipmilan`. Default: the agent of the template."),
            Field.optional("template", Forms.TEXT, "The name of the resource template. The primitive inherits every setting that it does not specify.").as("from"),
            DESCRIPTION,
            Field.optional("machine", Forms.reference(Machine.class), "The virtual machine that the resource starts, or the host or virtual machine that it connects to."),
            PARAMETERS, META,
            NvForms.field("utilization", "The capacity that the resource requires (utilization attributes)."),
            OPERATIONS,
            Field.withDefault("times", TIMES, TypicalTimes.UNKNOWN, "The typical durations of operations, for predictions."),
            Field.optional("wiring", WIRING, "The power and network connections of a fence device."),
            new Remark(NodesByHost.AS_WRITTEN, "Whether an omitted `machine` means none. Otherwise, a remote or guest node uses the host or virtual machine "
                    + "of the same name (since format version 2)."),
            NvForms.FOREIGN).inLines();

    private static final RecordForm<Group> GROUP = RecordForm.element(Group.class, "group", "Resources that run together, started in order.",
            DESCRIPTION,
            Field.list("members", Forms.TEXT, "The names of the member primitives, in start order."),
            PARAMETERS, META, NvForms.FOREIGN);

    private static final RecordForm<Replica> REPLICA = RecordForm.of(Replica.class, "a replica", "The copy of a promotable clone's data on one node.",
            Field.required("node", Forms.TEXT, "The name of the node."),
            Field.flag("primary", "Whether this replica is promoted before any failure."),
            Field.optional("mode", Forms.word(Replica.Mode.class), "The replication mode. A witness holds no data."),
            Field.optional("site", Forms.TEXT, "The SAP HANA site. List the master name server of a site before its workers."));

    private static final RecordForm<Clone> CLONE = RecordForm.element(Clone.class, "clone", "A resource that runs on several nodes.",
            DESCRIPTION,
            Field.required("child", Forms.TEXT, "The name of the primitive or group that is cloned.").as("of"),
            PARAMETERS, META,
            Field.flag("master", "Whether the CIB uses the legacy `<master>` element, which Pacemaker 3.0 does not support."),
            Field.list("replicas", REPLICA, "The replication settings of a promotable clone. Predictions use them; they are not exported."),
            NvForms.FOREIGN);

    private static final RecordForm<Template> TEMPLATE = RecordForm.element(Template.class, "template", "A resource template: settings that several primitives share.",
            Field.required("agent", new AgentForm(), "The agent."),
            DESCRIPTION, PARAMETERS, META,
            NvForms.field("utilization", "The capacity that each resource requires (utilization attributes)."),
            OPERATIONS, NvForms.FOREIGN).inLines();

    static final Choice<ClusterElement> RESOURCES = Choice.of(PRIMITIVE, GROUP, CLONE, BundleForms.BUNDLE, TEMPLATE, NodeForms.unmodelled("resources"));

    private ResourceForms() {
    }

    /// A list where there is nothing else to say.
    private record OperationsForm() implements Form<Operations> {

        private static final Form<List<Operation>> LIST = Forms.list(OPERATION);

        @Override
        public Optional<Operations> read(Node node, String what, Reading reading) {
            return node instanceof Mapping ? ALL_OPERATIONS.read(node, what, reading) : LIST.read(node, what, reading).map(Operations::of);
        }

        @Override
        public Node write(Operations operations) {
            return operations.equals(Operations.of(operations.list())) ? LIST.write(operations.list()) : ALL_OPERATIONS.write(operations);
        }

        @Override
        public Schema schema(Definitions definitions) {
            return Schema.oneOf(LIST.schema(definitions), ALL_OPERATIONS.schema(definitions));
        }
    }

    /// An agent as one text, or in its parts where the text would say another thing.
    private record AgentForm() implements Form<AgentName> {

        private static final RecordForm<AgentName> PARTS = RecordForm.of(AgentName.class, "an agent", "An agent, specified by class, provider and type.",
                Field.required("standard", Forms.TEXT, "`ocf`, `systemd`, `lsb`, `service` or `stonith`."),
                Field.optional("provider", Forms.TEXT, "The provider; only with `ocf`."),
                Field.required("type", Forms.TEXT, "The name of the agent."));

        @Override
        public Optional<AgentName> read(Node node, String what, Reading reading) {
            if (node instanceof Mapping) {
                return PARTS.read(node, what, reading);
            }
            Optional<AgentName> agent = node instanceof Scalar scalar && scalar.text().contains(":") ? Optional.of(AgentName.parse(scalar.text())) : Optional.empty();
            if (agent.isEmpty()) {
                List<String> meant = node instanceof Scalar scalar ? meant(scalar.text()) : List.of();
                if (meant.isEmpty()) {
                    reading.unexpected(node, what, "an agent (ocf:heartbeat:IPaddr2, systemd:httpd, stonith:fence_ipmilan)");
                } else {
                    reading.problem(node, "The agent name must include its class. Did you mean " + String.join(" or ", meant) + "?");
                }
            }
            return agent;
        }

        /// The agents that pcs would find by this name alone, or by one like it.
        private static List<String> meant(String type) {
            List<AgentName> known = AgentCatalogue.bundled().entries().stream().map(AgentCatalogue.Entry::name).toList();
            Optional<String> like = Similar.to(type, known.stream().map(AgentName::type).toList());
            return known.stream().filter(each -> like.equals(Optional.of(each.type()))).map(AgentName::toString).toList();
        }

        @Override
        public Node write(AgentName agent) {
            return AgentName.parse(agent.toString()).equals(agent) ? Scalar.text(agent.toString()) : PARTS.write(agent);
        }

        @Override
        public Schema schema(Definitions definitions) {
            return Schema.oneOf(Schema.type("string").with("pattern", ":"), PARTS.schema(definitions));
        }
    }
}
