package org.quorate.rules;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.Clone;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Topology;
import org.quorate.model.edit.Changes;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// A finding that says where a resource can run, moves, stays or does not fit is confirmed by simulating it.
final class ConfirmationLaw {

    private static final Rules RULES = RuleCatalogue.standard();
    /// Limits the time for a large design.
    private static final int FINDINGS_PER_RULE = 4;

    private final Facts facts;
    private final Lazy<SimulatedCluster> cluster;
    private final Map<String, Predicate<Problem>> claims = new TreeMap<>();

    /// @param confirmed the rule of each finding that holds
    record Result(List<String> confirmed, List<String> violations) {}

    private ConfirmationLaw(Topology topology) {
        facts = Facts.of(topology);
        cluster = new Lazy<>(() -> new SimulatedCluster(topology));
        claims.put("RES-42", this::failsBack);
        claims.put("OPS-03", problem -> movesBackToItsNode(problem) && runsOnlyOn(problem, "cannot fail over from"));
        claims.put("RES-28", problem -> runsOnlyOn(problem, "only on"));
        claims.put("REM-31", problem -> runsOnlyOn(problem, "only on"));
        claims.put("DOM-07", problem -> runsOnlyOn(problem, "only on"));
        claims.put("DOM-13", problem -> runsOnlyOn(problem, "only on"));
        claims.put("RES-63", problem -> runsOnlyOn(problem, "only on"));
        claims.put("RES-33", problem -> cluster().nodes(cluster().start(), resource(problem)).size() <= 1);
        claims.put("RES-06", problem -> !cluster().runs(resource(problem)));
        claims.put("REM-15", problem -> !cluster().runs(resource(problem)));
        claims.put("NOD-08", problem -> canRunOn(problem, "can run on"));
        claims.put("RES-67", problem -> canRunOn(problem, "run on"));
        claims.put("NET-16", problem -> canRunOn(problem, "can run on"));
        claims.put("REM-21", problem -> canRunOn(problem, "can also start on"));
        claims.put("REM-22", problem -> problem.caseId().isPresent() ? canRunOn(problem, "can fail over to") : canLeave(problem));
        claims.put("REM-23", this::runsOnRemoteNodes);
        claims.put("RES-65", problem -> canRunOn(List.of(primary(problem)), nodesAfter(problem, "(moves to|is promoted on)")));
        claims.put("RES-41", problem -> staysBehind(problem, true));
        claims.put("RES-55", problem -> !problem.caseId().equals(Optional.of("low-score")) || staysBehind(problem, false));
        claims.put("RES-37", this::stayTogether);
        claims.put("RES-10", this::oneStopsAfterALoss);
        claims.put("RES-22", problem -> resources(problem).stream().noneMatch(each -> cluster().runsInFull(cluster().start(), each)));
        claims.put("RES-35", problem -> problem.caseId().equals(Optional.of("critical")) ? movesOthers(problem) : blocksOthers(problem));
        claims.put("RES-64", this::stopsWithItsUser);
        claims.put("DOM-11", this::stopsAfterDomainLoss);
        claims.put("FEN-18", this::runsOnlyOnItsTarget);
        claims.put("CAP-01", this::stopsForLackOfCapacity);
        claims.put("CAP-03", this::onlyCapacityExcludes);
        claims.put("CAP-04", this::onlyCapacityExcludes);
        claims.put("CAP-06", this::couldRunWithCapacity);
        claims.put("CAP-08", problem -> resources(problem).stream().flatMap(facts.resources()::primitives)
                .anyMatch(part -> !cluster().runs(part)));
    }

    static Result of(String name, Design design) {
        ConfirmationLaw law = new ConfirmationLaw(design.topology());
        Result result = new Result(new ArrayList<>(), new ArrayList<>());
        law.claims.forEach((rule, holds) -> {
            for (Problem problem : RULES.check(rule).orElseThrow().check(law.facts).limit(FINDINGS_PER_RULE).toList()) {
                if (holds.test(problem)) {
                    result.confirmed().add(rule);
                } else {
                    result.violations().add("%s in %s: %s".formatted(rule, name, problem.message()));
                }
            }
        });
        return result;
    }

    private SimulatedCluster cluster() {
        return cluster.get();
    }

    private boolean failsBack(Problem problem) {
        boolean isPromotion = problem.caseId().equals(Optional.of("promotion"));
        List<String> named = nodesAfter(problem, "fails back to");
        List<String> homes = named.isEmpty() ? facts.nodes().all().stream().map(Node::name).toList() : named;
        return (isPromotion ? mentioned(problem) : resources(problem)).stream().limit(FINDINGS_PER_RULE)
                .allMatch(each -> cluster().waits(each) || homes.stream().anyMatch(home -> failsBack(each, home, isPromotion)));
    }

    private boolean failsBack(Resource resource, String home, boolean isPromotion) {
        ClusterCondition away = cluster().standby(cluster().start(), List.of(home), true);
        Set<String> refuges = nodes(away, resource, isPromotion);
        Set<String> back = nodes(cluster().standby(away, List.of(home), false), resource, isPromotion);
        return back.contains(home) && !back.containsAll(refuges);
    }

    private boolean movesBackToItsNode(Problem problem) {
        Optional<Resource> moved = subjects(problem, LocationConstraint.class).flatMap(each -> each.resources().stream())
                .flatMap(name -> facts.resources().find(name).stream()).findFirst();
        List<String> homes = nodesAfter(String.join(" ", problem.because()), "moves to");
        return homes.isEmpty() || moved.isEmpty() || !cluster().runs(moved.get()) || !cluster().isInService(homes.getFirst())
                || cluster().nodes(cluster().start(), moved.get()).contains(homes.getFirst());
    }

    /// A promotable clone needs its promoted role. A list that the message shortens is not checked.
    private boolean runsOnlyOn(Problem problem, String phrase) {
        List<String> nodes = new ArrayList<>(nodesAfter(problem, phrase));
        if (nodes.isEmpty() || problem.message().matches(".* \\d+ (more|other).*")) {
            return true;
        }
        if (problem.message().startsWith("Outside guest nodes")) {
            facts.nodes().of(Node.Kind.GUEST).map(Node::name).forEach(nodes::add);
        }
        Resource resource = mentioned(problem).getFirst();
        boolean isPromotion = resource instanceof Clone clone && clone.isPromotable();
        ClusterCondition without = cluster().standby(cluster().start(), nodes, true);
        return Stream.of(cluster().start(), without)
                .allMatch(each -> nodes
                        .containsAll(isPromotion ? cluster().promoted(each, resource) : cluster().nodesOfAll(each, resource)));
    }

    private boolean canRunOn(Problem problem, String phrase) {
        List<Resource> named = mentioned(problem);
        return canRunOn(problem.subjects().isEmpty() || resources(problem).isEmpty() ? named : List.of(resource(problem)),
                nodesAfter(problem, phrase));
    }

    /// Nothing can be shown for a resource that does not run at all, or for a node that is out of service.
    private boolean canRunOn(List<Resource> resources, List<String> nodes) {
        return resources.stream().filter(cluster()::runs)
                .allMatch(each -> nodes.stream().filter(cluster()::isInService).allMatch(node -> cluster().canRun(each, node)));
    }

    private List<String> remoteNodesInService() {
        return facts.nodes().all().stream().filter(node -> !node.isClusterNode()).map(Node::name).filter(cluster()::isInService).toList();
    }

    private boolean canLeave(Problem problem) {
        Resource resource = resource(problem);
        List<String> remotes = remoteNodesInService();
        return !cluster().runs(resource) || remotes.isEmpty() || remotes.stream().anyMatch(node -> cluster().canRun(resource, node));
    }

    private boolean runsOnRemoteNodes(Problem problem) {
        Set<String> nodes = cluster().nodes(cluster().start(), resource(problem));
        return nodes.isEmpty() || remoteNodesInService().isEmpty() || !Collections.disjoint(nodes, remoteNodesInService());
    }

    /// The primary fails on its node, which stays in service.
    private boolean staysBehind(Problem problem, boolean isPromotion) {
        Resource follower = resource(problem);
        Resource primary = primary(problem);
        Set<String> before = nodes(cluster().start(), primary, isPromotion);
        if (before.isEmpty() || !cluster().runs(follower) || !before.containsAll(cluster().nodes(cluster().start(), follower))) {
            return true;
        }
        ClusterCondition moved = cluster().after(cluster().start(), refusals(primary, before)).after();
        Set<String> after = nodes(moved, primary, isPromotion);
        return !after.isEmpty() && !after.containsAll(cluster().nodes(moved, follower));
    }

    private boolean stayTogether(Problem problem) {
        List<Resource> pair = mentioned(problem);
        if (!pair.stream().allMatch(cluster()::runs)) {
            return true;
        }
        List<Node> nodes = facts.nodes().all();
        for (Node last : nodes) {
            List<String> others = nodes.stream().filter(node -> !node.equals(last) && (last.isClusterNode() || !node.isClusterNode()))
                    .map(Node::name).toList();
            ClusterCondition back = cluster().standby(cluster().standby(cluster().start(), others, true), others, false);
            if (!Collections.disjoint(cluster().nodes(back, pair.getFirst()), cluster().nodes(back, pair.getLast()))) {
                return true;
            }
        }
        return false;
    }

    /// The law's designs require the loss of one node.
    private boolean oneStopsAfterALoss(Problem problem) {
        List<Resource> apart = mentioned(problem);
        return facts.nodes().all().stream().map(node -> cluster().standby(cluster().start(), List.of(node.name()), true))
                .anyMatch(after -> !apart.stream().allMatch(each -> cluster().runsInFull(after, each)));
    }

    /// The monitoring resource fails on its node, and the services leave that node.
    private boolean movesOthers(Problem problem) {
        Resource watcher = resource(problem);
        Set<String> before = cluster().nodes(cluster().start(), watcher);
        ClusterCondition after = cluster().after(cluster().start(), refusals(watcher, before)).after();
        return mentioned(problem).stream().filter(each -> !each.equals(watcher))
                .allMatch(each -> Collections.disjoint(before, nodes(after, each, each instanceof Clone clone && clone.isPromotable())));
    }

    private boolean blocksOthers(Problem problem) {
        return noneStartsWithout(resource(problem), mentioned(problem));
    }

    private boolean stopsWithItsUser(Problem problem) {
        List<Resource> named = mentioned(problem);
        return noneStartsWithout(named.get(problem.message().startsWith("If ") ? 0 : 1), named);
    }

    private boolean noneStartsWithout(Resource failed, List<Resource> resources) {
        ClusterCondition without = cluster().after(cluster().start(), List.of(new Event.Fail(Part.of(failed.id())))).after();
        ClusterCondition restarted = cluster().after(without, List.of(new Event.ColdStart(Optional.empty()))).after();
        return resources.stream().noneMatch(each -> cluster().runsInFull(restarted, each));
    }

    /// Without a placement strategy, the finding is about overloaded nodes.
    private boolean stopsAfterDomainLoss(Problem problem) {
        if (!Capacity.of(facts).isHeeded() || !Capacity.of(facts).isByUtilization()) {
            return true;
        }
        Outcome outcome = cluster().after(cluster().start(), List.of(new Event.Fail(Part.of(problem.subjects().getFirst()))));
        return resources(problem).stream().noneMatch(each -> cluster().runsInFull(outcome.after(), each));
    }

    private boolean runsOnlyOnItsTarget(Problem problem) {
        Resource device = resource(problem);
        Node target = facts.nodes().find(nodesAfter(problem, "its own target,").getFirst()).orElseThrow();
        Outcome lost = cluster().after(cluster().start(), List.of(new Event.Fail(Part.of(target.element()))));
        return lost.fenced().stream()
                .noneMatch(each -> each.node().equals(target.name()) && each.possible() && each.devices().contains(device.name()))
                && facts.nodes().clusterNodes().stream().noneMatch(node -> !node.equals(target) && cluster().canRun(device, node.name()));
    }

    private List<Event> refusals(Resource resource, Set<String> nodes) {
        List<Event> refusals = new ArrayList<>();
        for (Primitive part : facts.resources().primitives(resource).toList()) {
            nodes.forEach(node -> refusals.add(new Event.StartFails(part.name(), node)));
        }
        return refusals;
    }

    /// Without a placement strategy, the finding is about overloaded nodes, and nothing stops.
    private boolean stopsForLackOfCapacity(Problem problem) {
        if (!Capacity.of(facts).isHeeded() || !Capacity.of(facts).isByUtilization()) {
            return true;
        }
        Node lost = facts.nodes().find(nodesAfter(problem, "^If").getFirst()).orElseThrow();
        Outcome outcome = cluster().after(cluster().start(), List.of(new Event.Fail(Part.of(lost.machine().orElse(lost.element())))));
        Set<String> stopped = outcome.lost().stream().map(Fate::resource).collect(Collectors.toSet());
        return resources(problem).stream().filter(each -> !each.id().equals(lost.element()))
                .allMatch(each -> stopped.contains(each.name()));
    }

    private boolean onlyCapacityExcludes(Problem problem) {
        return couldRunWithCapacity(problem) && !cluster().canRun(demanding(problem).getFirst(), lackingNode(problem));
    }

    private boolean couldRunWithCapacity(Problem problem) {
        Design unlimited = Changes.property(Design.of(facts.topology()), "placement-strategy", Optional.of("default"));
        SimulatedCluster ample = new SimulatedCluster(unlimited.topology());
        String node = lackingNode(problem);
        return !ample.isInService(node) || demanding(problem).stream().filter(ample::runs).allMatch(each -> ample.canRun(each, node));
    }

    private String lackingNode(Problem problem) {
        return nodesAfter(problem, ", but").getFirst();
    }

    private List<Resource> demanding(Problem problem) {
        ElementId node = facts.nodes().find(lackingNode(problem)).orElseThrow().element();
        return resources(problem).stream().filter(each -> !each.id().equals(node)).limit(FINDINGS_PER_RULE).toList();
    }

    private Set<String> nodes(ClusterCondition condition, Resource resource, boolean isPromotion) {
        return isPromotion ? cluster().promoted(condition, resource) : cluster().nodes(condition, resource);
    }

    private <T extends Element> Stream<T> subjects(Problem problem, Class<T> type) {
        return problem.subjects().stream().flatMap(id -> facts.topology().find(id, type).stream());
    }

    private List<Resource> resources(Problem problem) {
        return subjects(problem, Resource.class).toList();
    }

    private Resource resource(Problem problem) {
        return resources(problem).getFirst();
    }

    /// A message names the dependent first.
    private Resource primary(Problem problem) {
        return mentioned(problem).get(1);
    }

    private List<Resource> mentioned(Problem problem) {
        return words(problem.message()).distinct().flatMap(word -> facts.resources().find(word).stream()).toList();
    }

    private List<String> nodesAfter(Problem problem, String phrase) {
        return nodesAfter(problem.message(), phrase);
    }

    private List<String> nodesAfter(String text, String phrase) {
        String[] parts = text.split(phrase, 2);
        return parts.length < 2 ? List.of() : words(parts[1]).distinct().filter(word -> facts.nodes().find(word).isPresent()).toList();
    }

    private static Stream<String> words(String text) {
        return Stream.of(text.split("[.,:]?( |$)", -1));
    }
}
