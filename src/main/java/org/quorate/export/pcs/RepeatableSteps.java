package org.quorate.export.pcs;

import static org.quorate.export.cib.XPaths.where;
import static org.quorate.export.pcs.command.ScriptText.INDENTATION;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;
import org.quorate.export.pcs.command.ResourceSteps;
import org.quorate.export.pcs.command.ScriptText;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.export.pcs.command.Spelling;
import org.quorate.export.pcs.command.Step;
import org.quorate.model.AclGroup;
import org.quorate.model.AclRole;
import org.quorate.model.AclTarget;
import org.quorate.model.Alert;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.Constraint;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Group;
import org.quorate.model.Primitive;
import org.quorate.model.Tag;
import org.quorate.model.Topology;

/// Writes the steps of an [Excerpt] so that they also work on a cluster that already has some of the objects.
/// Such an object keeps its values, which [ExistingObjectCheck] has compared. A group or tag gets its missing members.
record RepeatableSteps(Topology topology, Spelling spelling, ScriptText text) {

    /// The shell functions that the steps call.
    static final String FUNCTIONS = """
            has() { CIB_file=${2-work.xml} cibadmin --query --xpath "//configuration//$1" >/dev/null 2>&1; }
            is_new() { if has "$1"; then echo "Already exists: $1"; return 1; fi; }""";

    /// Without `--allow-create`, cibadmin finds the resource at any depth, and fails if it is missing.
    private static final String MERGE_INTO_RESOURCE = "CIB_file=work.xml cibadmin --modify -o resources --xml-text ";
    private static final Set<String> SECTIONS_OF_VALUES = Set.of("nodes", "crm_config", "rsc_defaults", "op_defaults");

    /// Consecutive steps that create the object at the same XPath; without one, they can be repeated.
    private record Block(Optional<String> path, List<Step> steps) {
    }

    void write(List<Step> steps) {
        for (Block block : blocks(steps)) {
            if (block.path().isEmpty()) {
                text.steps(block.steps(), spelling, "");
                continue;
            }
            text.line("if is_new " + ShellQuoting.word(block.path().get()) + "; then");
            text.steps(block.steps(), spelling, INDENTATION);
            Step first = block.steps().getFirst();
            List<String> otherwise = first instanceof Step.Insert insert && insert.section().equals("resources") ? completion(insert)
                    : completion(element(first).orElseThrow(), block.path().get());
            if (!otherwise.isEmpty()) {
                text.line("else");
                text.inside(otherwise);
            }
            text.line("fi");
        }
    }

    /// Whether a step merges values into what every cluster may have: the entry of a node, properties or defaults.
    static boolean setsValues(Step.Insert insert) {
        return SECTIONS_OF_VALUES.contains(insert.section());
    }

    private List<Block> blocks(List<Step> steps) {
        List<Block> blocks = new ArrayList<>();
        for (Step step : steps) {
            Optional<String> path = path(step);
            if (blocks.isEmpty() || !blocks.getLast().path().equals(path)) {
                blocks.add(new Block(path, new ArrayList<>()));
            }
            blocks.getLast().steps().add(step);
        }
        return blocks;
    }

    private Optional<Element> element(Step step) {
        return step.from().stream().findFirst().flatMap(topology::find);
    }

    /// An existing VM may still have to become a guest node.
    private Optional<String> path(Step step) {
        if (step instanceof Step.Insert insert) {
            return setsValues(insert) ? Optional.empty()
                    : element(step).filter(FencingLevel.class::isInstance).flatMap(RepeatableSteps::path)
                            .or(() -> XmlText.tryParse(insert.xml()).flatMap(RepeatableSteps::path));
        }
        return element(step).flatMap(RepeatableSteps::path).map(path -> step.addsGuest() ? asGuest(path) : path);
    }

    private static Optional<String> path(XmlElement xml) {
        return xml.attribute("id").map(id -> xml.name() + where("id", id));
    }

    private static String asGuest(String path) {
        return path + "//*" + where("name", "remote-node");
    }

    static Optional<String> path(Element element) {
        String id = where("id", element.name());
        return Optional.ofNullable(switch (element) {
            case Primitive _ -> "primitive" + id;
            case Group _ -> "group" + id;
            case Clone _ -> "clone" + id;
            case Bundle _ -> "bundle" + id;
            case Constraint _ -> "constraints/*" + id;
            case FencingLevel level -> "fencing-level" + target(level.target()) + where("index", level.index());
            case Tag _ -> "tag" + id;
            case Alert _ -> "alert" + id;
            case AclRole _ -> "acl_role" + id;
            case AclTarget _ -> "acl_target" + id;
            case AclGroup _ -> "acl_group" + id;
            default -> null;
        });
    }

    private static String target(FencingLevel.Target target) {
        return switch (target) {
            case FencingLevel.NodeTarget(String node) -> where("target", node);
            case FencingLevel.PatternTarget(String regex) -> where("target-pattern", regex);
            case FencingLevel.AttributeTarget(String name, String value) -> where("target-attribute", name) + where("target-value", value);
        };
    }

    /// The commands for an existing object, which must not leave a new resource out of it.
    private List<String> completion(Element element, String path) {
        List<String> lines = new ArrayList<>();
        switch (element) {
            case Group group -> {
                // In reverse order, each member finds its successor in the group.
                List<String> place = List.of();
                for (String member : group.members().reversed()) {
                    List<String> words = new ArrayList<>(List.of("resource", "group", "add", group.name(), member));
                    words.addAll(place);
                    lines.add(unless(path + "/*" + where("id", member), pcs(words)));
                    place = List.of("--before", member);
                }
            }
            case Tag tag -> tag.references().forEach(member -> lines
                    .add(unless(path + "/*" + where("id", member), pcs(List.of("tag", "update", tag.name(), "add", member)))));
            default -> {
            }
        }
        return lines;
    }

    /// The same for a resource in XML. Only its missing primitives are merged, and a VM becomes a guest node.
    private List<String> completion(Step.Insert insert) {
        List<String> lines = new ArrayList<>();
        XmlText.tryParse(insert.xml()).orElseThrow().all().forEach(parent -> lines.addAll(missingMembers(parent)));
        for (ElementId id : insert.from()) {
            topology.find(id, Primitive.class).ifPresent(vm -> ResourceSteps.addGuest(vm)
                    .ifPresent(words -> lines.add(unless(asGuest(path(vm).orElseThrow()), pcs(words)))));
        }
        return lines;
    }

    /// cibadmin appends a member, and pcs then moves it before its successor.
    private List<String> missingMembers(XmlElement parent) {
        List<String> lines = new ArrayList<>();
        Optional<String> successor = Optional.empty();
        for (XmlElement member : parent.children().stream().filter(child -> child.name().equals("primitive")).toList().reversed()) {
            String parentId = parent.attribute("id").orElseThrow();
            String name = member.attribute("id").orElseThrow();
            String addition = XmlText.of(new XmlElement(parent.name(), Map.of("id", parentId), List.of(member)));
            lines.add("if ! has %s; then".formatted(ShellQuoting.word(path(parent).orElseThrow() + "/*" + where("id", name))));
            lines.add(INDENTATION + MERGE_INTO_RESOURCE + ShellQuoting.word(addition.replaceAll("\n *", "")));
            successor.ifPresent(next -> lines.add(INDENTATION + pcs(List.of("resource", "group", "add", parentId, name, "--before",
                    next))));
            lines.add("fi");
            successor = Optional.of(name);
        }
        return lines;
    }

    private String pcs(List<String> words) {
        return spelling.pcs() + " " + ShellQuoting.words(words);
    }

    private static String unless(String path, String command) {
        return "has " + ShellQuoting.word(path) + " || " + command;
    }
}
