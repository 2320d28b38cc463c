package org.quorate.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Node;
import org.quorate.model.Clone;
import org.quorate.model.Primitive;
import org.quorate.simulate.maintenance.RollingUpdate;
import org.quorate.simulate.maintenance.RollingUpdate.Step;
import org.quorate.simulate.whatif.Outcome.Fate;
import org.quorate.simulate.whatif.Outcome.Turn;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// Report section showing the node order of a rolling upgrade and its impact.
final class RollingUpdateSection {

    /// of more, a row says only what moves
    private static final int MOST_GOALS = 3;

    /// so many steps stay on one page, and say where things go
    private static final int FEW = 8;

    private final Review review;

    RollingUpdateSection(Review review) {
        this.review = review;
    }

    List<Html> section() {
        RollingUpdate update = RollingUpdate.of(review.facts(), review.whatIf());
        List<Step> steps = update.steps();
        if (steps.size() < 2) {
            return List.of();
        }
        ClusterCommands commands = ClusterCommands.of(review.facts());
        return new ArrayList<>(List.of(Html.of("h2", "Update the nodes one by one"),
                Html.of("p",
                        update.cautions().stream().map(text -> text + " ").collect(Collectors.joining()),
                        "Take a node out with ", Html.of("code", commands.standby("NODE", true)),
                        ", stop the cluster's programs on it, and update it. Start them, take it back with ",
                        Html.of("code", commands.standby("NODE", false)), ", and wait until the cluster is at rest before the next one. "
                                + review.setAside().map("The design keeps %s: leave that as it is, also after the update. "::formatted)
                                        .orElse("")
                                + (steps.stream().allMatch(step -> step.unfenceable().isEmpty()) && review.unfenceable().isEmpty()
                                        ? "No node loses its fencing meanwhile. " : "")
                                + (review.facts().nodes().of(Node.Kind.GUEST).findAny().isEmpty() ? ""
                                        : "What runs on a guest node stops while that is updated.")).styled("flow"),
                order(steps)));
    }

    /// The order depends on where the services stand, which no configuration says.
    private String start() {
        return "The table begins with everything where the drawing shows it. " + RollingUpdate.ORDER
                + review.leftElsewhere().map(" Going by its files, the cluster has %s."::formatted).orElse("")
                + review.stayed().filter(left -> left.running().down().isEmpty()).map(left -> " From there the order is %s.".formatted(
                        Names.listed(RollingUpdate.of(review.facts(), left).steps().stream().map(step -> step.node().name()).toList(),
                                Integer.MAX_VALUE)))
                        .orElse("");
    }

    private Html order(List<Step> steps) {
        Table table = new Table().numbers("No.", 5).column("Node", 12).column("What moves", 34).column("Stays down", 13)
                .column("Meanwhile", 36);
        int number = 1;
        for (Step step : steps) {
            table.row(Table.number(Integer.toString(number++)), Table.rowHead(step.node().name()),
                    List.of(away(step), step.movedBack().isEmpty() ? List.of()
                            : List.of(Html.of("small", "when it is back: %s".formatted(moves(step.movedBack()))))),
                    names(step.stopped()),
                    List.of((step.isHarmless() && step.unfenceable().isEmpty() ? Sign.OK : Sign.ONLY).html(),
                            Html.of("span", step.meanwhile())));
        }
        return Html.of("section", Html.of("p", caveats() + start()), table.html("rolling")).styled(steps.size() <= FEW ? "keep" : "flow");
    }

    /// What the table does not show.
    private String caveats() {
        return (review.design().topology().all(Clone.class).findAny().isEmpty() ? ""
                : "The node's instances of clones stop with it; let replicas catch up before the next node. ")
                + (review.facts().votes().device() == 0 ? "" : "What is said of quorum holds while the quorum device answers. ")
                + review.doubts().map(text -> text + " ").orElse("");
    }

    private String away(Step step) {
        String moved = step.moved().isEmpty() && !step.promoted().isEmpty() ? "" : moves(step.moved());
        boolean isLive = step.promoted().isEmpty() && step.moved().stream().allMatch(fate -> fate.turn() == Turn.MIGRATED);
        return Stream.concat(Stream.of(moved).filter(text -> !text.isEmpty()), step.promoted().stream()
                .map(fate -> "%s is promoted on %s".formatted(fate.resource(), fate.to().orElseThrow()))).collect(Collectors.joining("; "))
                + (!isLive ? "; interrupted for about %d\u00a0s".formatted(Math.ceilDiv(step.out().settled(), 1000L))
                        : step.moved().isEmpty() ? "" : ", live");
    }

    /// `web and ip to node2; db anew on node3`
    private String moves(List<Fate> fates) {
        Map<String, List<String>> byGoal = fates.stream().collect(Collectors.groupingBy(
                fate -> fate.to().map(node -> (fate.turn() == Turn.RESTARTED ? " anew on " : " to ") + node).orElse(""), LinkedHashMap::new,
                Collectors.mapping(this::name, Collectors.toList())));
        return fates.isEmpty() || byGoal.size() > MOST_GOALS || review.facts().nodes().clusterNodes().size() > FEW ? names(fates) : byGoal
                .entrySet().stream()
                .map(each -> Ranges.of(each.getValue().stream().distinct().toList()) + each.getKey()).collect(Collectors.joining("; "));
    }

    /// A remote node stays where it is, though its resource has its name.
    private String name(Fate fate) {
        return fate.resource() + review.design().topology().named(Primitive.class, fate.resource()).filter(Primitive::isRemoteConnection)
                .map(_ -> "'s connection").orElse("");
    }

    private static String names(List<Fate> fates) {
        return fates.isEmpty() ? "–" : Ranges.of(fates.stream().map(Fate::resource).distinct().toList());
    }
}
