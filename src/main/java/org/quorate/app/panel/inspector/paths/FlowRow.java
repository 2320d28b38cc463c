package org.quorate.app.panel.inspector.paths;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.Endpoint;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.paths.PathAssumption;
import org.quorate.analysis.paths.Route;
import org.quorate.drawing.state.PathTrace;
import org.quorate.model.Element;
import org.quorate.model.Network;
import org.quorate.text.Names;

/// One row of Depends on: a flow, or several flows that are alike.
///
/// @param ends        the sources and destinations
/// @param cutsAll     the parts that alone cut all its flows; if they have no path, the parts that cut them now
/// @param cutsSome    the parts that alone cut only some of them
/// @param assumptions one phrase for each kind of missing cabling
record FlowRow(String title, String ends, Route.Status status, List<String> cutsAll, List<String> cutsSome, List<String> assumptions,
        List<PathTrace> traces) {

    private static final int MOST_NAMES = 3;

    /// These flows are no longer needed once the node at their destination is down.
    private static final Set<Flow.Purpose> TO_NODES = Set.of(Flow.Purpose.MEMBERSHIP, Flow.Purpose.REMOTE_CONNECTION, Flow.Purpose.CLIENTS,
            Flow.Purpose.REPLICATION, Flow.Purpose.LIVE_MIGRATION);

    private record Assessed(Route route, Route.State state, List<Part> parts) {

        static Assessed of(Route route, Outage none, FaultTree tree) {
            Route.State state = route.state(none);
            if (state.status() == Route.Status.CUT) {
                return new Assessed(route, state, state.cutBy());
            }
            List<Part> parts = new ArrayList<>(route.singlePoints());
            if (TO_NODES.contains(route.flow().purpose())) {
                List<Part> node = route.paths().getFirst().to().endpoint().needs().stream()
                        .filter(part -> part.aspect() == Part.Aspect.WHOLE).toList();
                parts.removeIf(part -> !node.stream().allMatch(tree.outage(List.of(part))::works));
            }
            return new Assessed(route, state, parts);
        }

        List<Object> subjectKey() {
            return List.of(route.flow().purpose(), state.status(), route.flow().subject());
        }

        List<Object> pathKey() {
            return List.of(route.flow().purpose(), state.status(), destination(route.flow()), parts);
        }
    }

    /// Folds the flows that have one subject, then the subjects that have the same paths.
    static List<FlowRow> of(Element element, Facts facts) {
        Outage none = FaultTree.of(facts).outage(Set.of(), Set.of());
        Map<List<Object>, List<Assessed>> bySubject =
                new NeededFlows(facts).of(element).stream().map(route -> Assessed.of(route, none, FaultTree.of(facts)))
                        .collect(Collectors.groupingBy(Assessed::subjectKey, LinkedHashMap::new, Collectors.toList()));
        Map<List<List<Object>>, List<Assessed>> byPaths = new LinkedHashMap<>();
        for (List<Assessed> flows : bySubject.values()) {
            byPaths.computeIfAbsent(flows.stream().map(Assessed::pathKey).toList(), _ -> new ArrayList<>()).addAll(flows);
        }
        return byPaths.values().stream().map(flows -> folded(flows, facts)).toList();
    }

    private static FlowRow folded(List<Assessed> all, Facts facts) {
        List<Flow> flows = all.stream().map(each -> each.route().flow()).toList();
        Map<Boolean, List<Part>> parts = all.stream().flatMap(each -> each.parts().stream()).distinct()
                .collect(Collectors.partitioningBy(part -> cutsEvery(part, all, facts)));
        List<String> cutsAll = names(parts.getOrDefault(true, List.of()), facts);
        List<String> cutsSome = names(parts.getOrDefault(false, List.of()), facts);
        String title = flows.getFirst().purpose().label() + ": " + listed(flows.stream().map(Flow::subject));
        String ends = listed(flows.stream().map(flow -> flow.source().name())) + " → " + listed(flows.stream().map(FlowRow::destination));
        List<PathTrace> traces =
                all.stream().flatMap(each -> PathTrace.of(each.route(), each.state(), "", facts).stream()).distinct().toList();
        return new FlowRow(title, ends, all.getFirst().state().status(), cutsAll, cutsSome, assumptionsOf(all), traces);
    }

    private static boolean cutsEvery(Part part, List<Assessed> all, Facts facts) {
        Outage outage = FaultTree.of(facts).outage(List.of(part));
        return all.stream().noneMatch(each -> each.route().isOpen(outage));
    }

    private static List<String> assumptionsOf(List<Assessed> all) {
        Map<PathAssumption.Kind, List<PathAssumption>> byKind = all.stream().flatMap(each -> each.state().assumptions().stream())
                .collect(Collectors.groupingBy(PathAssumption::kind, TreeMap::new, Collectors.toList()));
        return byKind.entrySet().stream().map(each -> each.getKey().text(listed(each.getValue().stream().map(PathAssumption::subject))))
                .toList();
    }

    private static String destination(Flow flow) {
        return flow.destinations().stream().map(Endpoint::name).collect(Collectors.joining(" or "));
    }

    /// A Corosync link is left out, because its ports and network are listed.
    private static List<String> names(List<Part> parts, Facts facts) {
        return parts.stream().filter(part -> part.aspect() != Part.Aspect.LINK)
                .map(part -> part.aspect() == Part.Aspect.CABLE ? part.nameIn(facts.topology())
                        : facts.topology().find(part.element()).map(FlowRow::name).orElse(part.element().value()) + part.suffix())
                .distinct().toList();
    }

    private static String listed(Stream<String> names) {
        return Names.listed(names.distinct().sorted().toList(), MOST_NAMES);
    }

    private static String name(Element element) {
        return element instanceof Network ? "network " + element.name() : element.name();
    }
}
