package org.quorate.compose.resources;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.agents.AgentCatalogue;
import org.quorate.compose.services.AgentChange;
import org.quorate.compose.table.Table.Cell;
import org.quorate.compose.table.Table.Column;
import org.quorate.compose.table.Table.State;
import org.quorate.model.AgentName;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.Components;
import org.quorate.model.Group;
import org.quorate.model.Numbers;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.Topology;

/// A column of the resources table.
///
/// @param option the one option that the column holds; empty for the other columns
record ResourceColumn(Kind kind, String option) {

    private static final String TARGET_ROLE = "target-role";
    private static final String STICKINESS = "resource-stickiness";
    private static final List<String> ROLES = List.of("Started", "Stopped", "Promoted", "Unpromoted");
    private static final List<String> FORMER_ROLES = List.of("Master", "Slave");

    enum Kind {
        NAME,
        TYPE,
        AGENT,
        PARAMETERS,
        META,
        UTILIZATION
    }

    /// Each parameter in use also has a column of its own, for filling a series.
    static List<ResourceColumn> of(List<Resource> resources) {
        return Stream.of(
                Stream.of(Kind.NAME, Kind.TYPE, Kind.AGENT, Kind.PARAMETERS).map(kind -> new ResourceColumn(kind, "")),
                options(resources, Kind.PARAMETERS).sorted().map(name -> new ResourceColumn(Kind.PARAMETERS, name)),
                Stream.of(TARGET_ROLE, STICKINESS, "").map(name -> new ResourceColumn(Kind.META, name)),
                Stream.concat(Stream.of("cpu", "memory"), options(resources, Kind.UTILIZATION).sorted()).distinct()
                        .map(name -> new ResourceColumn(Kind.UTILIZATION, name)))
                .flatMap(Function.identity()).toList();
    }

    private static Stream<String> options(List<Resource> resources, Kind kind) {
        return resources.stream().flatMap(resource -> Pairs.shown(new ResourceColumn(kind, "").sets(resource)).keySet().stream())
                .distinct();
    }

    Column heading() {
        return switch (kind) {
            case NAME -> Column.text("name", "Name", 190);
            case TYPE -> Column.text("type", "Type", 122);
            case AGENT -> Column.text("agent", "Agent", 200);
            case PARAMETERS -> option.isEmpty() ? Column.text("parameters", "Parameters", 300)
                    : Column.text("parameter-" + option, option, 140).asOptional();
            case META -> option.isEmpty() ? Column.text("meta", "Other meta attributes", 220)
                    : option.equals(TARGET_ROLE) ? Column.text(option, "Target role", 90) : Column.number(option, "Stickiness", 84);
            case UTILIZATION -> Column.number("utilization-" + option, "Utilization: " + option, 96 + 7 * option.length());
        };
    }

    List<NvSet> sets(Resource resource) {
        return switch (kind) {
            case META -> resource.metaAttributes();
            case PARAMETERS -> resource instanceof Primitive primitive ? primitive.instanceAttributes() : List.of();
            case UTILIZATION -> resource instanceof Primitive primitive ? primitive.utilization() : List.of();
            case NAME, TYPE, AGENT -> List.of();
        };
    }

    /// The options that the column shows.
    Map<String, String> pairs(Resource resource) {
        Map<String, String> pairs = new LinkedHashMap<>(Pairs.shown(sets(resource)));
        pairs.keySet().removeIf(name -> option.isEmpty() ? kind == Kind.META && (name.equals(TARGET_ROLE) || name.equals(STICKINESS))
                : !name.equals(option));
        return pairs;
    }

    /// Whether the resource has values for this column that only the inspector shows.
    boolean hidesValues(Resource resource) {
        List<NvSet> sets = sets(resource);
        return !option.isEmpty() ? Pairs.isHidden(sets, option) : sets.stream().anyMatch(set -> set.rule().isPresent()
                || set.reference().isPresent() || set.pairs().stream().anyMatch(pair -> Pairs.isHidden(sets, pair.name())));
    }

    Cell cell(Topology topology, Resource resource) {
        if (kind == Kind.NAME) {
            return editable(resource.name(), "Name");
        }
        if (kind == Kind.TYPE) {
            return Cell.readOnly(type(topology, resource), State.INACTIVE);
        }
        if (kind != Kind.META && !(resource instanceof Primitive)) {
            return Cell.readOnly("", State.INACTIVE);
        }
        if (kind == Kind.AGENT && resource instanceof Primitive primitive) {
            return primitive.template().map(template -> Cell.readOnly("From " + template, State.INACTIVE))
                    .orElseGet(() -> editable(primitive.agent().toString(), "ocf:provider:type"));
        }
        if (option.isEmpty()) {
            return editable(Pairs.write(pairs(resource)), "name=value");
        }
        String text = pairs(resource).getOrDefault(option, "");
        // A field of one line would change such a text.
        return hidesValues(resource) || !text.equals(text.strip()) || text.chars().anyMatch(Character::isISOControl)
                ? Cell.readOnly(text.replaceAll("\\s+", " ").strip(), State.INACTIVE) : editable(text, "");
    }

    private static Cell editable(String text, String hint) {
        return new Cell(text, State.PLAIN, true, hint);
    }

    private static String type(Topology topology, Resource resource) {
        return switch (resource) {
            case Group _ -> "Group";
            case Clone clone -> clone.isPromotable() ? "Promotable clone" : "Clone";
            case Bundle _ -> "Bundle";
            case Primitive primitive -> topology.isFenceDevice(primitive) ? "Fence device"
                    : topology.isRemoteConnection(primitive)
                            ? "Remote node" : primitive.guestNode().isPresent() ? "Guest node" : "Primitive";
        };
    }

    List<String> choices() {
        return kind == Kind.AGENT ? AgentCatalogue.bundled().entries().stream().map(entry -> entry.name().toString()).toList()
                : kind == Kind.META && option.equals(TARGET_ROLE) ? ROLES : List.of();
    }

    /// Changes only the options whose value differs from the one that was shown.
    ///
    /// @param shown the resource before any value of the same paste was applied
    /// @throws IllegalArgumentException if the text is no value for this column
    Resource with(Resource resource, Resource shown, String text) {
        if (kind == Kind.AGENT) {
            return AgentChange.of((Primitive) resource, agent(text));
        }
        Map<String, String> before = pairs(shown);
        Map<String, String> after = option.isEmpty() ? Pairs.read(text) : text.isEmpty() ? Map.of() : Map.of(option, checked(text));
        Set<String> names = new LinkedHashSet<>(before.keySet());
        names.addAll(after.keySet());
        List<NvSet> sets = sets(resource);
        for (String name : names) {
            Optional<String> value = Optional.ofNullable(after.get(name));
            sets = value.equals(Optional.ofNullable(before.get(name))) ? sets : Pairs.with(sets, name, value);
        }
        return kind == Kind.META ? resource.withMetaAttributes(sets)
                : kind == Kind.PARAMETERS ? resource.withInstanceAttributes(sets)
                : Components.with((Primitive) resource, "utilization", sets);
    }

    /// A type alone is enough if the catalogue has one such agent.
    static AgentName agent(String text) {
        if (text.matches("ocf(:[^\\s:]+){2}|(?!ocf:)[a-z]+:\\S+")) {
            return AgentName.parse(text);
        }
        List<AgentName> named = AgentCatalogue.bundled().entries().stream().map(AgentCatalogue.Entry::name)
                .filter(agent -> agent.type().equalsIgnoreCase(text)).toList();
        require(named.size() == 1, "Enter an agent as ocf:provider:type or standard:type.");
        return named.getFirst();
    }

    private String checked(String text) {
        if (kind == Kind.UTILIZATION) {
            require(Numbers.integer(text).filter(amount -> amount >= 0).isPresent(), "Enter a whole number.");
        } else if (kind == Kind.META && option.equals(STICKINESS)) {
            String score = text.toUpperCase(Locale.ROOT);
            require(score.matches("[+-]?(\\d+|INFINITY)") && new Score(score).value().isPresent(), "Enter a whole number or INFINITY.");
            return score;
        } else if (kind == Kind.META) {
            return Stream.concat(ROLES.stream(), FORMER_ROLES.stream()).filter(text::equalsIgnoreCase).findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("Enter Started, Stopped, Promoted or Unpromoted."));
        }
        return text;
    }

    static void require(boolean holds, String expected) {
        if (!holds) {
            throw new IllegalArgumentException(expected);
        }
    }
}
