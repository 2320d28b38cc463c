package org.quorate.diff;

import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.LongWork;
import org.quorate.analysis.Nodes;
import org.quorate.analysis.Part;
import org.quorate.model.ElementId;
import org.quorate.model.Term;
import org.quorate.model.Topology;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.sweep.FailureTrials;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.placement.Engine;

/// What failures do to one design. Parts are known by the names that people give them, so that they are found again in another design.
final class Failures {

    /// so many pairs are tried
    private static final int MOST = 2000;

    private final FailureTrials trials;
    private final Map<String, Part> parts = new LinkedHashMap<>();
    private final Map<String, Harm> singles = new ConcurrentHashMap<>();
    private final Set<String> services;
    private final Topology topology;
    private final Nodes nodes;
    /// by service, the nodes on which it runs while all is well
    private final Map<String, Set<String>> places = new HashMap<>();

    /// Two parts that fail at one instant, by name.
    record Pair(String one, String other) {
    }

    private Failures(Facts facts) {
        WhatIf whatIf = WhatIf.of(facts, Engine.BUILT_IN);
        topology = facts.topology();
        nodes = facts.nodes();
        whatIf.running().placement().forEach((instance, node) -> facts.resources().find(Assignment.resource(instance))
                .ifPresent(each -> places.computeIfAbsent(facts.resources().outermost(each).name(), _ -> new HashSet<>()).add(node)));
        trials = new FailureTrials(facts, whatIf);
        trials.candidates().forEach(part -> parts.put(whatIf.words().of(part), part));
        services = trials.services().stream().sorted(Comparator.comparing(name -> !Services.of(facts).names().contains(name)))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    static Failures of(Facts facts) {
        return new Failures(facts);
    }

    /// By the name of what fails alone, in the order of the design.
    Map<String, Harm> singles(Predicate<String> wanted) {
        List<String> names = parts.keySet().stream().filter(wanted).toList();
        List<Harm> harms = LongWork.mapInParallel("simulating failures", names, this::single);
        Map<String, Harm> ordered = new LinkedHashMap<>();
        IntStream.range(0, names.size()).forEach(i -> ordered.put(names.get(i), harms.get(i)));
        return ordered;
    }

    private Harm single(String name) {
        return singles.computeIfAbsent(name, _ -> Harm.of(trials.failure(List.of(part(name)))));
    }

    /// What runs while all is well, the machines of guest nodes last.
    Set<String> services() {
        return services;
    }

    /// Whether a service runs on one of these nodes while all is well.
    boolean runsOn(String service, Set<String> names) {
        return !Collections.disjoint(places.getOrDefault(service, Set.of()), names);
    }

    /// The names that nodes have in another design, by those that they have only here.
    Map<String, String> namesIn(Failures other) {
        Map<String, String> names = new LinkedHashMap<>();
        nodes.all().stream().filter(node -> other.nodes.find(node.name()).isEmpty()).forEach(node -> other.nodes.all().stream()
                .filter(each -> each.element().equals(node.element())
                        || node.machine().isPresent() && each.machine().equals(node.machine()))
                .findFirst().ifPresent(each -> names.put(node.name(), each.name())));
        return names;
    }

    boolean has(String name) {
        return parts.containsKey(name);
    }

    boolean has(Pair pair) {
        return has(pair.one()) && has(pair.other());
    }

    ElementId element(String name) {
        return part(name).element();
    }

    String kind(String name) {
        return topology.find(element(name)).map(Term::of) + " " + part(name).aspect();
    }

    private Part part(String name) {
        return Objects.requireNonNull(parts.get(name), name);
    }

    Harm of(Pair pair) {
        return Harm.of(trials.failure(List.of(part(pair.one()), part(pair.other()))));
    }

    /// What only both together do, of all that the pair does.
    Harm together(Pair pair, Harm all) {
        return all.without(single(pair.one())).without(single(pair.other()));
    }

    /// The pairs that both designs have; where these are many, those in which a changed element takes part.
    List<Pair> pairs(Failures after, Set<ElementId> changed) {
        List<String> names = parts.keySet().stream().filter(after.parts::containsKey).toList();
        boolean all = names.size() * (names.size() - 1) / 2 <= MOST;
        BitSet wanted = new BitSet();
        IntStream.range(0, names.size()).filter(i -> all || changed.contains(element(names.get(i)))).forEach(wanted::set);
        return IntStream.range(0, names.size()).boxed().flatMap(first -> {
            IntStream partners = wanted.get(first) ? IntStream.range(first + 1, names.size()) : wanted.stream().filter(i -> i > first);
            return partners.mapToObj(second -> new Pair(names.get(first), names.get(second)));
        }).limit(MOST).toList();
    }
}
