package org.quorate.layout.services;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jgrapht.Graph;
import org.jgrapht.Graphs;
import org.jgrapht.alg.TransitiveReduction;
import org.jgrapht.alg.connectivity.KosarajuStrongConnectivityInspector;
import org.jgrapht.graph.DefaultEdge;
import org.jgrapht.graph.SimpleDirectedGraph;
import org.quorate.analysis.Facts;
import org.quorate.model.CibBoolean;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.ColocationSetConstraint;
import org.quorate.model.Constraint;
import org.quorate.model.ElementId;
import org.quorate.model.Foreign;
import org.quorate.model.OrderConstraint;
import org.quorate.model.OrderSetConstraint;
import org.quorate.model.ResourceSet;
import org.quorate.model.Score;

/// Finds the constraints that a chain of other constraints of the same kind implies.
///
/// Only mandatory constraints count: symmetrical ones that order starts and promotions, and colocations on one node with the score
/// INFINITY. A sequential set can be part of a chain, but is never implied itself. The constraints of a loop are neither.
final class ImpliedConstraints {

    private static final String START = "start";
    private static final String PROMOTE = "promote";

    private final Facts facts;
    private final ServiceGraph shown;
    private final List<Link> orders = new ArrayList<>();
    private final List<Link> colocations = new ArrayList<>();

    /// A resource that is started, or promoted. A promoted one is started too.
    private record State(String resource, boolean promoted) {
    }

    /// @param constraint empty: the link cannot be omitted
    private record Link(State from, State to, Optional<ElementId> constraint) {
    }

    private ImpliedConstraints(Facts facts, ServiceGraph shown) {
        this.facts = facts;
        this.shown = shown;
    }

    /// A chain counts only if the graph shows all its resources.
    static Set<ElementId> in(ServiceGraph shown, Facts facts) {
        ImpliedConstraints reading = new ImpliedConstraints(facts, shown);
        facts.topology().all(Constraint.class).forEach(reading::add);
        Set<ElementId> implied = new HashSet<>(implied(reading.orders));
        implied.addAll(implied(reading.colocations));
        return implied;
    }

    private void add(Constraint constraint) {
        switch (constraint) {
            case OrderConstraint order when order.isMandatory() && isPlain(order.symmetrical(), order.foreign()) ->
                    add(orders, after(order.first(), order.firstAction().orElse(START)), after(order.then(), order.waitingAction()),
                            Optional.of(order.id()));
            case ColocationConstraint colocation when colocation.weight() >= Score.LIMIT && colocation.foreign().isEmpty()
                    && colocation.nodeAttribute().orElse("#uname").equals("#uname") ->
                    add(colocations, inRole(colocation.with(), colocation.withRole()), inRole(colocation.resource(), colocation.role()),
                            Optional.of(colocation.id()));
            case OrderSetConstraint order when order.kind().orElse("Mandatory").equalsIgnoreCase("Mandatory")
                    && isPlain(order.symmetrical(), order.foreign()) -> order.sets().forEach(set -> addChain(orders, set));
            case ColocationSetConstraint colocation when colocation.score().map(Score::orZero).orElse(0) >= Score.LIMIT ->
                    colocation.sets().forEach(set -> addChain(colocations, set));
            default -> {
            }
        }
    }

    /// Options such as `require-all` weaken an ordering constraint.
    private static boolean isPlain(Optional<String> symmetrical, Foreign foreign) {
        return symmetrical.map(CibBoolean::isTrue).orElse(true) && foreign.elements().isEmpty() && foreign.attributes().entrySet().stream()
                .allMatch(option -> option.getKey().equals("score") && new Score(option.getValue()).orZero() > 0);
    }

    private void addChain(List<Link> links, ResourceSet set) {
        boolean hasDefaults = set.options().entrySet().stream().allMatch(option -> switch (option.getKey()) {
            case "sequential", "require-all" -> CibBoolean.isTrue(option.getValue());
            case "action" -> option.getValue().equals(START);
            default -> false;
        });
        List<String> members = set.resources();
        for (int i = 1; hasDefaults && i < members.size(); i++) {
            add(links, after(members.get(i - 1), START), after(members.get(i), START), Optional.empty());
        }
    }

    private void add(List<Link> links, Optional<State> from, Optional<State> to, Optional<ElementId> constraint) {
        if (from.filter(this::isShown).isPresent() && to.filter(this::isShown).isPresent() && !from.equals(to)) {
            links.add(new Link(from.get(), to.get(), constraint));
        }
    }

    private boolean isShown(State state) {
        return facts.resources().find(state.resource()).flatMap(resource -> shown.showing(resource.id())).isPresent();
    }

    private static Optional<State> after(String resource, String action) {
        return Optional.of(new State(resource, action.equals(PROMOTE))).filter(state -> state.promoted() || action.equals(START));
    }

    private static Optional<State> inRole(String resource, Optional<String> role) {
        return switch (role.orElse("started").toLowerCase(Locale.ROOT)) {
            case "started" -> after(resource, START);
            case "promoted", "master" -> after(resource, PROMOTE);
            default -> Optional.empty();
        };
    }

    private static Set<ElementId> implied(List<Link> links) {
        Graph<State, DefaultEdge> graph = new SimpleDirectedGraph<>(DefaultEdge.class);
        links.forEach(link -> Graphs.addEdgeWithVertices(graph, link.from(), link.to()));
        graph.vertexSet().stream().filter(State::promoted).toList()
                .forEach(promoted -> Graphs.addEdgeWithVertices(graph, new State(promoted.resource(), false), promoted));
        removeLoops(graph);
        // The reduction takes quadratic time, and a resource with one link is in no detour.
        graph.removeAllVertices(graph.vertexSet().stream().filter(state -> graph.degreeOf(state) < 2).toList());
        List<Link> candidates = links.stream().filter(link -> graph.containsEdge(link.from(), link.to())).toList();
        TransitiveReduction.INSTANCE.reduce(graph);
        return candidates.stream().filter(link -> !graph.containsEdge(link.from(), link.to())).flatMap(link -> link.constraint().stream())
                .collect(Collectors.toSet());
    }

    private static void removeLoops(Graph<State, DefaultEdge> graph) {
        Map<State, Integer> components = new HashMap<>();
        for (Set<State> component : new KosarajuStrongConnectivityInspector<>(graph).stronglyConnectedSets()) {
            int number = components.size();
            component.forEach(state -> components.put(state, number));
        }
        graph.removeAllEdges(graph.edgeSet().stream()
                .filter(edge -> Objects.equals(components.get(graph.getEdgeSource(edge)), components.get(graph.getEdgeTarget(edge))))
                .toList());
    }
}
