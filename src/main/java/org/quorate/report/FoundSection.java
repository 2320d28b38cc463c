package org.quorate.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Primitive;
import org.quorate.simulate.Placement;
import org.quorate.simulate.StartState;
import org.quorate.simulate.found.FoundEntry;
import org.quorate.simulate.found.FoundEntry.Kind;
import org.quorate.simulate.found.FoundState;
import org.quorate.simulate.quorum.state.QuorumState;
import org.quorate.text.Count;
import org.quorate.text.Groups;
import org.quorate.text.Ranges;

/// Shows the cluster as it was found: the worst entries on page 1, and each node after the diagrams.
final class FoundSection {

    static final String DETAILS = "Nodes and resources";
    private static final int MOST_ON_FIRST_PAGE = 5;
    private static final int NAMED = 3;

    private final Facts facts;
    private final FoundState found;
    private final QuorumState quorum;

    /// @param facts with a status
    FoundSection(Facts facts) {
        this.facts = facts;
        found = FoundState.of(facts).orElseThrow();
        quorum = QuorumState.of(facts);
    }

    List<Html> summary() {
        List<FoundEntry> entries = found.entries();
        Sign sign = found.hasFailure() ? Sign.ERROR : entries.isEmpty() ? Sign.OK : Sign.ONLY;
        boolean isAllUp = subjects(Kind.STOPPED).isEmpty() && subjects(Kind.OFFLINE).isEmpty();
        String withoutFailure = isAllUp ? "no open failure" : "not everything is running";
        String state = found.hasFailure() ? "the cluster needs attention" : entries.isEmpty() ? "healthy" : withoutFailure;
        List<Html> lines = onFirstPage().stream().<Html>map(entry -> Html.of("li", Html.of("b", entry.summary()), " " + entry.detail()))
                .toList();
        long more = entries.size() - entries.stream().filter(onFirstPage()::contains).count();
        String text = (entries.isEmpty() ? found.headline() + " " : "") + quorum.headline()
                + (more == 0 ? "" : " %s under %s.".formatted(Count.of(more, "more entry follows", "more entries follow"), DETAILS));
        return List.of(Html.of("section", Html.of("h2", sign.html(), StartState.AS_FOUND + ": " + state),
                lines.isEmpty() ? "" : Html.of("ul", lines),
                found.recovery().text().map(result -> Html.of("p", Html.of("b", "Pending recovery: "), result)).stream().toList(),
                Html.of("p", text))
                .styled("verdict " + sign.name().toLowerCase(Locale.ROOT)));
    }

    /// If there are too many entries, those on guest nodes give way to those on their hosts. Then each kind gets one line.
    private List<FoundEntry> onFirstPage() {
        List<FoundEntry> entries = found.entries();
        if (entries.size() > MOST_ON_FIRST_PAGE) {
            entries = entries.stream().filter(entry -> !entry.kind().isAboutNodes() || entry.subjects().stream().anyMatch(this::hasPower)
                    || subjects(entry.kind()).stream().noneMatch(this::hasPower)).toList();
        }
        if (entries.stream().skip(MOST_ON_FIRST_PAGE).anyMatch(entry -> entry.kind().isFailure())) {
            entries = Groups.of(entries, FoundEntry::kind).stream().map(alike -> alike.size() == 1 ? alike.getFirst()
                    : new FoundEntry(alike.getFirst().kind(), subjects(alike.getFirst().kind()).stream().distinct().toList(), "")).toList();
        }
        return entries.stream().limit(MOST_ON_FIRST_PAGE).toList();
    }

    /// Whether a node is a cluster node or a remote node. A guest node or a container goes down with its host.
    private boolean hasPower(String node) {
        return facts.nodes().find(node).filter(each -> each.kind() != Node.Kind.GUEST).isPresent();
    }

    private List<String> subjects(Kind kind) {
        return found.entries().stream().filter(entry -> entry.kind() == kind).flatMap(entry -> entry.subjects().stream()).toList();
    }

    List<Html> details() {
        List<Html> section = new ArrayList<>(List.of(Html.of("h2", DETAILS)));
        section.add(Html.of("p", quorum.headline() + " " + String.join(" ", quorum.details())));
        Table table = new Table().column("Node", 17).column("Condition", 15).column("Active resources, according to the status", 68);
        Map<String, Set<String>> active = activeByNode();
        List<String> nodes = found.nodes().keySet().stream().sorted(Comparator.comparing(found.nodes()::get).reversed()).toList();
        for (List<String> alike : Groups.of(nodes, node -> List.of(condition(node), active.getOrDefault(node, Set.of())))) {
            String node = alike.getFirst();
            Set<String> resources = active.getOrDefault(node, Set.of());
            table.row(Table.rowHead(Ranges.all(alike)), List.of(sign(node).html(), condition(node)),
                    resources.isEmpty() ? Html.of("td", "none").styled("none") : Ranges.all(List.copyOf(resources)));
        }
        List<String> containers = active.keySet().stream().filter(node -> found.condition(node).isEmpty()).sorted().toList();
        for (List<String> alike : Groups.of(containers, active::get)) {
            table.row(Table.rowHead(Ranges.all(alike)), "container of a bundle", Ranges.all(List.copyOf(active.getOrDefault(alike
                    .getFirst(), Set.of()))));
        }
        if (!table.isEmpty()) {
            section.add(table.html("inventory"));
        }
        List<Html> abridged = new ArrayList<>();
        List<FoundEntry> shown = onFirstPage();
        for (FoundEntry entry : found.entries()) {
            boolean isLong = entry.subjects().size() > NAMED + 1 && !entry.kind().isAboutNodes();
            if (!shown.contains(entry) || isLong) {
                abridged.add(Html.of("li", entry.text(), isLong ? Html.of("small", "All: " + Ranges.all(entry.subjects()) + ".") : ""));
            }
        }
        if (!abridged.isEmpty()) {
            section.add(Html.of("ul", abridged));
        }
        return Scope.AS_FOUND.mark(section);
    }

    /// Names the instances of a clone by their resource.
    private Map<String, Set<String>> activeByNode() {
        Map<String, Set<String>> active = new HashMap<>();
        Placement placement = found.placement();
        Set<String> occupied = placement.nodes().values().stream().flatMap(Optional::stream).collect(Collectors.toSet());
        for (String instance : placement.nodes().keySet()) {
            String name = instance.replaceFirst(":\\d+$", "");
            boolean isConnection = facts.topology().named(Primitive.class, name).map(facts::isRemoteConnection)
                    .orElseGet(() -> found.condition(name).isPresent() || occupied.contains(name));
            String role = placement.node(instance).flatMap(found::fencing).isPresent() ? " (unclean, was promoted)" : " (promoted)";
            String label = name + (isConnection ? " (connection)" : placement.promoted().contains(instance) ? role : "");
            placement.node(instance).ifPresent(node -> active.computeIfAbsent(node, _ -> new LinkedHashSet<>()).add(label));
        }
        return active;
    }

    private String condition(String node) {
        return found.condition(node).orElseThrow().word()
                + found.fencing(node).map(fencing -> fencing.canSucceed() ? ", waits for fencing" : ", cannot be fenced").orElse("");
    }

    private Sign sign(String node) {
        return switch (found.condition(node).orElseThrow()) {
            case ONLINE -> Sign.OK;
            case UNCLEAN -> Sign.ERROR;
            case STANDBY, MAINTENANCE, PENDING, OFFLINE -> Sign.ONLY;
        };
    }
}
