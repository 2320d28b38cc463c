package org.quorate.layout.services;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.layout.services.ServiceOptions.Show;
import org.quorate.model.Constraint;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.simulate.Placement;
import org.quorate.simulate.schedule.Reason;

/// The structure of the Services view before positions are computed: the filtered and folded graph, its layers and its lanes.
///
/// @param options the user's choices, with the default for lanes decided
/// @param folds   all identical stacks, folded or expanded
/// @param hidden  the number of top-level resources that the filter hides
public record ServiceOutline(ServiceOptions options, ServiceGraph graph, List<Fold> folds, Map<String, Integer> layers, List<Lane> lanes,
        int hidden) {

    /// Lanes start collapsed above this number of boxes.
    private static final int MOST_BOXES = 60;

    public static ServiceOutline of(Facts facts, Placement placement, List<Finding> findings, ServiceOptions options) {
        ServiceGraph whole = ServiceGraph.of(facts, options.show() == Show.INFRASTRUCTURE);
        Map<String, List<Finding>> found = findings(facts, whole, findings);
        ServiceGraph shown = switch (options.show()) {
            case ALL, INFRASTRUCTURE -> whole;
            case FINDINGS -> whole.keeping(found.keySet());
            case RELATED -> related(whole, whole.keysOf(options.related()));
        };
        Map<String, String> tags = Lane.tags(facts, shown);
        Map<String, Object> whyIdle = new HashMap<>();
        placement.idle().forEach(idle -> whyIdle.put(idle.resource(), List.of(idle.root() == Reason.TARGET_ROLE, idle.isRootCause())));
        List<Fold> folds = Folds.in(shown, facts.resources(), box -> List.of(tags.getOrDefault(box.key(), ""),
                found.getOrDefault(box.key(), List.of()).stream().map(Finding::rule).collect(Collectors.toSet()),
                facts.resources().primitives(box.resources().getFirst()).map(Primitive::name).map(whyIdle::get).toList()));
        Set<ElementId> implied = ImpliedConstraints.in(shown, facts);
        findings.forEach(finding -> finding.subjects().forEach(implied::remove));
        ServiceGraph graph = shown
                .folding(folds.stream().filter(fold -> fold.ids().stream().noneMatch(options.expanded()::contains)).toList())
                .omitting(implied);
        Map<String, Integer> layers = Layers.of(graph);
        return new ServiceOutline(options.collapsed().isPresent() ? options : options.withLanes(graph.boxes().size() > MOST_BOXES), graph,
                folds,
                layers, Lane.of(graph, tags, layers), (int) facts.resources().topLevel().count() - shown.boxes().size());
    }

    private static ServiceGraph related(ServiceGraph graph, Set<String> keys) {
        Set<String> related = new HashSet<>(graph.upstream(keys));
        related.addAll(graph.downstream(keys));
        keys.forEach(key -> graph.at(key).forEach(edge -> related.addAll(List.of(edge.from(), edge.to()))));
        return keys.isEmpty() ? graph : graph.keeping(related);
    }

    /// Assigns errors and warnings to the boxes of their subjects. A finding on a constraint belongs to the constraint's resources.
    public static Map<String, List<Finding>> findings(Facts facts, ServiceGraph graph, List<Finding> findings) {
        Map<String, List<Finding>> found = new HashMap<>();
        findings.stream().filter(ServiceOutline::hasBadge).forEach(finding -> finding.subjects().stream()
                .flatMap(id -> facts.topology().find(id, Constraint.class).map(constraint -> constraint.resources().stream()
                        .flatMap(name -> facts.resources().find(name).stream()).map(Resource::id)).orElse(Stream.of(id)))
                .flatMap(id -> graph.showing(id).stream()).map(Vertex::key).distinct()
                .forEach(key -> found.computeIfAbsent(key, _ -> new ArrayList<>()).add(finding)));
        return found;
    }

    private static boolean hasBadge(Finding finding) {
        return finding.severity() != Severity.INFO || finding.has(Trait.PENDING);
    }

    /// Returns the fold that contains a box, even if it is expanded.
    public Optional<Fold> foldOf(Vertex box) {
        return folds.stream().filter(fold -> !box.isJunction() && fold.ids().contains(box.ids().getFirst())).findFirst();
    }

    public Optional<Lane> laneOf(String key) {
        return lanes.stream().filter(lane -> lane.vertices().stream().anyMatch(vertex -> vertex.key().equals(key))).findFirst();
    }

    /// Returns the options that make objects visible. A fold is expanded only for a part of its stacks.
    public ServiceOptions revealing(Collection<ElementId> ids) {
        ServiceOptions next = options;
        for (String key : graph.keysOf(ids)) {
            Optional<Lane> lane = laneOf(key).filter(next::isCollapsed);
            if (lane.isPresent()) {
                next = next.withLane(lane.get(), false);
            }
            Vertex box = graph.vertex(key);
            long wanted = ids.stream().filter(box.contents()::contains).count();
            if (box.isFold() && wanted > 0 && wanted < box.resources().size()) {
                next = next.withExpanded(foldOf(box).map(Fold::ids).orElse(List.of()), true);
            }
        }
        return next;
    }

    int layer(String key) {
        return layers.getOrDefault(key, 0);
    }
}
