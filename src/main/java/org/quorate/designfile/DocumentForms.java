package org.quorate.designfile;

import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.designfile.DesignDocument.Configuration;
import org.quorate.designfile.DesignDocument.Physical;
import org.quorate.designfile.form.Definitions;
import org.quorate.designfile.form.ElementList;
import org.quorate.designfile.form.Field;
import org.quorate.designfile.form.Form;
import org.quorate.designfile.form.FormatVersion;
import org.quorate.designfile.form.Forms;
import org.quorate.designfile.form.Reading;
import org.quorate.designfile.form.RecordForm;
import org.quorate.designfile.form.Schema;
import org.quorate.designfile.yaml.Node;
import org.quorate.designfile.yaml.Node.Scalar;
import org.quorate.designfile.yaml.Node.Sequence;
import org.quorate.designfile.yaml.Node.Style;
import org.quorate.model.ClusterPart;
import org.quorate.model.Corosync;
import org.quorate.model.Diagram;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Info;
import org.quorate.model.Intentions;
import org.quorate.model.Network;
import org.quorate.model.Sbd;
import org.quorate.model.Settings;
import org.quorate.model.Unmodelled;

/// The document and those of its parts that have no identity.
final class DocumentForms {

    static final RecordForm<Info> INFO = RecordForm.of(Info.class, "design", "The title, author and target versions of the design.",
            Field.withDefault("title", Forms.TEXT, "", "The title."),
            Field.withDefault("author", Forms.TEXT, "", "The author."),
            Field.withDefault("revision", Forms.TEXT, "", "The revision of the design."),
            Field.optional("pacemaker", Forms.TEXT, "The target Pacemaker version: \"2.1\" (the default), \"3.0\" or a release: \"2.1.7\"."),
            Field.optional("pcs", Forms.TEXT, "The target pcs version: \"0.10\", \"0.11\" (the default) or \"0.12\"."),
            Field.withDefault("notes", Forms.TEXT, "", "Free-text notes."),
            Field.withDefault("listedTasks", Forms.lines(new TaskForm()), List.of(), "The tasks outside the cluster.")
                    .as("outside")).inLines();

    static final RecordForm<Intentions> INTENTIONS = RecordForm.of(Intentions.class, "intentions", "The availability goals of the cluster.",
            Field.optional("survive", Forms.WHOLE_NUMBER, "The number of simultaneous cluster node failures to tolerate."),
            Field.optional("failOver", Forms.WHOLE_NUMBER, "The maximum failover time after any failure, also of a rack or site, in seconds."),
            Field.flag("liveMigration", "Whether virtual machines must support live migration."),
            Field.flag("siteFailOver", "Whether failover must be automatic when a site is lost."),
            Field.optional("guestMemory", Forms.size("MiB"), "The memory of a new guest in MiB. Default: that of most guests."),
            Field.optional("guestCpus", Forms.WHOLE_NUMBER, "The CPUs of a new guest. Default: those of most guests."),
            Field.optional("headroomNodes", Forms.WHOLE_NUMBER, "Also calculate headroom for the loss of this many nodes."),
            Field.optional("headroomRacks", Forms.WHOLE_NUMBER, "Also calculate headroom for the loss of this many racks.")).inLines();

    private static final RecordForm<Physical> TOPOLOGY = RecordForm.of(Physical.class, "topology", "The physical infrastructure.",
            list("sites", PhysicalForms.SITE, "The sites."),
            list("siteLinks", PhysicalForms.SITE_LINK, "The connections between sites."),
            list("racks", PhysicalForms.RACK, "The racks."),
            list("feeds", PhysicalForms.FEED, "The power feeds."),
            list("pdus", PhysicalForms.PDU, "The power distribution units."),
            list("networks", PhysicalForms.NETWORK, "The networks."),
            list("switches", PhysicalForms.SWITCH, "The network switches."),
            list("storage", PhysicalForms.STORAGE, "The shared storage."),
            list("hosts", PhysicalForms.HOST, "The physical hosts."),
            list("virtualMachines", PhysicalForms.VIRTUAL_MACHINE, "The virtual machines."),
            list("notes", PhysicalForms.NOTE, "Notes on the diagram.")).inLines();

    private static final RecordForm<Corosync.Link> LINK = RecordForm.of(Corosync.Link.class, "a link", "A Corosync link.",
            Field.required("number", Forms.WHOLE_NUMBER, "The link number, 0 to 7."),
            Field.optional("network", Forms.reference(Network.class), "The network that carries the link."),
            Field.texts("options", "Options of the link's `interface` section, such as `knet_link_priority` and `mcastport`."));

    private static final RecordForm<Corosync.Subsystem> SUBSYSTEM = RecordForm.of(Corosync.Subsystem.class, "a subsystem",
            "A `logger_subsys` section.",
            Field.required("name", Forms.TEXT, "The `subsys` value, such as `QUORUM` or `TOTEM`."),
            Field.texts("options", "The other options of the section."));

    private static final RecordForm<Corosync.Section> SECTION = RecordForm.of(Corosync.Section.class, "a section",
            "A corosync.conf section that has no dedicated key.",
            Field.required("path", Forms.TEXT, "The section names, joined by dots: `system`, `resources.system`."),
            Field.texts("options", "The options of the section."));

    private static final RecordForm<Corosync> COROSYNC = RecordForm.of(Corosync.class, "corosync",
            "The settings of corosync.conf, except nodes and the quorum device. Options have their Corosync names.",
            Field.optional("transport", Forms.TEXT, "`knet` (the default), `udp` or `udpu`."),
            Field.list("links", LINK, "The links."),
            Field.texts("totem", "Options of the totem section, such as `token` (in milliseconds) and `crypto_cipher`."),
            Field.texts("quorum", "Options of the quorum section, such as `two_node` and `wait_for_all`."),
            Field.texts("logging", "Options of the logging section. Default: the options that pcs writes."),
            Field.list("subsystems", SUBSYSTEM, "Logging settings for individual Corosync subsystems."),
            Field.list("sections", SECTION, "Options of every other section."),
            Field.flag("imported", "Whether corosync.conf was imported from a cluster. "
                    + "Node IDs that the design omits are then not generated."),
            Field.withDefault("layout", Forms.TEXT, "",
                    "The lines of an imported corosync.conf, with `{}` where the design holds the value. Default: the layout of pcs.")).inLines();

    private static final RecordForm<Sbd> SBD = RecordForm.of(Sbd.class, "sbd", "SBD (storage-based death). Without disks, SBD is watchdog-only.",
            Field.list("disks", Forms.TEXT, "The device paths, one to three."),
            Field.texts("options", "Options of /etc/sysconfig/sbd: `SBD_WATCHDOG_TIMEOUT`, `SBD_DELAY_START`; times in seconds."),
            Field.withDefault("header", Forms.map(key -> Optional.of(key), key -> key, Forms.WHOLE_NUMBER, Style.FLOW), Map.of(),
                    "The timeouts in the SBD disk headers, in seconds: `watchdog`, `allocate`, `loop`, `msgwait`."));

    private static final RecordForm<Unmodelled> OTHER = RecordForm.element(Unmodelled.class, "unmodelled",
            "An object in a CIB section that Quorate does not support, preserved as XML.",
            Field.required("section", Forms.TEXT, "The name of the CIB section."),
            Field.required("xml", Forms.TEXT, "The XML of the object.")).defined("UnmodelledOther");

    private static final RecordForm<Configuration> CLUSTER = RecordForm.of(Configuration.class, "cluster", "The cluster's configuration.",
            Field.withDefault("name", Forms.TEXT, "", "The name of the cluster (`cluster_name` in corosync.conf)."),
            Field.flag("importedCib", "Whether the Pacemaker configuration was imported from a cluster. "
                    + "Corosync and SBD settings that the design omits are then unknown."),
            Field.optional("validateWith", Forms.TEXT, "The schema of the CIB (validate-with). Default: the schema of the target version."),
            Field.texts("cibAttributes", "Other attributes of an imported `<cib>` element."),
            Field.list("sections", Forms.TEXT, "The sections of an imported CIB, if they differ from the usual sections or order."),
            Field.list("unknown", Forms.word(ClusterPart.class),
                    "The parts of the cluster that were missing from the import. Rules that need them are skipped."),
            Field.withDefault("corosync", COROSYNC, Corosync.DEFAULT, "The Corosync options."),
            list("quorumDevices", NodeForms.QUORUM_DEVICE, "The quorum device. Only one is used."),
            Field.optional("sbd", SBD, "The SBD settings."),
            list("nodes", NodeForms.NODES, "The cluster nodes, and the attributes of remote and guest nodes."),
            NvForms.field("properties", "The cluster properties."),
            NvForms.field("resourceDefaults", "Default meta attributes of resources."),
            NvForms.field("operationDefaults", "Default options of operations."),
            list("resources", ResourceForms.RESOURCES, "The resources, in order."),
            list("constraints", ConstraintForms.CONSTRAINTS, "The constraints, in order."),
            Field.optional("fencing", HostFencing.FORM, "Generates fence devices and fencing levels for all hosts, so that they need not be listed."),
            list("fencingLevels", ConstraintForms.FENCING_LEVELS, "The fencing levels, in order."),
            list("tags", AdministrationForms.TAGS, "The tags, in order."),
            list("acls", AdministrationForms.ACLS, "The ACL roles, users and groups, in CIB order."),
            list("alerts", AdministrationForms.ALERTS, "The alerts, in order."),
            list("other", OTHER, "Objects of other sections of an imported CIB.")).inLines();

    private static final RecordForm<Diagram.Spot> SPOT = RecordForm.of(Diagram.Spot.class, "a spot", "The position and appearance of an object in the diagram.",
            Field.optional("at", new PairForm<>(Diagram.Point::new, point -> List.of(point.x(), point.y())),
                    "The upper left corner, `[x, y]`, relative to the containing object, in pixels at 100 %. Default: automatic layout."),
            Field.optional("size", new PairForm<>(Diagram.Size::new, size -> List.of(size.width(), size.height())),
                    "`[width, height]`, in pixels at 100 %. Default: fits the content."),
            Field.flag("folded", "Whether the object is collapsed."),
            Field.flag("locked", "Whether the position is locked."),
            Field.withDefault("lanes", Forms.map(Optional::of, line -> line, Forms.list(Forms.WHOLE_NUMBER), Style.FLOW), Map.of(),
                    "Manually moved lines from this object: the offset of each inner segment, in lanes to the right or down."),
            Field.withDefault("bends", Forms.map(Optional::of, line -> line, Forms.list(Forms.NUMBER), Style.FLOW), Map.of(),
                    "Extra bends in lines from this object, as positions on the automatic route: 1.4 is 40 % along the second segment."));

    private static final Form<LocalDate> DATE = Forms.scalar("a date such as 2030-12-31", DocumentForms::day, Scalar::bare,
            Schema.TEXT.with("pattern", "^\\d{4}-\\d{2}-\\d{2}$"));

    static final RecordForm<Settings.Waiver> WAIVER = RecordForm.of(Settings.Waiver.class, "an accepted finding", "A finding that was reviewed and accepted.",
            Field.required("rule", Forms.TEXT, "The rule ID, such as FEN-03."),
            Field.optional("object", Forms.ID, "The name or ID of the object. Default: all findings of the rule."),
            Field.withDefault("reason", Forms.TEXT, "", "The reason for accepting the finding."),
            Field.withDefault("by", Forms.TEXT, "", "The person who accepted the finding."),
            Field.optional("until", DATE, "The expiry date, on which the finding is reported again. Default: no expiry."),
            Field.optional("failure", Forms.TEXT, "For GOAL-01, the accepted failure, such as `array-a`. Default: any failure."));

    static final RecordForm<Settings> SETTINGS = RecordForm.of(Settings.class, "settings", "The settings for checking the design.",
            Field.withDefault("waivers", Forms.lines(WAIVER), List.of(), "The accepted findings."),
            Field.texts("severities", "Severity overrides: maps rule IDs to `error`, `warning`, `info` or `off`."),
            Field.optional("profile", Forms.TEXT, "The file with custom rules and severities, relative to the folder of the design."))
            .inLines();

    /// Editors begin a new file with the newest.
    private static final Form<Integer> VERSION =
            Forms.described(Forms.WHOLE_NUMBER, Schema.of("default", FormatVersion.CURRENT));

    /// The whole file.
    static final RecordForm<DesignDocument> DOCUMENT = RecordForm.of(DesignDocument.class, "a design", "A Quorate design of one cluster.",
            Field.required("quorate", VERSION, "The version of this file format. Quorate writes %d.".formatted(FormatVersion.CURRENT)),
            Field.withDefault("design", INFO, Info.EMPTY, "The title, author and target versions of the design."),
            Field.withDefault("intentions", INTENTIONS, Intentions.NONE, "The availability goals of the cluster."),
            Field.withDefault("goals", Forms.lines(GoalForms.GOAL), List.of(), "The failures that each service must survive."),
            Field.withDefault("topology", TOPOLOGY, Physical.NONE, "The physical infrastructure: sites, racks, power, networks, hosts and virtual machines."),
            Field.withDefault("cluster", CLUSTER, Configuration.NONE, "The Corosync and Pacemaker configuration."),
            Field.withDefault("diagram", Forms.map(DocumentForms::id, ElementId::value, SPOT, Style.BLOCK), Map.of(),
                    "The diagram layout, by object ID. Objects that are not listed are placed automatically."),
            Field.withDefault("settings", SETTINGS, Settings.DEFAULT, "The settings for checking the design."),
            Field.withDefault("scenarios", Forms.lines(ScenarioForms.SCENARIO), List.of(), "Failure scenarios to simulate, with their expected results.")).inLines();

    private DocumentForms() {
    }

    private static <T extends Element> Field<List<T>> list(String name, Form<? extends T> of, String description) {
        return Field.withDefault(name, new ElementList<>(of), List.of(), description);
    }

    private static Optional<LocalDate> day(String text) {
        try {
            return Optional.of(LocalDate.parse(text));
        } catch (DateTimeParseException noDay) {
            return Optional.empty();
        }
    }

    private static Optional<ElementId> id(String text) {
        return Optional.of(text).filter(ElementId::isValid).map(ElementId::of);
    }

    /// Two numbers in a list.
    private record PairForm<T>(Pairing<T> made, Function<T, List<Double>> numbers) implements Form<T> {

        private interface Pairing<T> {
            T of(double first, double second);
        }

        @Override
        public Optional<T> read(Node node, String what, Reading reading) {
            if (!(node instanceof Sequence sequence) || sequence.items().size() != 2) {
                reading.unexpected(node, what, "a list of two numbers");
                return Optional.empty();
            }
            Optional<Double> first = Forms.NUMBER.read(sequence.items().getFirst(), what, reading);
            Optional<Double> second = Forms.NUMBER.read(sequence.items().getLast(), what, reading);
            return first.flatMap(a -> second.map(b -> made.of(a, b)));
        }

        @Override
        public Node write(T value) {
            return Sequence.of(numbers.apply(value).stream().map(Forms.NUMBER::write).toList(), Style.FLOW);
        }

        @Override
        public Schema schema(Definitions definitions) {
            return Schema.type("array").with("items", Forms.NUMBER.schema(definitions)).with("minItems", 2).with("maxItems", 2);
        }
    }
}
