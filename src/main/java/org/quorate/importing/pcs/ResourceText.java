package org.quorate.importing.pcs;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.finding.Severity;
import org.quorate.importing.draft.CibDraft;
import org.quorate.importing.draft.Part;

/// Resources and fence devices as pcs prints them: as blocks since 0.10.14 and 0.11.3, and as lines before.
final class ResourceText {

    private static final Map<String, String> KINDS =
            Map.of("Resource", "primitive", "Group", "group", "Clone", "clone", "Master", "master", "Bundle", "bundle");
    private static final List<String> CONTAINERS = List.of("podman", "docker", "rkt");
    private static final Pattern HEAD = Pattern.compile("\\w+: (\\S+)(?: \\((.*)\\))?");
    /// an operation on a line; the next one follows
    private static final Pattern OPERATION = Pattern.compile("(\\S+)(?: (.*?))? \\(([^()\\s]+)\\)(?: |$)");
    private static final Pattern OPERATION_HEAD = Pattern.compile("([^:\\s]+): (\\S+)");
    private static final Pattern MAPPING = Pattern.compile("(.*?) ?\\((\\S+)\\)");
    private static final String CHECK_LEVEL = "OCF_CHECK_LEVEL";

    private final CibDraft draft;
    private final BlockLedger ledger;
    private final SetText sets;

    ResourceText(CibDraft draft, BlockLedger ledger, SetText sets) {
        this.draft = draft;
        this.ledger = ledger;
        this.sets = sets;
    }

    static boolean isResource(Block block) {
        return KINDS.containsKey(block.head()) && HEAD.matcher(block.text()).matches();
    }

    void read(Part parent, Block block) {
        Matcher head = HEAD.matcher(block.text());
        if (!isResource(block) || !head.matches()) {
            return;
        }
        Part resource = parent.add(KINDS.getOrDefault(block.head(), "primitive")).set("id", head.group(1)).at(block.line());
        ledger.takePairs(block, head.group(2) == null ? "" : head.group(2)).forEach(resource::set);
        if (resource.get("template").isPresent()) {
            draft.tell(Severity.WARNING, block.line(),
                    "%s uses the template %s, which pcs does not print. Import the CIB instead.".formatted(head.group(1),
                            resource.get("template").get()));
        }
        // pcs writes the members before what they have in common
        block.children().stream().filter(ResourceText::isResource).forEach(child -> read(resource, child));
        block.children().stream().filter(child -> !isResource(child)).forEach(child -> part(resource, child));
        if (resource.name().equals("bundle") && resource.children().stream().noneMatch(child -> CONTAINERS.contains(child.name()))) {
            draft.tell(Severity.WARNING, block.line(),
                    "The container of %s is missing: pcs 0.9 does not print podman containers.".formatted(head.group(1)));
        }
    }

    private void part(Part resource, Block block) {
        switch (block.head()) {
            case "Description" -> {
                resource.set("description", block.rest());
                ledger.take(block);
            }
            case "Attributes" -> sets.read(resource, "instance_attributes", block);
            case "Meta Attributes", "Meta Attrs" -> sets.read(resource, "meta_attributes", block);
            case "Utilization" -> sets.read(resource, "utilization", block);
            case "Operations" -> operations(resource.add("operations"), block);
            case "Podman", "Docker", "Rkt" ->
                    ledger.takePairs(block, block.rest()).forEach(resource.add(block.head().toLowerCase(Locale.ROOT))::set);
            case "Network" -> ledger.takePairs(block, block.rest()).forEach(resource.the("network")::set);
            case "Port Mapping" -> mappings(resource.the("network"), "port-mapping", block);
            case "Storage Mapping" -> mappings(resource.the("storage"), "storage-mapping", block);
            default -> {
            }
        }
    }

    private void mappings(Part parent, String element, Block block) {
        takeHeading(block);
        for (Block child : block.children()) {
            Matcher mapping = MAPPING.matcher(child.text());
            Part part = parent.add(element);
            if (mapping.matches()) {
                part.set("id", mapping.group(2));
            }
            ledger.takePairs(child, mapping.matches() ? mapping.group(1) : child.text()).forEach(part::set);
        }
    }

    private void takeHeading(Block block) {
        if (block.rest().isEmpty()) {
            ledger.take(block);
        }
    }

    private void operations(Part operations, Block block) {
        String text = block.rest();
        Matcher line = OPERATION.matcher(text);
        int end = 0;
        while (line.region(end, text.length()).lookingAt() && Pairs.isList(line.group(2) == null ? "" : line.group(2))) {
            Part operation = operations.add("op").set("id", line.group(3)).set("name", line.group(1)).at(block.line());
            Pairs.all(line.group(2) == null ? "" : line.group(2)).forEach((name, value) -> option(operation, name, value));
            end = line.end();
        }
        if (end == text.length()) {
            ledger.take(block);
        }
        for (Block child : block.children()) {
            Matcher head = OPERATION_HEAD.matcher(child.text());
            if (head.matches()) {
                ledger.take(child);
                Part operation = operations.add("op").set("id", head.group(2)).set("name", head.group(1)).at(child.line());
                child.children().forEach(options -> ledger.takePairs(options, options.text())
                        .forEach((name, value) -> option(operation, name, name.equals("role") ? today(value) : value)));
            }
        }
    }

    /// 0.10.14 to 0.10.19 print the old names of roles, whatever the CIB has.
    private static String today(String role) {
        return role.equals("Master") ? "Promoted" : role.equals("Slave") ? "Unpromoted" : role;
    }

    private static void option(Part operation, String name, String value) {
        if (name.equals(CHECK_LEVEL)) {
            operation.the("instance_attributes").pair(name, value);
        } else {
            operation.set(name, value);
        }
    }
}
