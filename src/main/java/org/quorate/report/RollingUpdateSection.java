package org.quorate.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.advice.recovery.ClusterCommands;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Clone;
import org.quorate.model.Primitive;
import org.quorate.simulate.maintenance.RollingUpdate;
import org.quorate.simulate.maintenance.RollingUpdate.Step;
import org.quorate.simulate.sweep.EquivalentRemotes;
import org.quorate.simulate.sweep.NodeFenceability;
import org.quorate.simulate.whatif.impact.ServiceImpact;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.text.Count;
import org.quorate.text.Folds;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// Report section showing the node order of a rolling upgrade and its impact.
final class RollingUpdateSection {

    /// of more, a row says only what moves
    private static final int MOST_GOALS = 3;

    /// so many steps stay on one page, and say where things go
    private static final int FEW = 8;

    private final Review review;
    /// By remote node, the equivalent nodes whose steps are not simulated.
    private final Map<String, List<String>> represented;
    private final boolean isFolded;

    RollingUpdateSection(Review review) {
        this.review = review;
        isFolded = review.facts().nodes().of(Node.Kind.REMOTE).count() > Folds.MOST_LISTED;
        represented = isFolded ? EquivalentRemotes.of(review.whatIf()) : Map.of();
    }

    List<Html> section() {
        Set<String> omitted = represented.values().stream().flatMap(List::stream).collect(Collectors.toSet());
        RollingUpdate update = RollingUpdate.without(omitted, review.facts(), review.whatIf());
        List<Step> steps = update.steps();
        if (steps.size() < 2) {
            return List.of();
        }
        ClusterCommands commands = ClusterCommands.of(review.facts());
        return new ArrayList<>(List.of(Html.of("h2", "Rolling upgrade"),
                Html.of("p",
                        update.cautions().stream().map(text -> text + " ").collect(Collectors.joining()),
                        "Put one node in standby with ", Html.of("code", commands.standby("NODE", true)),
                        ", stop its cluster services and upgrade it. Start the cluster services, end standby with ",
                        Html.of("code", commands.standby("NODE", false)),
                        ", and wait until the cluster is stable before the next node. "
                                + review.setAside().map("The design keeps %s. Keep that state after the upgrade. "::formatted)
                                        .orElse("")
                                + (steps.stream().allMatch(step -> step.unfenceable().isEmpty()) && isEachNodeFenceable()
                                        ? "All nodes can be fenced throughout. " : "")
                                + (review.facts().nodes().of(Node.Kind.GUEST).findAny().isEmpty() ? ""
                                        : "Resources on a guest node stop while that guest node is upgraded.")).styled("flow"),
                order(withSimilarMembers(isFolded ? update.runs() : steps.stream().map(List::of).toList()))));
    }

    private boolean isEachNodeFenceable() {
        return NodeFenceability.ofAll(review.facts()).stream().allMatch(NodeFenceability::canBeFenced);
    }

    /// In a large cluster, a step names only one moved resource, so consecutive cluster nodes with the same impact share a row.
    private List<List<Step>> withSimilarMembers(List<List<Step>> steps) {
        if (review.facts().nodes().clusterNodes().size() <= FEW) {
            return steps;
        }
        List<List<Step>> runs = new ArrayList<>();
        for (List<Step> run : steps) {
            Step step = run.getFirst();
            if (runs.isEmpty() || !step.node().isClusterNode() || !impact(step).equals(impact(runs.getLast().getFirst()))) {
                runs.add(new ArrayList<>());
            }
            runs.getLast().addAll(run);
        }
        return runs;
    }

    private List<?> impact(Step step) {
        return List.of(step.node().kind(), step.meanwhile(), step.isHarmless(), step.moved().stream().map(Fate::turn).toList(),
                step.movedBack().size(), step.promoted().stream().map(Fate::resource).toList(), names(step.stopped()), interruption(step));
    }

    /// The order depends on where the services stand, which no configuration says.
    private String start() {
        return "The table assumes that resources run on the nodes shown in the diagram. " + RollingUpdate.ORDER
                + review.leftElsewhere().map(" According to its files, the cluster runs %s."::formatted).orElse("")
                + review.stayed().filter(left -> left.running().down().isEmpty())
                        .map(left -> " For that placement, the order is %s.".formatted(
                                Names.listed(
                                        RollingUpdate.of(review.facts(), left).steps().stream().map(step -> step.node().name()).toList(),
                                        Integer.MAX_VALUE)))
                        .orElse("");
    }

    private Html order(List<List<Step>> steps) {
        Table table = new Table().numbers("No.", 5).column("Node", 10).column("Moved resources", 40).column("Stopped", 9)
                .column("During the upgrade", 36);
        int number = 1;
        for (List<Step> run : steps) {
            Step step = run.getFirst();
            List<String> others = run.stream().map(each -> each.node().name())
                    .flatMap(name -> Stream.concat(Stream.of(name), represented.getOrDefault(name, List.of()).stream())).skip(1).toList();
            table.row(Table.number(Integer.toString(number++)), Table.rowHead(step.node().name()),
                    List.of(away(step), step.movedBack().isEmpty() ? List.of()
                            : List.of(Html.of("small", "after the node returns: %s".formatted(moves(step.movedBack()))))),
                    names(step.stopped()),
                    List.of((step.isHarmless() && step.unfenceable().isEmpty() ? Sign.OK : Sign.ONLY).html(),
                            Html.of("span", step.meanwhile())));
            if (!others.isEmpty()) {
                table.row("", Html.of("td", "Repeat this step for %s, one at a time: %s."
                        .formatted(Count.of(others.size(), "similar node"),
                                step.node().isClusterNode() ? Ranges.all(others) : Ranges.sorted(others))).with("colspan", "4"));
            }
        }
        return Html.of("section", Html.of("p", caveats() + start()), table.html("rolling")).styled(steps.size() <= FEW ? "keep" : "flow");
    }

    /// What the table does not show.
    private String caveats() {
        return (review.design().topology().all(Clone.class).findAny().isEmpty() ? ""
                : "Clone instances stop with their node. Wait for replicas to catch up before you upgrade the next node. ")
                + (review.facts().votes().device() == 0 ? "" : "The quorum results assume that the quorum device is reachable. ")
                + review.doubts().map(text -> text + " ").orElse("");
    }

    private String away(Step step) {
        String moved = step.moved().isEmpty() && !step.promoted().isEmpty() ? "" : moves(step.moved());
        return Stream.concat(Stream.of(moved).filter(text -> !text.isEmpty()), step.promoted().stream()
                .map(fate -> "%s is promoted on %s".formatted(fate.resource(), fate.to().orElseThrow()))).collect(Collectors.joining("; "))
                + interruption(step);
    }

    private String interruption(Step step) {
        boolean isLive = step.promoted().isEmpty() && step.moved().stream().allMatch(fate -> fate.turn() == Turn.MIGRATED);
        return ServiceImpact.of(review.whatIf(), step.out()).longest()
                .map(time -> "; interrupted for about %d\u00a0s%s".formatted(time.seconds(), time.addition()))
                .orElse(isLive && !step.moved().isEmpty() ? " (live migration)" : "");
    }

    /// `web and ip to node2; db anew on node3`
    private String moves(List<Fate> fates) {
        List<Fate> others = fates.stream().filter(fate -> !isConnection(fate)).toList();
        if (fates.size() - others.size() > FEW) {
            return (others.isEmpty() ? "" : moves(others) + "; ") + Count.of(fates.size() - others.size(), "remote connection");
        }
        if (fates.size() > MOST_GOALS && review.facts().nodes().clusterNodes().size() > FEW) {
            return "%s and %d more".formatted(name(fates.getFirst()), fates.size() - 1);
        }
        Map<String, List<String>> byGoal = fates.stream().collect(Collectors.groupingBy(
                fate -> fate.to().map(node -> (fate.turn() == Turn.RESTARTED ? " restarted on " : " to ") + node).orElse(""),
                LinkedHashMap::new,
                Collectors.mapping(this::name, Collectors.toList())));
        return fates.isEmpty() || byGoal.size() > MOST_GOALS || review.facts().nodes().clusterNodes().size() > FEW ? names(fates) : byGoal
                .entrySet().stream()
                .map(each -> Ranges.of(each.getValue().stream().distinct().toList()) + each.getKey()).collect(Collectors.joining("; "));
    }

    /// A remote node stays where it is, though its resource has its name.
    private String name(Fate fate) {
        return fate.resourceLabel() + (isConnection(fate) ? "'s connection" : "");
    }

    private boolean isConnection(Fate fate) {
        return review.design().topology().named(Primitive.class, fate.resource()).filter(review.facts()::isRemoteConnection).isPresent();
    }

    private static String names(List<Fate> fates) {
        return fates.isEmpty() ? "–" : Ranges.of(fates.stream().map(Fate::resourceLabel).distinct().toList());
    }
}
