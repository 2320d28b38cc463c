package org.quorate.export.pcs.command;

import static org.quorate.export.pcs.command.PcsLimits.first;
import static org.quorate.export.pcs.command.PcsLimits.when;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.model.FencingLevel;
import org.quorate.model.FencingLevel.AttributeTarget;
import org.quorate.model.FencingLevel.NodeTarget;
import org.quorate.model.FencingLevel.PatternTarget;

/// Fencing levels in pcs's words. Before 0.12 not every pcs takes an id for a level, so it can only say those that are
/// called what it would call them.
///
/// Source: pcs/lib/cib/fencing_topology.py
public final class LevelSteps {
    private final Facts facts;
    private final CibPieces cib;
    private final PcsVersion version;
    private final Map<Content, Long> levelsByContent;

    /// The part of a level that pcs compares to find duplicates.
    private record Content(FencingLevel.Target target, String index, List<String> devices) {

        static Content of(FencingLevel level) {
            return new Content(level.target(), level.index(), level.devices());
        }
    }

    LevelSteps(Facts facts, CibPieces cib, PcsVersion version) {
        this.facts = facts;
        this.cib = cib;
        this.version = version;
        levelsByContent = facts.topology().all(FencingLevel.class).collect(Collectors.groupingBy(Content::of, Collectors.counting()));
    }

    List<Step> steps(FencingLevel level) {
        Optional<String> limit = limit(level);
        if (limit.isPresent()) {
            return cib.insert("fencing-topology", level.name(), limit.get(), List.of(level.id()));
        }
        List<String> words = new ArrayList<>(List.of("stonith", "level", "add", level.index(), target(level.target())));
        words.addAll(level.devices());
        if (!level.name().equals(pcsName(level))) {
            words.add("id=" + level.name());
        }
        return List.of(new Step.Say(words, List.of(level.id())));
    }

    private Optional<String> limit(FencingLevel level) {
        return first(when(!level.index().matches("[1-9]"), "the level " + level.index()),
                level.name().equals(pcsName(level)) ? Optional.empty() : version.hasLevelIds() ? PcsLimits.id(level.name()) : Optional.of("the id of a fencing level"),
                when(level.devices().isEmpty() || !level.devices().stream().allMatch(name -> facts.fencing().device(name).isPresent()),
                        "a fencing level with devices that do not exist"),
                when(level.devices().stream().anyMatch(this::hasTemplate), "a fencing level with a device that uses a template"),
                when(levelsByContent.getOrDefault(Content.of(level), 0L) > 1, "two equal fencing levels"),
                switch (level.target()) {
                    case NodeTarget(String node) -> first(when(facts.nodes().find(node).isEmpty(), "a node that does not exist"),
                            when(node.contains("%"), "this node name"));
                    case PatternTarget(String regex) -> when(regex.isEmpty(), "an empty pattern");
                    case AttributeTarget(String attribute, String value) ->
                            when(attribute.isEmpty() || attribute.contains("=") || value.isEmpty(), "this target attribute");
                },
                PcsLimits.foreign(level.foreign()));
    }

    /// pcs recognises a fence device only by its own `class`.
    private boolean hasTemplate(String device) {
        return facts.fencing().device(device).flatMap(found -> found.primitive().template()).isPresent();
    }

    private static String pcsName(FencingLevel level) {
        String target = switch (level.target()) {
            case NodeTarget(String node) -> node;
            case PatternTarget(String regex) -> regex;
            case AttributeTarget(String attribute, String _) -> attribute;
        };
        return "fl-" + target.replaceAll("[^A-Za-z0-9_.-]", "") + "-" + level.index();
    }

    /// The target of a level as an argument of pcs.
    public static String target(FencingLevel.Target target) {
        return switch (target) {
            case NodeTarget(String node) -> node;
            case PatternTarget(String regex) -> "regexp%" + regex;
            case AttributeTarget(String attribute, String value) -> "attrib%" + attribute + "=" + value;
        };
    }
}
