package org.quorate.export.pcs;

import static org.quorate.export.pcs.XPaths.where;
import static org.quorate.export.pcs.command.ScriptText.INDENTATION;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
            has() { CIB_file=work.xml cibadmin --query --xpath "//configuration//$1" >/dev/null 2>&1; }
            is_new() { if has "$1"; then echo "Already exists: $1"; return 1; fi; }""";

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
            List<String> otherwise = completion(element(block.steps().getFirst()).orElseThrow(), block.path().get());
            if (!otherwise.isEmpty()) {
                text.line("else");
                text.inside(otherwise);
            }
            text.line("fi");
        }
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

    /// cibadmin merges XML with an existing object. An existing VM may still have to become a guest node.
    private Optional<String> path(Step step) {
        if (step instanceof Step.Insert) {
            return Optional.empty();
        }
        return element(step).flatMap(RepeatableSteps::path)
                .map(path -> step.addsGuest() ? path + "//*" + where("name", "remote-node") : path);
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

    private String pcs(List<String> words) {
        return spelling.pcs() + " " + ShellQuoting.words(words);
    }

    private static String unless(String path, String command) {
        return "has " + ShellQuoting.word(path) + " || " + command;
    }
}
