package org.quorate.app.panel.inspector.form;

import static org.quorate.app.panel.inspector.editor.Form.section;

import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.agents.OptionCatalogue;
import org.quorate.agents.Parameter;
import org.quorate.analysis.Facts;
import org.quorate.analysis.software.ClusterSoftware;
import org.quorate.app.panel.inspector.editor.Codec;
import org.quorate.app.panel.inspector.editor.Controls;
import org.quorate.app.panel.inspector.editor.Editors;
import org.quorate.app.panel.inspector.editor.Field;
import org.quorate.app.panel.inspector.editor.Form;
import org.quorate.app.panel.inspector.editor.ListEditor;
import org.quorate.app.panel.inspector.editor.OptionalEditor;
import org.quorate.app.panel.inspector.editor.Quantities;
import org.quorate.app.panel.inspector.editor.RecordEditor;
import org.quorate.app.panel.inspector.editor.TextEditor;
import org.quorate.app.panel.inspector.parameter.CorosyncOptions;
import org.quorate.app.panel.inspector.parameter.KnownOptions;
import org.quorate.app.panel.inspector.parameter.KnownParameters;
import org.quorate.compose.drop.FirstDistribution;
import org.quorate.fencing.SbdDefaults;
import org.quorate.model.Cluster;
import org.quorate.model.ClusterPart;
import org.quorate.model.Corosync;
import org.quorate.model.Design;
import org.quorate.model.Distribution;
import org.quorate.model.Element;
import org.quorate.model.Info;
import org.quorate.model.Intentions;
import org.quorate.model.Network;
import org.quorate.model.OutsideTask;
import org.quorate.model.Resource;
import org.quorate.model.Sbd;
import org.quorate.model.Settings;
import org.quorate.model.Topology;

/// Forms of the design itself and of the cluster as a whole.
final class DesignForms {

    private static final Codec<LocalDate> DAY = new Codec<>(text -> {
        try {
            return LocalDate.parse(text.strip());
        } catch (DateTimeParseException noDay) {
            throw new IllegalArgumentException("Enter a date, such as 2030-03-01.", noDay);
        }
    }, LocalDate::toString, "");

    private DesignForms() {
    }

    static List<Form<?>> all() {
        return List.of(design(), info(), topology(), intentions(), cluster(), corosync(), link(), subsystem(), otherSection(), sbd(),
                settings(), waiver(), task());
    }

    static Form<Design> design() {
        return new Form<>(Design.class, List.of(
                section("", Field.of("topology", "", RecordEditor.of(Form.of(Topology.class, Field.of("cluster", "", RecordEditor.of(clusterName())))))),
                section("", Field.of("info", "", RecordEditor.of(titleAndVersions())), Field.of("topology", "", RecordEditor.of(topology())),
                        Field.of("info", "", RecordEditor.of(remarks()))),
                section("Scenarios", Field.of("scenarios", "", ScenarioForms.list()))
                        .counting(record -> ((Design) record).scenarios().size()).folded(),
                section("", Field.of("settings", "", RecordEditor.of(settings())))));
    }

    /// The design's form shows the title and the versions at its top, and the rest further down.
    private static Form<Info> info() {
        return new Form<>(Info.class, Stream.concat(titleAndVersions().sections().stream(), remarks().sections().stream()).toList());
    }

    private static Form<Info> titleAndVersions() {
        return Form.of(Info.class,
                Field.of("title", "Title", TextEditor.words("none")),
                Field.of("pacemaker", "Pacemaker version", TextEditor.derived(
                        facts -> versionPrompt(facts, facts.software().pacemakerLabel(), usual -> Optional.of(usual.pacemaker())),
                        "2.0", "2.1", "2.1.5", "2.1.7", "3.0")),
                Field.of("pcs", "pcs version", TextEditor.derived(
                        facts -> versionPrompt(facts, facts.software().pcs(), Distribution::pcs), "0.10", "0.11", "0.12")));
    }

    /// Findings call a version unknown if nothing in the design implies it. An empty design shows the version that its first node brings.
    private static String versionPrompt(Facts facts, String version, Function<Distribution, Optional<String>> packaged) {
        Optional<String> expected = FirstDistribution.expected(facts.topology()).flatMap(packaged);
        if (expected.isPresent() && facts.topology().all(Resource.class).findAny().isEmpty()) {
            return expected.get() + " (default)";
        }
        ClusterSoftware software = facts.software();
        return software.pacemakerLabel().equals(software.pacemaker().toString()) ? version + " (derived)" : "unknown, using " + version;
    }

    private static Form<Info> remarks() {
        return new Form<>(Info.class, List.of(
                section("Author and notes",
                        Field.of("author", "Author", TextEditor.words("none")),
                        Field.of("revision", "Revision", TextEditor.words("none")),
                        Field.of("notes", "Notes", TextEditor.area(""))).folded(),
                section("To do outside the cluster", Field.of("listedTasks", "", ListEditor.ofRecords("task", task(),
                        context -> Optional.of(OutsideTask.before("")), task -> !task.text().isBlank())))
                        .counting(record -> ((Info) record).listedTasks().size()).folded()));
    }

    private static Form<OutsideTask> task() {
        return Form.of(OutsideTask.class,
                Field.inRow("text", "Task", Editors.line(Codec.TEXT, "task")),
                Field.of("when", "Due", Controls.choice(List.of(OutsideTask.When.values()), OutsideTask.When::label)),
                Field.of("blocks", "Blocked resources",
                        Editors.names("resource", topology -> topology.all(Resource.class).map(Resource::name).toList()))
                        .help("Resources that cannot start until the task is done. With any, the task is due between stages."));
    }

    private static Form<Topology> topology() {
        return Form.of(Topology.class,
                Field.of("cluster", "", RecordEditor.foldingEmpty(clusterSettings())),
                Field.of("intentions", "", RecordEditor.of(intentions())));
    }

    /// The goals among the intentions are edited in the Goals view.
    private static Form<Intentions> intentions() {
        return new Form<>(Intentions.class, List.of(
                section("Room for more guests",
                        Field.of("guestMemory", "Guest memory", Editors.optional(Quantities.MEMORY, "most common")),
                        Field.of("guestCpus", "Guest CPUs", Editors.optional(Codec.number(1, 100_000, ""), "most common")),
                        Field.of("headroomNodes", "Node failures to reserve capacity for", Editors.optional(Codec.number(1, 1000, ""), "1")),
                        Field.of("headroomRacks", "Rack failures to reserve capacity for", Editors.optional(Codec.number(1, 1000, ""), "1"))).folded()));
    }

    private static Form<Cluster> clusterName() {
        return Form.of(Cluster.class, Field.of("name", "Cluster name", Editors.text("none")));
    }

    /// The design's form shows the name at its top, and the settings further down.
    private static Form<Cluster> cluster() {
        return new Form<>(Cluster.class, Stream.concat(clusterName().sections().stream(), clusterSettings().sections().stream()).toList());
    }

    private static Form<Cluster> clusterSettings() {
        return new Form<>(Cluster.class, List.of(
                section("Cluster properties", Field.of("properties", "", KnownParameters.of("property", KnownOptions::ofCluster,
                        SetForms.sets(names(OptionCatalogue.CLUSTER_PROPERTIES))))),
                section("Resource defaults", Field.of("resourceDefaults", "", KnownParameters.of("default", KnownOptions::ofAllResources, SetForms.sets(names(OptionCatalogue.PRIMITIVE_META))))),
                section("Operation defaults", Field.of("operationDefaults", "", KnownParameters.of("default", KnownOptions::ofOperations, SetForms.sets(names(OptionCatalogue.OPERATION))))),
                section("Corosync", Field.of("corosync", "", RecordEditor.of(corosync()))).folded(),
                section("SBD", Field.of("sbd", "", OptionalEditor.of(RecordEditor.of(sbd()), "SBD",
                        context -> Optional.of(SbdDefaults.initial())))).folded(),
                section("CIB",
                        Field.of("validateWith", "CIB schema", Editors.optionalText("from the Pacemaker version")).help("CIB schema version (validate-with)"),
                        Field.of("cibAttributes", "CIB attributes", Editors.options()).help("Attributes of the <cib> XML element, such as epoch"),
                        Field.of("importedCib", "", Controls.flag("Imported from a cluster"))
                                .help("An imported CIB says nothing about Corosync, SBD and hardware"),
                        Field.of("unknown", "Not imported", Controls.<List<ClusterPart>>readOnly(
                                parts -> parts.isEmpty() ? "nothing" : String.join(", ", parts.stream().map(ClusterPart::words).toList())))
                                .help("Configuration that was missing from the imported files. Add it with File > Import."),
                        Field.of("sections", "CIB sections", Controls.<List<String>>readOnly(names -> names.isEmpty() ? "default" : String.join(", ", names)))
                                .help("Sections of the imported CIB, if they differ from the default sections or order")).folded()));
    }

    private static String[] names(OptionCatalogue catalogue) {
        return catalogue.all().stream().filter(option -> !option.deprecated()).map(Parameter::name).toArray(String[]::new);
    }

    private static Form<Corosync> corosync() {
        return Form.of(Corosync.class,
                Field.of("transport", "Corosync transport", Editors.suggesting(Codec.TEXT.optional(), "knet (default)", "knet", "udp", "udpu")),
                Field.of("links", "Corosync links", ListEditor.ofRecords("Corosync link", link(),
                        context -> Optional.of(new Corosync.Link(0, Optional.empty(), Map.of())), link -> true)),
                Field.of("totem", "Totem options", CorosyncOptions.of("totem")),
                Field.of("quorum", "Quorum options", CorosyncOptions.of("quorum")),
                Field.of("logging", "Logging options", CorosyncOptions.of("logging")),
                Field.of("subsystems", "Logging by subsystem", ListEditor.ofRecords("subsystem", subsystem(),
                        context -> Optional.of(new Corosync.Subsystem("", Map.of())), subsystem -> !subsystem.name().isBlank())),
                Field.of("sections", "Other corosync.conf sections", ListEditor.ofRecords("section", otherSection(),
                        context -> Optional.of(new Corosync.Section("system", Map.of())), section -> !section.path().isBlank())),
                Field.of("imported", "", Controls.flag("Imported from a cluster"))
                        .help("An imported corosync.conf gets no generated values, such as node IDs"),
                Field.of("layout", "Layout of the imported file", TextEditor.area("default pcs layout"))
                        .help("Text of the imported corosync.conf; {} marks a value from another field. Edit comments, and options that have no field, here."));
    }

    private static Form<Corosync.Subsystem> subsystem() {
        return Form.of(Corosync.Subsystem.class,
                Field.inRow("name", "Subsystem", Editors.suggesting(Codec.required("A subsystem"), "QUORUM", "QUORUM", "TOTEM", "CPG", "KNET", "QDEVICE")),
                Field.of("options", "Options", CorosyncOptions.of("logging.logger_subsys")));
    }

    private static Form<Corosync.Section> otherSection() {
        return Form.of(Corosync.Section.class,
                Field.inRow("path", "Section", Editors.suggesting(Codec.required("A section"), "system", "system", "nozzle", "resources")),
                Field.of("options", "Options", CorosyncOptions.of("system", "nozzle", "resources", "resources.system.memory_used", "qb")));
    }

    private static Form<Corosync.Link> link() {
        return Form.of(Corosync.Link.class,
                Field.inRow("number", "Link number", Editors.line(Codec.number(0, 7, ""), "0")),
                Field.inRow("network", "Network", Controls.reference("unknown", Network.class)),
                Field.of("options", "Options", CorosyncOptions.of("totem.interface")));
    }

    private static Form<Sbd> sbd() {
        return Form.of(Sbd.class,
                Field.of("disks", "SBD disks (optional)", Editors.texts("SBD disk")).help("Shared block devices for SBD. With none, SBD uses only the watchdog."),
                Field.of("options", "SBD options", Editors.options("SBD_WATCHDOG_TIMEOUT", "SBD_WATCHDOG_DEV", "SBD_DELAY_START", "SBD_STARTMODE", "SBD_TIMEOUT_ACTION")),
                Field.of("header", "On-disk timeouts (seconds)", Editors.numbers("watchdog", "allocate", "loop", "msgwait")));
    }

    private static Form<Settings> settings() {
        return new Form<>(Settings.class, List.of(section("Accepted findings and rule severities",
                Field.of("waivers", "Accepted findings", ListEditor.ofRecords("accepted finding", waiver(),
                        context -> Optional.of(new Settings.Waiver("", Optional.empty(), "")), waiver -> !waiver.rule().isBlank() && !waiver.reason().isBlank())),
                Field.of("severities", "Severity overrides (error, warning, info, off)", Editors.options()),
                Field.of("profile", "Custom rules file", Editors.optionalText("your default profile, if any")))
                .counting(record -> ((Settings) record).waivers().size() + ((Settings) record).severities().size()).folded()));
    }

    private static Form<Settings.Waiver> waiver() {
        return Form.of(Settings.Waiver.class,
                Field.inRow("rule", "Rule", Editors.line(Codec.TEXT, "rule")),
                Field.inRow("reason", "Reason", Editors.line(Codec.TEXT, "reason")),
                Field.of("object", "Object", Controls.reference("all objects", Element.class)),
                Field.of("failure", "Failure or scenario", Editors.optionalText("any")),
                Field.of("by", "Accepted by", Editors.line(Codec.TEXT, "not set")),
                Field.of("until", "Expiry date", Editors.optional(DAY, "never")));
    }
}
