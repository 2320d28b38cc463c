package org.quorate.simulate.comparison;

import java.util.ArrayList;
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
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.work.LongWork;
import org.quorate.model.ElementId;
import org.quorate.model.Resource;
import org.quorate.model.Term;
import org.quorate.model.Topology;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.sweep.CombinedFailures;
import org.quorate.simulate.sweep.FailureList;
import org.quorate.simulate.sweep.SingleFailures;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.state.Warning;

/// What failures do to one design. Parts are known by the names that people give them, so that they are found again in another design.
public final class FailureHarms {

    private static final int MOST_PAIRS = 2000;
    /// The limit for the pairs times the square of the design's objects, with which the work of a placement can grow.
    private static final int MOST_WORK = 100_000_000;

    private final SingleFailures singles;
    private final CombinedFailures combined;
    /// The crashes of a clone's instances have one name, because the nodes of the instances can change.
    private final Map<String, List<Event>> events = new LinkedHashMap<>();
    private final Set<String> services;
    private final Topology topology;
    /// by service, the nodes on which it runs while all is well
    private final Map<String, Set<String>> places = new HashMap<>();

    /// Two parts that fail at one instant, by name.
    public record Pair(String one, String other) {
    }

    private FailureHarms(Facts facts) {
        singles = SingleFailures.of(facts);
        combined = new CombinedFailures(singles, false);
        topology = facts.topology();
        singles.whatIf().running().placement().forEach((instance, node) -> facts.resources().find(Assignment.resource(instance))
                .ifPresent(each -> places.computeIfAbsent(facts.resources().outermost(each).name(), _ -> new HashSet<>()).add(node)));
        singles.events().forEach(event -> events.computeIfAbsent(name(event), _ -> new ArrayList<>()).add(event));
        services = singles.services().stream().sorted(Comparator.comparing(name -> !Services.of(facts).names().contains(name)))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    static FailureHarms of(Facts facts) {
        return facts.keep(FailureHarms.class, () -> new FailureHarms(facts));
    }

    private String name(Event event) {
        return singles.whatIf().words().of(event instanceof Event.Crash crash ? new Event.Crash(crash.part()) : event);
    }

    /// By the name of what fails alone, in the order of the design.
    public Map<String, Harm> singles(Predicate<String> wanted) {
        List<String> names = events.keySet().stream().filter(wanted).toList();
        List<Harm> harms = LongWork.mapInParallel("simulating failures", names, this::single);
        Map<String, Harm> ordered = new LinkedHashMap<>();
        IntStream.range(0, names.size()).forEach(i -> ordered.put(names.get(i), harms.get(i)));
        return ordered;
    }

    private Harm single(String name) {
        List<Event> alike = events.getOrDefault(name, List.of());
        List<Warning> warnings = alike.stream().flatMap(event -> singles.plan(List.of(event)).warnings().stream()).toList();
        return Harm.of(alike.stream().map(singles::result).toList(), warnings);
    }

    /// What runs while all is well, the machines of guest nodes last.
    Set<String> services() {
        return services;
    }

    /// Whether a service runs on one of these nodes while all is well.
    boolean runsOn(String service, Set<String> names) {
        return !Collections.disjoint(places.getOrDefault(service, Set.of()), names);
    }

    /// Whether an outermost resource runs while all is well.
    boolean runs(Resource resource) {
        return places.containsKey(resource.name());
    }

    public boolean has(String name) {
        return events.containsKey(name);
    }

    public boolean has(Pair pair) {
        return has(pair.one()) && has(pair.other());
    }

    public ElementId element(String name) {
        return part(name).element();
    }

    public String kind(String name) {
        return topology.find(element(name)).map(object -> Term.of(object, topology)) + " " + part(name).aspect();
    }

    /// Returns a clause, with a remark after its subject: `rack1 (new) fails`.
    public String phrase(String name, String remark) {
        return event(name) instanceof Event.Crash crash ? singles.whatIf().words().of(crash.part()) + remark + " crashes"
                : name + remark + " fails";
    }

    public Event event(String name) {
        return Objects.requireNonNull(events.get(name), name).getFirst();
    }

    private Part part(String name) {
        return FailureList.parts(List.of(event(name))).getFirst();
    }

    Harm of(Pair pair) {
        List<Event> both = List.of(event(pair.one()), event(pair.other()));
        return Harm.of(List.of(combined.result(both)), combined.warnings(both));
    }

    /// Whether one part of a pair is enough for two writers.
    boolean hasTwoWritersAlone(Pair pair) {
        return single(pair.one()).twoWriters() || single(pair.other()).twoWriters();
    }

    /// What only both together do, of all that the pair does.
    Harm together(Pair pair, Harm all) {
        return all.without(single(pair.one())).without(single(pair.other()));
    }

    /// The pairs that both designs have; where these are many, those in which a changed element takes part.
    public List<Pair> pairs(FailureHarms after, Set<ElementId> changed) {
        List<String> names =
                FailureList.of(singles.whatIf().facts()).combinable(false).stream().map(this::name).filter(after::has).toList();
        int size = Math.max(1, topology.elements().size());
        int most = Math.min(MOST_PAIRS, MOST_WORK / size / size);
        boolean all = names.size() * (names.size() - 1) / 2 <= most;
        BitSet wanted = new BitSet();
        IntStream.range(0, names.size()).filter(i -> all || changed.contains(element(names.get(i)))).forEach(wanted::set);
        return IntStream.range(0, names.size()).boxed().flatMap(first -> {
            IntStream partners = wanted.get(first) ? IntStream.range(first + 1, names.size()) : wanted.stream().filter(i -> i > first);
            return partners.mapToObj(second -> new Pair(names.get(first), names.get(second)));
        }).limit(most).toList();
    }
}
