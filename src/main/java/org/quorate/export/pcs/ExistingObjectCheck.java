package org.quorate.export.pcs;

import static org.quorate.export.cib.XPaths.where;
import static org.quorate.export.pcs.command.ScriptText.INDENTATION;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.agents.RuntimeWriters;
import org.quorate.analysis.resources.Resources;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;
import org.quorate.designfile.OperationsByAgent;
import org.quorate.export.ExportOptions;
import org.quorate.export.change.ConfigurationValues;
import org.quorate.export.cib.CibElements;
import org.quorate.export.cib.MergeConflicts;
import org.quorate.export.cib.SettingConflicts;
import org.quorate.export.cib.XPaths;
import org.quorate.export.pcs.StatedValues.StatedValue;
import org.quorate.export.pcs.command.PcsPlan.Part;
import org.quorate.export.pcs.command.ScriptText;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.export.pcs.command.Step;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.Constraint;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Group;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Operations;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;

/// Writes the start of an [Excerpt], which fails if a selected object exists with other values than the design states.
/// Its messages have only values of the design, so they cannot show a secret of the cluster.
final class ExistingObjectCheck {

    private static final String FUNCTIONS = """
            exists() { object=$1 path=$2; has "$path"; }
            require() {
                has "${path}[$2]" "$compared" || { printf '%s differs from the design. Expected: %s\\n' "$object" "$1" >&2; differs=yes; }
            }
            differs=""";
    private static final String VERDICT =
            """
                    [ -z "$differs" ] || { echo "Use the change script of: quorate diff CIB DESIGN --format pcs" >&2; false; }""";

    private final Topology topology;
    private final ComparedSecrets secrets;
    private final RuntimeWriters writers;
    private final Set<ElementId> written = new HashSet<>();
    /// The objects that the user has chosen, and the resources inside them.
    private final Set<ElementId> chosen = new HashSet<>();
    private final List<Step.Insert> mergedValues = new ArrayList<>();
    private final List<String> sectionsOfValues;

    /// @param parts those of the excerpt
    ExistingObjectCheck(Topology topology, ExportOptions options, List<Part> parts, ComparedSecrets secrets) {
        this.secrets = secrets;
        this.topology = topology;
        writers = new RuntimeWriters(topology);
        sectionsOfValues = parts.stream().map(Part::section).filter(List.of("crm_config", "rsc_defaults")::contains).toList();
        for (Step step : parts.stream().flatMap(part -> part.steps().stream()).toList()) {
            written.addAll(step.from());
            if (step instanceof Step.Insert insert && RepeatableSteps.setsValues(insert)) {
                mergedValues.add(insert);
            }
        }
        for (ElementId id : written) {
            if (options.select().isEmpty() || (options.select().contains(id) && !options.needs().contains(id))) {
                topology.find(id).ifPresent(this::choose);
            }
        }
    }

    private void choose(Element element) {
        if (chosen.add(element.id()) && element instanceof Resource resource) {
            Resources.children(resource).forEach(name -> topology.named(Resource.class, name).ifPresent(this::choose));
        }
    }

    /// Returns the objects of a design in their exported form, without the operations that they get by default.
    static CibElements stated(Design design, Design exported) {
        Set<ElementId> unstated = OperationsByAgent.unstated(design.topology());
        List<Primitive> plain = exported.topology().all(Primitive.class).filter(each -> unstated.contains(each.id()))
                .map(each -> each.withOperationSet(Operations.NONE)).toList();
        return CibElements.of(Edit.put("", plain).apply(exported), ExportOptions.DEFAULT);
    }

    void write(CibElements cib, ScriptText text) {
        List<String> lines = new ArrayList<>();
        // A node always exists, and the commands set its values.
        for (XmlElement xml : cib.root().all().filter(each -> !each.name().equals("node") && each.attribute("id").isPresent()).toList()) {
            cib.origin().apply(xml).filter(id -> written.contains(id) || chosen.contains(id)).flatMap(topology::find)
                    .ifPresent(element -> {
                        lines.addAll(comparison(element, xml));
                        lines.addAll(ownersOfMembers(element));
                    });
        }
        mergedValues.forEach(insert -> lines.addAll(conflicts(insert)));
        lines.addAll(overwrittenSettings(cib));
        if (!lines.isEmpty()) {
            text.line("");
            text.comment("Compare the objects that already exist");
            text.lines(FUNCTIONS);
            secrets.write(text);
            lines.forEach(text::line);
            text.line(VERDICT);
        }
    }

    private List<String> comparison(Element element, XmlElement xml) {
        List<StatedValue> values = new ArrayList<>(devicesOrSetMembers(element));
        if (chosen.contains(element.id()) && !(element instanceof FencingLevel)) {
            values.addAll(StatedValues.of(xml, secrets, (tag, name) -> isSetAtRunTime(element, tag, name)));
            values.addAll(members(element));
        }
        if (values.isEmpty() || (element instanceof LocationConstraint location && location.isLeftByCommand())) {
            return List.of();
        }
        Optional<String> pathOfAnyName = element instanceof Constraint || element instanceof FencingLevel ? RepeatableSteps.path(element)
                : Optional.empty();
        String path = pathOfAnyName.orElse(xml.name() + where("id", xml.attribute("id").orElseThrow()));
        return requiring(ConfigurationValues.key("", xml).title(), path, values);
    }

    /// The commands set the values of nodes, properties and defaults, but leave those of an existing resource.
    private List<String> overwrittenSettings(CibElements cib) {
        List<XmlElement> holders = cib.root().all()
                .filter(xml -> xml.name().equals("node") ? cib.origin().apply(xml).filter(written::contains).isPresent()
                        : sectionsOfValues.contains(xml.name()))
                .toList();
        List<StatedValue> values = SettingConflicts.ofMerge(new XmlElement("values", Map.of(), holders)).stream()
                .map(path -> new StatedValue("no " + path + ", which an operator has set", "not(//" + path + ")")).toList();
        return values.isEmpty() ? List.of() : requiring("the cluster", "crm_config", values);
    }

    private static List<String> conflicts(Step.Insert insert) {
        XmlElement section = new XmlElement(insert.section(), Map.of(), XmlText.tryParse(insert.xml()).stream().toList());
        List<StatedValue> values = MergeConflicts.of(section).stream()
                .map(path -> new StatedValue("no " + path + ", which cibadmin would duplicate", "not(//" + path + ")")).toList();
        return values.isEmpty() ? List.of() : requiring("section " + insert.section(), insert.section(), values);
    }

    /// pcs would take a member out of another group, and delete that group with its settings if it is then empty.
    private static List<String> ownersOfMembers(Element element) {
        List<String> lines = new ArrayList<>();
        if (element instanceof Group || element instanceof Clone) {
            String isFree = "parent::resources or parent::*" + where("id", element.name());
            for (String member : Resources.children((Resource) element)) {
                StatedValue owner = new StatedValue("in " + element.name() + ", or in no group, clone or bundle", isFree);
                lines.addAll(requiring("resource " + member, "primitive" + where("id", member), List.of(owner)));
            }
        }
        return lines;
    }

    private static List<String> requiring(String title, String path, List<StatedValue> values) {
        List<String> lines = new ArrayList<>();
        lines.add("if exists " + ShellQuoting.words(List.of(title, path)) + "; then");
        values.forEach(value -> lines.add(INDENTATION + "require " + ShellQuoting.words(List.of(value.label(), value.condition()))));
        lines.add("fi");
        return lines;
    }

    /// Whether operators or an agent change a value on a running cluster.
    private boolean isSetAtRunTime(Element element, String tag, String name) {
        return switch (tag) {
            case "meta_attributes" -> element instanceof Resource
                    && new SettingOwner(SettingOwner.Kind.RESOURCE, element.name()).settings().contains(name);
            case "op" -> name.equals(OperatorSettings.ENABLED);
            case "utilization" -> element instanceof Primitive primitive && writers.writesUtilization(primitive, name);
            default -> false;
        };
    }

    /// Also required of an object that is only needed. No command extends it, so it would leave a new resource out.
    private static List<StatedValue> devicesOrSetMembers(Element element) {
        if (element instanceof FencingLevel level) {
            String devices = String.join(",", level.devices());
            return List.of(new StatedValue("devices=" + devices, XPaths.isOneOf("devices", List.of(devices))));
        }
        if (element instanceof Constraint constraint && !constraint.resourceSets().isEmpty()) {
            String hasAll = constraint.resources().stream().map(name -> "*/*" + where("id", name)).collect(Collectors.joining(" and "));
            return List.of(new StatedValue("sets with " + String.join(", ", constraint.resources()), hasAll));
        }
        return List.of();
    }

    private static List<StatedValue> members(Element element) {
        return switch (element) {
            case Group group -> order(group);
            case Clone clone -> List.of(onlyChild(clone.child()));
            case Bundle bundle -> bundle.child().map(ExistingObjectCheck::onlyChild).stream().toList();
            default -> List.of();
        };
    }

    private static StatedValue onlyChild(String name) {
        return new StatedValue("resource " + name, "not((primitive|group)[@id!=" + XPaths.literal(name) + "])");
    }

    /// A missing member is no difference.
    private static List<StatedValue> order(Group group) {
        List<StatedValue> values = new ArrayList<>();
        for (int index = 1; index < group.members().size(); index++) {
            String name = group.members().get(index);
            List<String> earlier = group.members().subList(0, index);
            String condition = "not(*%s/following-sibling::*[%s])".formatted(where("id", name), XPaths.isOneOf("id", earlier));
            values.add(new StatedValue(name + " after " + String.join(", ", earlier), condition));
        }
        return values;
    }
}
