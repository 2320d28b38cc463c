package org.quorate.importing.pcs;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.finding.Severity;
import org.quorate.importing.draft.CibDraft;
import org.quorate.importing.draft.LineLedger;
import org.quorate.importing.draft.Part;
import org.quorate.importing.draft.SkipReason;
import org.quorate.model.ClusterPart;

/// The text of `pcs config`, of any version: what it prints tells how it is to be read.
public final class PcsConfig {

    private static final Pattern SECTION = Pattern
            .compile("(?:Cluster Name|Pacemaker Nodes|Resources|Stonith Devices|Fencing Levels|Resources Defaults|Operations Defaults"
                    + "|Cluster Properties|(?:Location|Colocation|Order|Ordering|Ticket)(?: Set)? Constraints):");
    private static final Pattern HEADING = Pattern.compile("(?m)^" + SECTION.pattern()
            + "|^ ?(?:Resource|Group|Clone|Master|Bundle): \\S+(?: \\(.*\\))?$|^Target.*: .*\\R +Level \\d");
    private static final Pattern LEVEL = Pattern.compile("Level (\\d+)(?: - |: )(.*)");
    private static final Pattern TARGET = Pattern.compile("Target(?: \\((node|regexp|attribute(?=.*=))\\))?: (.*)");
    private static final Pattern NONE = Pattern.compile("No .* (?:defined|set)|NO .*");
    private static final Pattern PROPERTY = Pattern.compile("([^:= ]+)(?:: |:$|=)(.*)");

    private static final Set<String> RESOURCES = Set.of("Resource", "Group", "Clone", "Master", "Bundle");
    private static final Map<ClusterPart, String> HEADINGS = Map.of(ClusterPart.NODES, "Pacemaker Nodes",
            ClusterPart.RESOURCES, "Resources", ClusterPart.FENCE_DEVICES, "Stonith Devices",
            ClusterPart.FENCING_LEVELS, "Fencing Levels|Target.*", ClusterPart.CONSTRAINTS, ".* Constraints",
            ClusterPart.RESOURCE_DEFAULTS, "Resources Defaults", ClusterPart.OPERATION_DEFAULTS, "Operations Defaults",
            ClusterPart.PROPERTIES, "Cluster Properties", ClusterPart.TAGS, "Tags");

    private final CibDraft draft;
    private final BlockLedger ledger;
    private final SetText sets;
    private final ResourceText resources;
    private final List<String> nodes = new ArrayList<>();
    /// The first lines of the resources within groups and clones. pcs shows such a fence device again on its own.
    private final Set<String> members = new HashSet<>();
    private final boolean listsPacemakerNodes;

    private PcsConfig(CibDraft draft, List<Block> blocks) {
        this.draft = draft;
        listsPacemakerNodes = blocks.stream().anyMatch(block -> block.head().equals("Pacemaker Nodes") && !block.children().isEmpty());
        ledger = new BlockLedger(draft);
        sets = new SetText(ledger);
        resources = new ResourceText(draft, ledger, sets);
    }

    /// Whether a text is this or a part of it.
    public static boolean is(String text) {
        return HEADING.matcher(text).find();
    }

    public static boolean isSection(String line) {
        return SECTION.matcher(line).lookingAt();
    }

    public static CibDraft read(String text) {
        List<Block> blocks = Block.of(text.lines().toList());
        // `pcs resource config` and `pcs stonith config` say nothing of the rest
        boolean hasOnlyResources = blocks.stream().map(Block::head).allMatch(RESOURCES::contains);
        PcsConfig config = new PcsConfig(hasOnlyResources ? CibDraft.ofParts() : new CibDraft(), blocks);
        List.of(ClusterPart.PARAMETERS, ClusterPart.OPERATIONS).forEach(config.draft::says);
        blocks.stream().flatMap(block -> RESOURCES.contains(block.head()) ? Stream.of(block) : block.children().stream())
                .filter(ResourceText::isResource).flatMap(PcsConfig::members).forEach(config.members::add);
        blocks.forEach(config::section);
        blocks.stream().flatMap(Block::all).flatMap(block -> block.misalignedResource().stream()).forEach(block -> config.draft
                .tell(Severity.ERROR, block.line(), "This resource is indented less than the one before it. Restore the indentation."));
        config.excerpt(blocks.stream().map(Block::head).toList());
        config.draft.section("resources").element().all().filter(each -> each.name().equals("primitive")).forEach(each -> config.draft
                .says(each.attribute("class").equals(Optional.of("stonith")) ? ClusterPart.FENCE_DEVICES : ClusterPart.RESOURCES));
        if (!config.draft.name().isEmpty() && blocks.stream().noneMatch(PcsConfig::mayBeLast)) {
            config.draft.tell(Severity.WARNING, (int) text.lines().count(),
                    "The text ends before its last section, Quorum. Check that all of it was copied.");
        }
        return config.draft;
    }

    /// Since 0.11.6, pcs prints the ID of the properties, and no section Quorum if it would be empty.
    private static boolean mayBeLast(Block section) {
        return section.head().equals("Quorum") || section.head().equals("Cluster Properties") && !section.rest().isEmpty();
    }

    /// A cluster has properties, and they come late. A text of a named cluster without them is cut off, and one without the nodes too is an
    /// excerpt: what it has no heading for is not known.
    private void excerpt(List<String> heads) {
        boolean isPart = !draft.name().isEmpty() || !heads.contains("Cluster Name") && !heads.contains("Pacemaker Nodes");
        if (isPart && !heads.contains("Cluster Properties") && !heads.contains("Quorum")) {
            HEADINGS.forEach((part, heading) -> {
                if (heads.stream().noneMatch(head -> head.matches(heading))) {
                    draft.lacks(part);
                }
            });
        }
    }

    private static Stream<String> members(Block parent) {
        return parent.children().stream().filter(child -> RESOURCES.contains(child.head()))
                .flatMap(child -> Stream.concat(Stream.of(child.text()), members(child)));
    }

    private void section(Block block) {
        switch (block.head()) {
            case "Cluster Name" -> name(block);
            case "Warning" -> ledger.skip(block, SkipReason.COMMAND_OUTPUT);
            case "UID/GID" -> ledger.skip(block, SkipReason.NOT_CONFIGURATION);
            case "Quorum" -> ClusterConfig.quorum(block, ledger).ifPresent(draft::corosync);
            case "Corosync Nodes" -> corosyncNodes(block);
            case "Pacemaker Nodes" -> objects(block).forEach(this::nodes);
            case "Resources", "Stonith Devices" -> objects(block).forEach(this::resource);
            case "Resource", "Group", "Clone", "Master", "Bundle" -> resource(block);
            case "Fencing Levels" -> objects(block).forEach(this::levels);
            case "Target", "Target (node)", "Target (regexp)", "Target (attribute)" -> levels(block);
            case "Resources Defaults" -> objects(block).forEach(child -> defaults("rsc_defaults", child));
            case "Operations Defaults" -> objects(block).forEach(child -> defaults("op_defaults", child));
            case "Cluster Properties" -> properties(block);
            case "Alerts" -> objects(block)
                    .forEach(child -> ledger.object(child, "alerts", alerts -> new AlertText(ledger, sets).read(alerts, "alert", child)));
            case "Tags" -> objects(block).forEach(child -> ledger.object(child, "tags", tags -> tag(tags, child)));
            default -> constraints(block);
        }
    }

    private void name(Block block) {
        if (block.line() == block.lastLine()) {
            ledger.take(block);
        }
        if (ledger.close(block, LineLedger.ALL_PARTS) && !block.rest().isEmpty()) {
            draft.name(block.rest());
        }
    }

    /// Accounts for the heading of a section, and returns what is below it.
    private List<Block> objects(Block section) {
        if (!section.rest().isEmpty()) {
            ledger.close(section, LineLedger.ALL_PARTS);
            return List.of();
        }
        return children(section);
    }

    /// without the line that says that there are none
    private List<Block> children(Block block) {
        ledger.heading(block);
        Map<Boolean, List<Block>> byNone = block.children().stream()
                .collect(Collectors.partitioningBy(child -> NONE.matcher(child.text()).matches() && child.children().isEmpty()));
        byNone.getOrDefault(true, List.of()).forEach(ledger::heading);
        return byNone.getOrDefault(false, List.of());
    }

    private void resource(Block block) {
        if (members.contains(block.text())) {
            ledger.skip(block, SkipReason.REPEATED);
            return;
        }
        boolean isDevice = block.head().equals("Resource") && block.text().contains("class=stonith");
        boolean mayHaveDevice = !ResourceText.isResource(block) || block.all().anyMatch(each -> each.text().contains("class=stonith"));
        Set<ClusterPart> affected = isDevice ? Set.of(ClusterPart.FENCE_DEVICES)
                : mayHaveDevice ? Set.of(ClusterPart.RESOURCES, ClusterPart.FENCE_DEVICES) : Set.of(ClusterPart.RESOURCES);
        ledger.object(block, "resources", affected, section -> resources.read(section, block));
    }

    private void constraints(Block block) {
        String head = block.head();
        if (!head.endsWith(" Constraints")) {
            ledger.close(block, LineLedger.ALL_PARTS);
            return;
        }
        String kind = head.substring(0, head.indexOf(' '));
        for (Block child : objects(block)) {
            if (NewConstraints.isNew(child)) {
                new NewConstraints(ledger).read(kind, child);
            } else {
                new OldConstraints(ledger).read(kind, child);
            }
        }
    }

    /// The CIB gets its nodes when the cluster first starts. From then on it has the better names, because Corosync may have addresses.
    private void corosyncNodes(Block block) {
        if (listsPacemakerNodes) {
            ledger.skip(block, SkipReason.REPEATED);
        } else {
            objects(block).forEach(this::nodes);
        }
    }

    private void nodes(Block block) {
        ledger.object(block, "nodes", section -> {
            List<String> names = List.of(block.text().split(" +"));
            names.forEach(name -> section.add("node").set("uname", name));
            nodes.addAll(names);
            if (names.stream().noneMatch(name -> name.endsWith(":"))) {
                ledger.take(block);
            }
        });
    }

    /// The levels of one target are one object.
    private void levels(Block block) {
        Matcher target = TARGET.matcher(block.text());
        if (!target.matches()) {
            ledger.close(block, Set.of(ClusterPart.FENCING_LEVELS));
            return;
        }
        ledger.take(block);
        ledger.object(block, "fencing-topology", topology -> block.children().forEach(child -> level(topology, target, child)));
    }

    private void level(Part topology, Matcher target, Block block) {
        Matcher level = LEVEL.matcher(block.text());
        if (!level.matches()) {
            return;
        }
        ledger.take(block);
        Part part = topology.add("fencing-level").set("index", level.group(1)).set("devices", level.group(2).replaceAll("[, ]+", ","))
                .at(block.line());
        String name = target.group(2);
        switch (target.group(1) == null ? kind(name) : target.group(1)) {
            case "regexp" -> part.set("target-pattern", name);
            case "attribute" -> part.set("target-attribute", name.substring(0, name.indexOf('='))).set("target-value",
                    name.substring(name.indexOf('=') + 1));
            default -> part.set("target", name);
        }
    }

    /// Before 0.10.11 a pattern looks like a node.
    private String kind(String name) {
        boolean pattern = !nodes.contains(name) && name.matches(".*[\\[\\](){}*+?|^$\\\\].*");
        return pattern ? "regexp" : name.indexOf('=') > 0 ? "attribute" : "node";
    }

    private void defaults(String section, Block block) {
        if (block.head().equals("Meta Attrs")) {
            ledger.object(block, section, parent -> sets.read(parent, "meta_attributes", block));
            return;
        }
        Matcher option = PROPERTY.matcher(block.text());
        if (isOption(block, option, section)) {
            draft.section(section).the("meta_attributes").pair(option.group(1), Pairs.unquoted(option.group(2))).at(block.line());
        }
    }

    /// Accounts for a line that should be one option.
    private boolean isOption(Block block, Matcher option, String section) {
        if (option.matches()) {
            ledger.take(block);
        }
        return ledger.close(block, Set.copyOf(ClusterPart.in(section)));
    }

    /// `Cluster Properties: ID score=1`; a rule applies to all properties of the set.
    private void properties(Block block) {
        if (block.rest().contains(" ") || block.children().stream().anyMatch(RuleText::isRule)) {
            ledger.object(block, "crm_config", section -> sets.read(section, "cluster_property_set", block));
            return;
        }
        for (Block child : children(block)) {
            Matcher property = PROPERTY.matcher(child.text());
            if (isOption(child, property, "crm_config")) {
                Part set = draft.section("crm_config").the("cluster_property_set");
                set.set("id", block.rest().isEmpty() ? "cib-bootstrap-options" : block.rest());
                set.pair(property.group(1), Pairs.unquoted(property.group(2))).at(child.line());
            }
        }
    }

    private void tag(Part tags, Block block) {
        Part tag = tags.add("tag").set("id", block.text());
        block.children().forEach(child -> tag.add("obj_ref").set("id", child.text()));
        Stream.concat(Stream.of(block), block.children().stream()).filter(each -> !each.text().contains(" ")).forEach(ledger::take);
    }
}
