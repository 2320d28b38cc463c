package org.quorate.analysis.constraints;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.StreamSupport;
import org.jgrapht.Graph;
import org.jgrapht.alg.clique.BronKerboschCliqueFinder;
import org.jgrapht.graph.DefaultUndirectedGraph;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.resources.Resources;
import org.quorate.model.Clone;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Group;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.Topology;

/// Which resources colocations tie to one node, and which they keep apart.
///
/// Clones and promoted roles are left out: an instance may stand beside another one of several.
public final class Colocations {

    private final List<ColocationConstraint> all;
    private final List<ColocationConstraint> constraints;
    private final Map<String, String> leaders = new HashMap<>();
    /// with what each set of tied resources has to run, by their leaders
    private final Map<String, List<String>> followed = new HashMap<>();
    /// the same for colocations of any positive score
    private final Map<String, List<String>> preferred = new HashMap<>();

    private final Map<String, List<Bond>> bonds = new HashMap<>();

    /// A mandatory colocation, seen from the resource that depends on it; one that keeps apart binds both.
    ///
    /// @param with the outermost resource at the other end
    public record Bond(ColocationConstraint constraint, Resource with) {

        /// Whether it asks for the same node, and not for another one.
        public boolean together() {
            return constraint.weight() > 0;
        }
    }

    private Colocations(List<ColocationConstraint> all, List<ColocationConstraint> constraints) {
        this.all = all;
        this.constraints = constraints;
    }

    public static Colocations of(Topology topology, Resources resources) {
        List<ColocationConstraint> all = ConstraintPairs.colocations(topology, resources);
        Colocations colocations = new Colocations(all, all.stream()
                .filter(each -> each.nodeAttribute().isEmpty() && each.role().isEmpty() && each.withRole().isEmpty())
                .filter(each -> !isCloned(resources, each.resource()) && !isCloned(resources, each.with())).toList());
        topology.all(Group.class).forEach(group -> group.members().forEach(member -> colocations.join(group.name(), member)));
        colocations.constraints.stream().filter(each -> each.weight() >= Score.LIMIT).forEach(each -> colocations.join(each
                .resource(), each.with()));
        all.stream().filter(each -> each.weight() >= Score.LIMIT && each.nodeAttribute().isEmpty())
                .forEach(each -> colocations.followed.computeIfAbsent(colocations.unit(resources, each.resource()), _ -> new ArrayList<>())
                        .add(colocations.unit(resources, each.with())));
        all.stream().filter(each -> each.weight() > 0)
                .forEach(each -> colocations.preferred.computeIfAbsent(colocations.unit(resources, each.resource()), _ -> new ArrayList<>())
                        .add(colocations.unit(resources, each.with())));
        all.stream().filter(each -> Math.abs(each.weight()) >= Score.LIMIT && each.nodeAttribute().isEmpty() && each.role().stream().allMatch("Started"::equalsIgnoreCase))
                .filter(each -> each.weight() > 0 || each.withRole().stream().allMatch("Started"::equalsIgnoreCase))
                .forEach(each -> resources.find(each.resource()).map(resources::outermost).ifPresent(dependent -> resources.find(each.with())
                        .map(resources::outermost).filter(with -> !with.name().equals(dependent.name()))
                        .ifPresent(with -> colocations.bind(each, dependent, with))));
        return colocations;
    }

    private void bind(ColocationConstraint constraint, Resource dependent, Resource with) {
        bonds.computeIfAbsent(dependent.name(), _ -> new ArrayList<>()).add(new Bond(constraint, with));
        if (constraint.weight() < 0) {
            bonds.computeIfAbsent(with.name(), _ -> new ArrayList<>()).add(new Bond(constraint, dependent));
        }
    }

    /// What binds an outermost resource, in any role, to the node of another one or keeps it away from there.
    public List<Bond> bonds(Resource resource) {
        return List.copyOf(bonds.getOrDefault(resource.name(), List.of()));
    }

    /// The outermost resources without which one does not run, directly or in a chain. Those that depend on it are not among them.
    public List<Resource> followed(Resource resource) {
        List<Resource> reached = new ArrayList<>(List.of(resource));
        Set<String> names = new HashSet<>(Set.of(resource.name()));
        for (int i = 0; i < reached.size(); i++) {
            bonds(reached.get(i)).stream().filter(Bond::together).map(Bond::with).filter(with -> names.add(with.name())).forEach(reached::add);
        }
        return List.copyOf(reached.subList(1, reached.size()));
    }

    /// The nodes on which an outermost resource may start, and all that it follows too.
    public List<Node> places(Resource resource, Locations locations) {
        return places(resource, locations, locations.allowed(resource));
    }

    /// The same among some of the nodes that its own constraints allow.
    public List<Node> places(Resource resource, Locations locations, List<Node> allowed) {
        List<Resource> followed = followed(resource);
        return followed.isEmpty() ? allowed
                : allowed.stream().filter(node -> followed.stream().allMatch(with -> locations.allows(with, node))).toList();
    }

    private String unit(Resources resources, String name) {
        return leader(resources.find(name).map(found -> resources.outermost(found).name()).orElse(name));
    }

    /// Whether one outermost resource runs only where another does: directly or in a chain, which may go through instances of clones.
    public boolean follows(Resource resource, Resource with) {
        return reaches(followed, resource, with);
    }

    /// The same as [#follows], but any positive score counts.
    public boolean prefers(Resource resource, Resource with) {
        return reaches(preferred, resource, with);
    }

    /// Returns the [leaders][#leader] of all that an outermost resource [follows][#follows].
    public Set<String> followedLeaders(Resource resource) {
        return reached(followed, resource);
    }

    private boolean reaches(Map<String, List<String>> next, Resource resource, Resource with) {
        return reached(next, resource).contains(leader(with.name()));
    }

    private Set<String> reached(Map<String, List<String>> next, Resource resource) {
        Set<String> reached = new HashSet<>(Set.of(leader(resource.name())));
        Deque<String> open = new ArrayDeque<>(reached);
        while (!open.isEmpty()) {
            next.getOrDefault(open.remove(), List.of()).stream().filter(reached::add).forEach(open::add);
        }
        return reached;
    }

    private static boolean isCloned(Resources resources, String name) {
        return resources.cloneOf(name).isPresent() || resources.find(name).filter(Clone.class::isInstance).isPresent();
    }

    private void join(String a, String b) {
        leaders.put(leader(a), leader(b));
    }

    /// One name for all resources that are tied to each other.
    public String leader(String name) {
        String leader = name;
        for (String next = leaders.get(leader); next != null && !next.equals(leader); next = leaders.get(leader)) {
            leader = next;
        }
        return leader;
    }

    /// All pairs, those from sets, templates and tags among them, in document order. A pair has the id and name of the
    /// constraint that it comes from.
    public List<ColocationConstraint> all() {
        return all;
    }

    /// The colocations that speak of nodes and of single resources, in document order.
    public List<ColocationConstraint> constraints() {
        return constraints;
    }

    /// Whether groups and mandatory colocations, directly or in a chain, tie two resources to one node.
    public boolean areTied(String a, String b) {
        return leader(a).equals(leader(b));
    }

    /// The colocation of two resources, whichever is the dependent one, that keeps them apart (negative score).
    public Optional<ColocationConstraint> apart(String a, String b) {
        Set<String> pair = Set.copyOf(List.of(a, b));
        return constraints.stream().filter(each -> each.weight() < 0 && pair.equals(Set.copyOf(List.of(each.resource(), each.with())))).findFirst();
    }

    /// The largest sets of resources of which no two may be on one node.
    public List<Set<String>> apartSets() {
        Graph<String, ColocationConstraint> graph = new DefaultUndirectedGraph<>(ColocationConstraint.class);
        constraints.stream().filter(each -> each.weight() <= -Score.LIMIT && !each.resource().equals(each.with())).forEach(each -> {
            graph.addVertex(each.resource());
            graph.addVertex(each.with());
            graph.addEdge(each.resource(), each.with(), each);
        });
        Collection<String> order = graph.vertexSet();
        return StreamSupport.stream(new BronKerboschCliqueFinder<>(graph).spliterator(), false)
                .<Set<String>>map(clique -> new LinkedHashSet<>(order.stream().filter(clique::contains).toList())).toList();
    }
}
