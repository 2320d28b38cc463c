package org.quorate.importing.pcs;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.finding.Severity;
import org.quorate.importing.draft.CibDraft;
import org.quorate.importing.draft.Part;
import org.quorate.importing.draft.SkipReason;
import org.quorate.model.ClusterPart;
import org.quorate.text.Names;

/// `pcs status --full`: the nodes, and the resources with their agents in groups, clones and bundles.
public final class PcsStatus {

    private static final Pattern RESOURCES = Pattern.compile("Full [Ll]ist of [Rr]esources:");
    /// without `--full` nodes have no ids, and clones no agents
    private static final Pattern FULL = Pattern.compile("(?:Node|Online: \\[) \\S+ \\(\\d+\\)");
    private static final Pattern HEADING = Pattern.compile("(?:[A-Z]\\w+ ){0,3}[A-Z]\\w+:");
    private static final Pattern NODES = Pattern.compile("(?:Node |(?:Online|OFFLINE): \\[).*");
    private static final Pattern NODE = Pattern.compile(" (\\S+) \\((\\d+)\\)");
    private static final Pattern GUEST = Pattern.compile(" ([^\\s@]+)@");
    private static final Pattern PRIMITIVE = Pattern.compile("([^\\s:]+)(?::\\d+)?\\s+\\((\\w+:[^\\s)]+)\\).*");
    private static final Pattern PARENT = Pattern.compile("(Resource Group|Clone Set|Master/Slave Set|Container bundle|\\w+ container)"
            + "(?: set)?: ([^\\s:]+)(?: \\[(\\S+)\\])?(.*)");
    private static final Pattern EMPTY = Pattern.compile("Replica\\[\\d+\\]|No resources|Stopped.*: \\[.*\\]");

    /// @param image of a bundle
    private record Parent(int depth, Part part, String image) {}

    private final CibDraft draft = CibDraft.ofParts();
    /// a clone is printed once for each instance
    private final Map<String, Part> resources = new HashMap<>();
    private final Set<String> nodes = new HashSet<>();
    private final Set<String> guests = new HashSet<>();
    private final Deque<Parent> parents = new ArrayDeque<>();

    private PcsStatus() {
    }

    public static boolean is(String text) {
        return text.contains("Current DC: ") && RESOURCES.matcher(text).find() && FULL.matcher(text).find();
    }

    public static CibDraft read(String text) {
        PcsStatus status = new PcsStatus();
        status.lines(text.lines().toList());
        return status.draft;
    }

    private void lines(List<String> lines) {
        boolean inResources = false;
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).stripTrailing();
            String text = line.replaceFirst("^[\\s*]+", "");
            boolean isUsed;
            if (RESOURCES.matcher(text).matches() || HEADING.matcher(text).matches()) {
                inResources = RESOURCES.matcher(text).matches();
                isUsed = inResources;
            } else if (!inResources) {
                isUsed = summary(text);
            } else {
                isUsed = !text.isEmpty() && !EMPTY.matcher(text).matches() && resource(line.length() - text.length(), text);
                if (!isUsed && !text.isEmpty() && !EMPTY.matcher(text).matches()) {
                    draft.lines().notUnderstood(i + 1, i + 1, text, Set.of(ClusterPart.RESOURCES, ClusterPart.FENCE_DEVICES));
                }
            }
            if (isUsed) {
                draft.lines().applied(i + 1, i + 1);
            } else {
                draft.lines().skipped(i + 1, i + 1, SkipReason.STATUS);
            }
        }
        draft.says(ClusterPart.NODES);
        if (inResources) {
            draft.tell(Severity.WARNING, lines.size(), "The text ends inside the resource list. Check that all of it was copied.");
        } else {
            draft.says(ClusterPart.RESOURCES);
            draft.says(ClusterPart.FENCE_DEVICES);
        }
        if (!guests.isEmpty()) {
            draft.tell(Severity.INFO, 0, "Guest nodes are not imported, because the status does not show their resources' settings: %s."
                    .formatted(Names.listed(guests.stream().sorted().toList())));
        }
    }

    /// @return whether the line names the cluster or its nodes
    private boolean summary(String text) {
        if (text.startsWith("Cluster name: ")) {
            draft.name(text.substring(text.indexOf(':') + 2));
        } else if (text.startsWith("Guest")) {
            GUEST.matcher(text).results().forEach(guest -> guests.add(guest.group(1)));
        } else if (NODES.matcher(text).matches()) {
            NODE.matcher(text).results().filter(node -> nodes.add(node.group(1)))
                    .forEach(node -> draft.section("nodes").add("node").set("id", node.group(2)).set("uname", node.group(1)));
            // Pacemaker 1 gives the id of a lost node, and without --full not those of the others
            if (text.endsWith("]") && !NODE.matcher(text).find()) {
                Stream.of(text.replaceAll(".*\\[|]", "").strip().split("\\s+"))
                        .filter(node -> !node.isEmpty() && nodes.add(node))
                        .forEach(node -> draft.section("nodes").add("node").set("uname", node));
            }
        } else {
            return false;
        }
        return true;
    }

    /// @return whether the line is understood
    private boolean resource(int depth, String text) {
        parents.removeIf(parent -> parent.depth() >= depth);
        Matcher parent = PARENT.matcher(text);
        // a group in a clone is as deep as it goes
        if (parent.matches() && parents.size() < 2) {
            String kind = parent.group(1).endsWith("Group") ? "group" : parent.group(1).endsWith("Set") ? "clone" : "bundle";
            Part part = part(kind, parent.group(2));
            if (part.children().isEmpty() && (text.startsWith("Master") || parent.group(4).contains("(promotable"))) {
                part.add("meta_attributes").pair("promotable", "true");
            }
            parents.push(new Parent(depth, part, Optional.ofNullable(parent.group(3)).orElse("")));
            return true;
        }
        Matcher primitive = PRIMITIVE.matcher(text);
        if (primitive.matches() && !text.contains("ORPHANED") && !guests.contains(primitive.group(1))) {
            primitive(primitive.group(1), primitive.group(2).replace("::", ":"));
        }
        return primitive.matches();
    }

    /// Pacemaker itself makes a bundle's addresses, containers and connections.
    private void primitive(String id, String agent) {
        Parent parent = parents.peek();
        if (parent != null && parent.part().name().equals("bundle")) {
            Matcher made = Pattern.compile(Pattern.quote(parent.part().get("id").orElse("")) + "-(?:ip-.*|(?:(docker|podman|rkt)-)?\\d+)")
                    .matcher(id);
            if (made.matches()) {
                Optional.ofNullable(made.group(1)).ifPresent(engine -> parent.part().first(engine).set("image", parent.image()));
                return;
            }
        }
        part("primitive", id).agent(agent);
    }

    private Part part(String kind, String id) {
        return resources.computeIfAbsent(id,
                _ -> draft.resource(parents.isEmpty() ? draft.section("resources") : parents.getFirst().part(), kind, id));
    }
}
