package org.quorate.simulate.safety;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.work.LongWork;
import org.quorate.model.Bundle;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.simulate.comparison.Harm;
import org.quorate.simulate.safety.Price.Kind;
import org.quorate.text.Names;

/// Finds the losses and standbys of nodes that a fix makes worse, and the nodes that it opens to a resource. It needs no goals.
final class PlacementChanges {

    private static final int NAMED = 4;

    /// One node before and after the fix.
    private record SameNode(Node before, Node after) {
    }

    private final Facts before;
    private final Facts after;
    private final NodeOutages earlier;
    private final NodeOutages later;
    private final List<SameNode> nodes = new ArrayList<>();
    private final Map<String, String> newNames = new HashMap<>();
    private final RunningResources earlierStart;
    private final RunningResources laterStart;

    private PlacementChanges(ComparedClusters clusters) {
        before = clusters.before();
        after = clusters.after();
        earlier = NodeOutages.of(before);
        later = NodeOutages.of(after);
        earlierStart = earlier.withAllNodes();
        laterStart = later.withAllNodes();
        for (Node node : before.nodes().all()) {
            after.nodes().find(node.name()).filter(same -> same.kind() == node.kind())
                    .or(() -> after.nodes().all().stream().filter(renamed -> renamed.element().equals(node.element())).findFirst())
                    .ifPresent(same -> nodes.add(new SameNode(node, same)));
        }
        nodes.forEach(node -> newNames.put(node.before().name(), node.after().name()));
    }

    /// Returns the first price of each kind.
    ///
    /// @param isExempt whether the fix is meant to change where resources can run
    static List<Price> between(CheckedDesign before, CheckedDesign after, boolean isExempt) {
        Function<ComparedClusters, List<Price>> pricesOf = clusters -> {
            PlacementChanges changes = new PlacementChanges(clusters.startable());
            return isExempt ? changes.pricesOfAnyFix() : changes.prices();
        };
        List<Price> prices = pricesOf.apply(ComparedClusters.asConfigured(before, after));
        return prices.isEmpty() ? ComparedClusters.resumed(before, after).map(pricesOf).orElse(prices) : prices;
    }

    /// No purpose excuses the two worst kinds of [Harm]: two writers, and more services lost in one failure.
    private List<Price> pricesOfAnyFix() {
        for (SameNode node : representatives()) {
            if (Harm.of(later.plan(node.after())).twoWriters() && !Harm.of(earlier.plan(node.before())).twoWriters()) {
                return List.of(new Price(Kind.WORSE_FAILURE, "If %s fails, resources can run twice.".formatted(node.before().name())));
            }
        }
        return new Concentration(before, after).price().stream().toList();
    }

    private List<Price> prices() {
        List<Price> prices = new ArrayList<>();
        startedResource(earlierStart, laterStart).ifPresent(change -> prices.add(new Price(Kind.NEW_PLACE, change + ".")));
        LongWork.mapInParallel("simulating failures", representatives(), this::prices).forEach(prices::addAll);
        new Concentration(before, after).price().ifPresent(prices::add);
        openedNode().or(this::overriddenPreference).ifPresent(prices::add);
        Set<Kind> seen = EnumSet.noneOf(Kind.class);
        return prices.stream().filter(price -> seen.add(price.kind())).toList();
    }

    /// Returns one of the nodes that are interchangeable both before and after the fix.
    private List<SameNode> representatives() {
        Set<List<Integer>> seen = new HashSet<>();
        return nodes.stream().filter(node -> seen.add(List.of(earlier.classOf(node.before()), later.classOf(node.after())))).toList();
    }

    private List<Price> prices(SameNode node) {
        List<Price> prices = new ArrayList<>();
        for (NodeOutages.Kind outage : NodeOutages.Kind.values()) {
            String condition = "If %s %s, ".formatted(node.before().name(), outage == NodeOutages.Kind.LOSS ? "fails" : "is in standby");
            RunningResources old = earlier.after(node.before(), outage);
            RunningResources now = later.after(node.after(), outage);
            Optional<String> harm = lostResources(old, now);
            if (harm.isEmpty() && outage == NodeOutages.Kind.LOSS) {
                harm = lostRecovery(node);
            }
            harm.ifPresent(text -> prices.add(new Price(Kind.WORSE_FAILURE, condition + text + ".")));
            startedResource(old, now).ifPresent(text -> prices.add(new Price(Kind.NEW_PLACE, condition + text + ".")));
        }
        return prices;
    }

    /// Omits what the fix stops or demotes without any failure, which [StoppedServices] reports.
    private Optional<String> lostResources(RunningResources old, RunningResources now) {
        List<ElementId> stopped = new ArrayList<>(old.stoppedIn(now));
        stopped.removeAll(earlierStart.stoppedIn(laterStart));
        if (!stopped.isEmpty()) {
            return Optional.of(listed(stopped) + " would stay stopped");
        }
        List<ElementId> demoted = new ArrayList<>(old.demotedIn(now));
        demoted.removeAll(earlierStart.demotedIn(laterStart));
        return demoted.isEmpty() ? Optional.empty() : Optional.of(listed(demoted) + " would have no promoted instance");
    }

    private String listed(List<ElementId> resources) {
        return Names.listed(RunningResources.names(before, resources), NAMED);
    }

    /// The scheduler alone knows neither votes nor fence devices.
    private Optional<String> lostRecovery(SameNode node) {
        Harm old = Harm.of(earlier.plan(node.before())).renamed(newNames);
        Harm now = Harm.of(later.plan(node.after()));
        return now.isWorseThan(old) ? Optional.of(now.without(old).text()) : Optional.empty();
    }

    /// Finds a resource that runs only after the fix, such as one that an ordering constraint has kept stopped.
    private Optional<String> startedResource(RunningResources old, RunningResources now) {
        for (ElementId id : now.stoppedIn(old)) {
            Optional<Resource> resource = before.topology().find(id, Resource.class);
            if (resource.isPresent()) {
                String node = now.nodes().getOrDefault(id, Set.of()).iterator().next();
                return Optional.of("%s would run on %s instead of staying stopped".formatted(resource.get().name(), node));
            }
        }
        return Optional.empty();
    }

    /// Finds a node that the constraints allow only after the fix. A resource may need several failures to get there.
    private Optional<Price> openedNode() {
        for (Resource old : before.resources().all().filter(this::needsNode).toList()) {
            Resource now = after.topology().find(old.id(), Resource.class).orElse(null);
            if (now == null) {
                continue;
            }
            Set<Node> oldPlaces = places(before, old);
            Set<Node> newPlaces = places(after, now);
            List<String> opened = nodes.stream().filter(node -> !oldPlaces.contains(node.before()) && newPlaces.contains(node.after()))
                    .map(node -> node.before().name()).toList();
            if (!opened.isEmpty()) {
                return Optional.of(new Price(Kind.NEW_PLACE,
                        "%s could run on %s, where it cannot run now.".formatted(old.name(), Names.listed(opened, NAMED))));
            }
        }
        return Optional.empty();
    }

    /// Finds a resource that leaves a node although it still prefers that node with score INFINITY.
    private Optional<Price> overriddenPreference() {
        for (SameNode node : nodes) {
            for (Map.Entry<ElementId, Set<String>> running : earlierStart.nodes().entrySet()) {
                Set<String> places = laterStart.nodes().get(running.getKey());
                boolean leaves = places != null && running.getValue().contains(node.before().name())
                        && !places.contains(node.after().name());
                if (leaves && insistsOn(before, running.getKey(), node.before()) && insistsOn(after, running.getKey(), node.after())) {
                    return Optional.of(new Price(Kind.NEW_PLACE, "%s would leave %s, which it prefers with score INFINITY."
                            .formatted(listed(List.of(running.getKey())), node.before().name())));
                }
            }
        }
        return Optional.empty();
    }

    private static boolean insistsOn(Facts facts, ElementId id, Node node) {
        Resource resource = facts.topology().find(id, Resource.class).orElseThrow();
        return facts.locations().score(resource, node).orElse(0) >= Score.LIMIT;
    }

    private boolean needsNode(Resource resource) {
        return resource instanceof Bundle || (resource instanceof Primitive primitive && !before.isFenceDevice(primitive));
    }

    private static Set<Node> places(Facts facts, Resource resource) {
        return Set.copyOf(facts.colocations().places(facts.resources().outermost(resource), facts.locations()));
    }
}
