package org.quorate.export.crmsh;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.cib.XmlElement;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.ExportResult.Origin;
import org.quorate.export.Exporter;
import org.quorate.export.InitialDefaults;
import org.quorate.export.Prerequisites;
import org.quorate.export.SelectionGaps;
import org.quorate.export.WatchdogNotice;
import org.quorate.export.cib.ApplyCommand;
import org.quorate.export.cib.CibElements;
import org.quorate.export.cib.SettingConflicts;
import org.quorate.finding.LeftOut;
import org.quorate.importing.crmsh.CrmConfiguration;
import org.quorate.model.Cluster;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.NvSet;

/// Writes the configuration as statements for `crm configure load`. What crmsh has no words for stands as XML, which it takes as well.
///
/// Source: tried with crmsh 4.4.1, 5.0.0 and 5.1.0
public final class CrmshExporter implements Exporter {

    /// what crmsh can read of bundles
    private static final Set<String> ENGINES = Set.of("docker", "rkt");
    private static final Set<String> DEFAULTS = Set.of("rsc_defaults", "op_defaults");
    private static final String LEVELS = "fencing-topology";
    private static final Set<String> REFERENCES = Set.of("rsc", "with-rsc", "first", "then", "reference", "template");
    /// crmsh loads nothing from a file with an unknown statement. The command in the last line and the loader omit it.
    private static final String STOP = CrmConfiguration.STOP + " this file directly. Run the command in its last line, or use load.py";
    private static final String LOAD = "crm configure load update <(grep -v -e '^#' -e '^%s ' THIS-FILE)".formatted(CrmConfiguration.STOP);
    private static final String ALTERNATIVE = "To keep these settings, use load.py. 'quorate export' writes it as the format 'loader'.";
    private static final String DESCRIPTION_CHANGED =
            "a description got spaces, because crmsh cannot read a line break, or a backslash before a quote or at the end";
    private static final List<String> ALL_LEVELS =
            List.of("", "# Loading replaces all fencing levels of the cluster, so this file has all levels of the design.");

    @Override
    public String format() {
        return "crmsh";
    }

    /// The text as it grows.
    private record Text(List<String> lines, List<Origin> origins) {

        void add(List<String> statements, Optional<ElementId> element) {
            int first = lines.size() + 1;
            lines.addAll(statements);
            element.ifPresent(id -> origins.add(new Origin(first, lines.size(), List.of(id))));
        }
    }

    @Override
    public Optional<String> caution(ExportOptions options) {
        return Optional.of(
                "Apply the file with the command in its last line, or with load.py (--format loader). crmsh replaces whole objects. "
                        + "For a running cluster, check the differences first with 'quorate diff CIB DESIGN'.");
    }

    @Override
    public ExportResult export(Design design, ExportOptions options) {
        Design deployed = InitialDefaults.addedTo(design, options);
        CibElements cib = CibElements.of(InitialDefaults.areReplaced(design, options) ? replacingInitialSet(deployed) : deployed,
                withAllLevelsOrNone(design, options));
        List<LeftOut> leftOut = new ArrayList<>(cib.leftOut());
        leftOut.addAll(SelectionGaps.of(design.topology(), options.select(), cib.objects()));
        Text text = new Text(new ArrayList<>(), new ArrayList<>());
        Set<String> missing = new HashSet<>();
        List<XmlElement> replaced = new ArrayList<>();
        sections(cib.root()).forEach(section -> {
            int before = text.lines().size();
            if (section.name().equals(LEVELS)) {
                levels(section, text, cib, leftOut);
                return;
            }
            leftOut.addAll(SetScores.leftOut(section));
            section.children().stream()
                    .sorted((one, other) -> Boolean.compare(other.name().equals("template"), one.name().equals("template")))
                    .forEach(original -> {
                        XmlElement object = ReadableText.withReadableDescriptions(original);
                        Optional<ElementId> origin = cib.origin().apply(original);
                        Optional<String> reason = unreadable(object, missing);
                        if (reason.isPresent()) {
                            missing.addAll(object.all().flatMap(part -> part.attribute("id").stream()).toList());
                            leftOut.add(told(origin, object, reason.get(), true));
                        } else if (says(section, object)) {
                            XmlElement written = section.name().equals("crm_config") ? WatchdogTimeout.inSeconds(object, leftOut) : object;
                            text.add(statements(section, written), origin);
                            replaced.addAll(isReplaced(section, written) ? List.of(written) : List.of());
                            if (!object.equals(original)) {
                                leftOut.add(told(origin, object, DESCRIPTION_CHANGED, false));
                            }
                        }
                    });
            if (text.lines().size() > before) {
                text.lines().add("");
            }
        });
        List<String> warnings = WatchdogTimeout.refusals(design.topology(), text.lines());
        ExportResult result = new ExportResult(String.join("\n", text.lines()), leftOut, text.origins(), warnings);
        if (!result.text().isEmpty()) {
            result = result.withHeader(List.of(STOP, ""));
        }
        if (options.isPartial() && !result.text().isEmpty()) {
            result = result.withHeader(Prerequisites.of(design.topology(), cib.objects(), result.text()).stream().map("# "::concat)
                    .toList())
                    .withFooter(sections(cib.root()).anyMatch(section -> section.name().equals(LEVELS)) ? ALL_LEVELS : List.of());
        }
        if (!result.text().isEmpty()) {
            result = result.withFooter(application(result.text(), cib.root(), replaced));
        }
        return result.withHeader(WatchdogNotice.unchecked(design.topology(), options).stream().map("# "::concat).toList());
    }

    private static List<String> application(String text, XmlElement root, List<XmlElement> replaced) {
        List<String> lines = new ArrayList<>(List.of("", "# Apply this file in bash on a cluster node, with the command in its last line.",
                "# It replaces the objects that already exist, unless they would lose a setting of an operator."));
        List<String> conflicts = new ArrayList<>(SettingConflicts.ofMerge(root));
        conflicts.addAll(SettingConflicts.ofReplacedObjects(new XmlElement("objects", Map.of(), replaced)));
        new ApplyCommand(LOAD, conflicts, ALTERNATIVE).lines(text).forEach(line -> lines.add("# " + line));
        return lines;
    }

    /// crmsh merges a node, unless the statement has its id.
    private static boolean isReplaced(XmlElement section, XmlElement object) {
        return section.name().equals("resources") || (object.name().equals("node") && Words.of(object).getFirst().startsWith("xml "));
    }

    /// For crmsh, the fencing levels are one object. Loading some of them would delete the others.
    private static ExportOptions withAllLevelsOrNone(Design design, ExportOptions options) {
        List<ElementId> levels = design.topology().all(FencingLevel.class).map(FencingLevel::id).toList();
        if (levels.stream().noneMatch(options.select()::contains)) {
            return options;
        }
        return options.withSelect(Stream.concat(options.select().stream(), levels.stream()).distinct().toList());
    }

    /// Loading replaces only a set with the same id. The set with which the distribution starts would otherwise override the design's.
    private static Design replacingInitialSet(Design design) {
        Cluster cluster = design.topology().cluster();
        List<NvSet> sets = new ArrayList<>(cluster.resourceDefaults());
        Optional<String> id = Optional.of(InitialDefaults.SET_ID);
        if (sets.isEmpty() || sets.getFirst().id().isPresent() || sets.stream().map(NvSet::id).anyMatch(id::equals)) {
            return design;
        }
        sets.set(0, sets.getFirst().withId(id));
        return design.withTopology(design.topology().withCluster(cluster.withResourceDefaults(sets)));
    }

    private static void levels(XmlElement all, Text text, CibElements cib, List<LeftOut> leftOut) {
        List<XmlElement> readable = new ArrayList<>();
        for (XmlElement level : all.children()) {
            ReadableText.obstacle(level).ifPresentOrElse(reason -> leftOut.add(told(cib.origin().apply(level), level, reason, true)),
                    () -> readable.add(level));
        }
        XmlElement section = new XmlElement(all.name(), all.attributes(), readable);
        if (!section.children().isEmpty()) {
            int line = text.lines().size() + 1;
            text.lines().add(Words.topology(section.children()).orElseGet(() -> Line.xml(section)));
            text.lines().add("");
            text.origins()
                    .add(new Origin(line, line, section.children().stream().flatMap(level -> cib.origin().apply(level).stream()).toList()));
        }
    }

    private static LeftOut told(Optional<ElementId> element, XmlElement object, String reason, boolean isLoss) {
        String message = object.attribute("id").orElse(object.name()) + ": " + reason + ".";
        return new LeftOut(element, message, isLoss);
    }

    /// resources come before what refers to them
    private static Stream<XmlElement> sections(XmlElement root) {
        Stream<XmlElement> found = root.name().equals("cib")
                ? root.children().stream().filter(child -> child.name().equals("configuration")) : Stream.of(root);
        return found.flatMap(each -> each.name().equals("configuration") ? each.children().stream() : Stream.of(each));
    }

    /// Nodes are there before there is a configuration.
    private static boolean says(XmlElement section, XmlElement object) {
        return !section.name().equals("nodes") || !object.children().isEmpty();
    }

    private static Optional<String> unreadable(XmlElement object, Set<String> missing) {
        if (object.name().equals("bundle") && object.children().stream().noneMatch(child -> ENGINES.contains(child.name()))) {
            return Optional.of("crmsh 4.4 supports only docker bundles");
        }
        Optional<String> obstacle = ReadableText.obstacle(object);
        if (obstacle.isPresent()) {
            return obstacle;
        }
        return object.all().flatMap(part -> Stream.concat(REFERENCES.stream().flatMap(key -> part.attribute(key).stream()),
                Set.of("resource_ref", "obj_ref").contains(part.name()) ? part.attribute("id").stream() : Stream.empty()))
                .filter(missing::contains).findFirst().map(name -> "it refers to " + name + ", which is also omitted");
    }

    private static List<String> statements(XmlElement section, XmlElement object) {
        if (DEFAULTS.contains(section.name())) {
            return Line.of(section.name(), object.attribute("id").orElse("") + ":").pairs(object)
                    .unless(!object.name().equals("meta_attributes")).text().map(List::of)
                    .orElseGet(() -> List.of(Line.xml(new XmlElement(section.name(), Map.of(), List.of(object)))));
        }
        return Words.of(object);
    }
}
