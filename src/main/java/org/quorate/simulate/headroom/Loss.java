package org.quorate.simulate.headroom;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.domains.FailureDomains;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Outage;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.FailureKind;
import org.quorate.model.Intentions;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.simulate.goal.Requirements;
import org.quorate.simulate.whatif.event.Event;

/// A situation for which headroom is calculated, such as the loss of any rack.
///
/// @param count    how many nodes, racks or sites fail together
/// @param complete false: there are too many combinations, and the cases are only those that lose the most capacity
public record Loss(Kind kind, int count, List<Case> cases, boolean complete) {

    private static final int MOST_COMBINATIONS = 120;
    private static final int SAMPLE = 8;

    public enum Kind {
        NONE, NODE, RACK, SITE, SCENARIO;

        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// @param failed the names of the failed objects
    /// @param steps  the events of each instant
    public record Case(List<String> failed, List<List<Event>> steps) {}

    private record Unit(String name, ElementId element) {}

    public static Loss scenario(List<List<Event>> steps) {
        return new Loss(Kind.SCENARIO, 0, List.of(new Case(List.of(), steps)), true);
    }

    /// Normal operation, the loss of any node, rack or site, and the larger losses that the design specifies.
    static List<Loss> all(Facts facts, Requirements required, Hosting hosting) {
        Intentions goals = facts.topology().intentions();
        List<Loss> all = new ArrayList<>(List.of(new Loss(Kind.NONE, 0, List.of(new Case(List.of(), List.of(List.of()))), true)));
        BiConsumer<Kind, Stream<Optional<Integer>>> add = (kind, counts) -> Stream.concat(Stream.of(1), counts.flatMap(Optional::stream))
                .filter(count -> count >= 1 && count <= units(facts, kind).size()).distinct().sorted()
                .forEach(count -> all.add(of(facts, hosting, kind, count)));
        add.accept(Kind.NODE, Stream.of(goals.headroomNodes(), required.nodeLosses().filter(_ -> !losesRack(facts, required))));
        add.accept(Kind.RACK, Stream.of(goals.headroomRacks()));
        add.accept(Kind.SITE, Stream.empty());
        return all;
    }

    boolean isGoal(Facts facts, Requirements required) {
        return switch (kind) {
            case NODE -> required.nodeLosses().equals(Optional.of(count)) || (count == 1 && required.mustSurvive(FailureKind.HOST));
            case RACK -> count == 1 && (required.mustSurvive(FailureKind.RACK) || losesRack(facts, required));
            case SITE -> required.mustSurvive(FailureKind.SITE);
            case NONE, SCENARIO -> false;
        };
    }

    /// Whether the design must tolerate the loss of exactly as many nodes as its largest rack has.
    private static boolean losesRack(Facts facts, Requirements required) {
        long largest = units(facts, Kind.RACK).stream().mapToLong(rack -> lost(facts, rack).count()).max().orElse(0);
        return largest > 1 && required.nodeLosses().orElse(0) == largest;
    }

    private static Stream<Node> lost(Facts facts, Unit unit) {
        Outage outage = FailureDomains.of(facts).outage(List.of(unit.element()));
        return facts.nodes().clusterNodes().stream().filter(node -> !outage.works(node));
    }

    private static List<Unit> units(Facts facts, Kind kind) {
        if (kind == Kind.NODE) {
            return facts.nodes().clusterNodes().stream().map(node -> new Unit(node.name(), node.machine().orElse(node.element()))).toList();
        }
        Class<? extends Element> type = kind == Kind.RACK ? Rack.class : Site.class;
        return facts.topology().all(type).map(place -> new Unit(place.name(), place.id())).toList();
    }

    private static Loss of(Facts facts, Hosting hosting, Kind kind, int count) {
        List<Unit> largestFirst = units(facts, kind).stream()
                .map(unit -> Map.entry(unit, -lost(facts, unit).mapToLong(node -> hosting.slots(node.name(), Map.of())).sum()))
                .sorted(Map.Entry.comparingByValue()).map(Map.Entry::getKey).toList();
        List<Case> cases = new ArrayList<>();
        combine(largestFirst, List.of(), count, cases);
        boolean complete = count == 1 || cases.size() <= MOST_COMBINATIONS;
        return new Loss(kind, count, List.copyOf(complete ? cases : cases.subList(0, SAMPLE)), complete);
    }

    private static void combine(List<Unit> rest, List<Unit> chosen, int count, List<Case> cases) {
        if (chosen.size() == count) {
            cases.add(new Case(chosen.stream().map(Unit::name).toList(),
                    List.of(chosen.stream().<Event>map(unit -> new Event.Fail(Part.of(unit.element()))).toList())));
            return;
        }
        for (int i = 0; i + count - chosen.size() <= rest.size() && (count == 1 || cases.size() <= MOST_COMBINATIONS); i++) {
            combine(rest.subList(i + 1, rest.size()), Stream.concat(chosen.stream(), Stream.of(rest.get(i))).toList(), count, cases);
        }
    }
}
