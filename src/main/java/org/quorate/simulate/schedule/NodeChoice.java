package org.quorate.simulate.schedule;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.quorate.simulate.schedule.InstanceScores.TieBreak;

/// Which of the nodes is best for a resource.
///
/// Source: lib/pacemaker/pcmk_sched_nodes.c (`compare_nodes`), pcmk_sched_primitive.c (`assign_best_node`), pcmk_sched_resource.c
/// (`pcmk__finalize_assignment`)
final class NodeChoice {

    private final Work work;
    private final Utilization utilization;
    private final int[] nameOrder;
    /// working space of [#leaders]
    private final int[] found;
    private final boolean hasGuests;

    NodeChoice(Work work, Utilization utilization) {
        this.work = work;
        this.utilization = utilization;
        nameOrder = work.problem.nameOrder;
        found = new int[work.nodes];
        hasGuests = Arrays.stream(work.problem.connections).anyMatch(each -> each != null && each.container != null);
    }

    /// Negative: the first is better. Never 0 for two nodes.
    private int compare(Table table, int first, int second, int current) {
        int order = compareButForNames(table, first, second, current);
        return order != 0 ? order : Integer.compare(nameOrder[first], nameOrder[second]);
    }

    private int compareButForNames(Table table, int first, int second, int current) {
        int score = Integer.compare(effective(table, second), effective(table, first));
        if (score != 0) {
            return score;
        }
        ClusterOptions.Strategy strategy = work.options.strategy();
        if (strategy == ClusterOptions.Strategy.MINIMAL) {
            return 0;
        }
        if (strategy == ClusterOptions.Strategy.BALANCED) {
            int capacity = Capacity.compare(work.standing.free[first], work.standing.free[second]);
            if (capacity != 0) {
                return capacity;
            }
        }
        int count = Integer.compare(work.standing.assigned[first], work.standing.assigned[second]);
        return count != 0 ? count : first == current ? -1 : second == current ? 1 : 0;
    }

    private int effective(Table table, int node) {
        return work.standing.isAvailable(node) ? table.at(node) : -Scores.INFINITY;
    }

    /// The nodes of a table, the best first.
    List<Integer> sorted(Table table, int current) {
        List<Integer> nodes =
                work.problem.nodesInNameOrder.stream().map(SchedulerNode::index).filter(node -> table.at(node) != Scores.ABSENT).toList();
        return MergeSort.sorted(nodes, (first, second) -> compare(table, first, second, current));
    }

    /// All nodes as they compare without a resource.
    List<Integer> all() {
        int[] scores = new int[work.nodes];
        for (int node = 0; node < work.nodes; node++) {
            scores[node] = work.problem.nodes.get(node).score();
        }
        return sorted(Table.of(scores), -1);
    }

    /// Returns the nodes with the highest score, in ascending order. Only these need to be compared further.
    private int[] leaders(Table table) {
        int[] open = table.open();
        int highest = -Scores.INFINITY;
        int count = 0;
        for (int place = 0; place < open.length; place++) {
            int score = table.atPlace(place);
            if (score >= highest && score > -Scores.INFINITY && work.standing.isAvailable(open[place])) {
                count = score > highest ? 0 : count;
                highest = score;
                found[count++] = open[place];
            }
        }
        // with nothing to choose from, what is ruled out is as good as what is down
        return highest > -Scores.INFINITY || !isLastResortRelevant(table) ? Arrays.copyOf(found, count)
                : IntStream.range(0, work.nodes).toArray();
    }

    /// Whether the best of the unusable nodes matters: a guest node can be used while it is down, and balancing can become uncertain.
    private boolean isLastResortRelevant(Table table) {
        return work.options.strategy() == ClusterOptions.Strategy.BALANCED
                || (hasGuests && IntStream.of(table.open()).anyMatch(node -> work.standing.isGuest(node) && table.at(node) >= 0));
    }

    /// Where free capacity is compared nodes may beat each other in a circle. Then the scheduler's choice depends on the order in
    /// which its tables hold the nodes, and everything from here on is uncertain.
    private int choose(Table table, int[] nodes, int current) {
        int best = best(table, nodes, current);
        for (int i = 0; i < nodes.length && nodes[i] < best && work.options.strategy() == ClusterOptions.Strategy.BALANCED; i++) {
            if (table.at(nodes[i]) != Scores.ABSENT && compare(table, nodes[i], best, current) < 0) {
                work.uncertain = true;
                List<Integer> listed = HashOrder.of(work.problem, table).reversed();
                return MergeSort.sorted(listed, (first, second) -> compare(table, first, second, current)).getFirst();
            }
        }
        return best;
    }

    private int best(Table table, int[] nodes, int current) {
        int best = -1;
        for (int node : nodes) {
            if (table.at(node) != Scores.ABSENT && (best < 0 || compare(table, node, best, current) < 0)) {
                best = node;
            }
        }
        return best;
    }

    /// Assigns a primitive.
    ///
    /// @param prefer a node to be preferred to others as good; -1: none
    boolean assign(Rsc rsc, int prefer) {
        Table before = rsc.table.copy();
        int mostFree = utilization.ban(rsc);
        int preferred = prefer >= 0 ? prefer : mostFree;
        int current = work.current(rsc);
        int[] leaders = isUnbeaten(rsc.table, preferred) ? new int[] {preferred} : leaders(rsc.table);
        int best = choose(rsc.table, leaders, current);
        int chosen = best >= 0 && preferred >= 0 && rsc.table.at(preferred) != Scores.ABSENT && rsc.table.at(preferred) >= rsc.table.at(best)
                && work.available(rsc.table, preferred) ? preferred : -1;
        if (chosen < 0 && best >= 0) {
            chosen = unlessAtHome(rsc, best, current);
            rsc.tie = isTie(rsc.table, leaders, chosen, current);
        }
        rsc.uncertain = work.uncertain;
        boolean usable = chosen >= 0 && rsc.table.at(chosen) >= 0 && (work.standing.isAvailable(chosen) || work.standing.isGuest(chosen));
        if (rsc.table.isRecording()) {
            work.recorder.chosen(rsc, usable ? tieBreak(rsc.table, chosen, current, prefer < 0 && chosen == mostFree) : Optional.empty());
        }
        if (usable) {
            work.assign(rsc, chosen);
        } else {
            rsc.tie = false;
            work.assignNowhere(rsc);
            rsc.reason = rsc.reason != null ? rsc.reason : why(rsc, before);
        }
        return usable;
    }

    /// Saves the search among all nodes for each instance that stays. With balanced placement, the search also detects uncertainty.
    private boolean isUnbeaten(Table table, int preferred) {
        return preferred >= 0 && work.options.strategy() != ClusterOptions.Strategy.BALANCED && work.available(table, preferred)
                && table.isHighest(preferred);
    }

    /// a running resource stays where it is if that is no worse than the best, but only where there is something to gain
    private int unlessAtHome(Rsc rsc, int best, int current) {
        boolean ofUniqueClone = rsc.parent != null && rsc.parent.item.variant == Variant.CLONE && rsc.parent.item.unique;
        if (!ofUniqueClone && rsc.table.at(best) > 0 && work.standing.isAvailable(best) && current >= 0 && work.canKeepOn(current)
                && rsc.table.at(current) == rsc.table.at(best)) {
            return current;
        }
        return best;
    }

    /// Names the criterion by which the chosen node beat the best other node with the same score.
    private Optional<TieBreak> tieBreak(Table table, int chosen, int current, boolean isMostFree) {
        int rival = best(table, IntStream.of(table.open())
                .filter(node -> node != chosen && work.available(table, node) && table.at(node) == table.at(chosen)).toArray(), current);
        if (rival < 0) {
            return Optional.empty();
        }
        int capacity = Capacity.compare(work.standing.free[chosen], work.standing.free[rival]);
        ClusterOptions.Strategy strategy = work.options.strategy();
        if (capacity < 0 && (isMostFree || strategy == ClusterOptions.Strategy.BALANCED)) {
            return Optional.of(TieBreak.FREE_CAPACITY);
        }
        if (strategy != ClusterOptions.Strategy.MINIMAL && work.standing.assigned[chosen] < work.standing.assigned[rival]) {
            return Optional.of(TieBreak.FEWEST_RESOURCES);
        }
        boolean stays = chosen == current && (strategy != ClusterOptions.Strategy.MINIMAL || nameOrder[chosen] > nameOrder[rival]);
        return Optional.of(stays ? TieBreak.CURRENT_NODE : TieBreak.NODE_NAME);
    }

    private boolean isTie(Table table, int[] leaders, int chosen, int current) {
        for (int node : leaders) {
            if (node != chosen && work.available(table, node) && compareButForNames(table, node, chosen, current) == 0) {
                return true;
            }
        }
        return false;
    }

    private Reason why(Rsc rsc, Table beforeUtilization) {
        if (work.anyAvailable(beforeUtilization)) {
            return Reason.CAPACITY;
        }
        for (int node : beforeUtilization.open()) {
            if (beforeUtilization.at(node) >= 0) {
                return Reason.NO_NODE;
            }
        }
        return FailCounts.reachedAnywhere(work, rsc) ? Reason.FAILED : hindering(work, rsc).isPresent() ? Reason.GROUP
                : work.standing.isAnyAvailable() ? Reason.BANNED : Reason.NO_NODE;
    }

    /// The member of its group before it that does not run, or another one that has failed where they would have to run together.
    static Optional<Rsc> hindering(Work work, Rsc rsc) {
        if (rsc.parent == null || !rsc.parent.isGroup()) {
            return Optional.empty();
        }
        List<Rsc> members = rsc.parent.children;
        int place = members.indexOf(rsc);
        return place > 0 && members.get(place - 1).assigned < 0 ? Optional.of(members.get(place - 1))
                : members.stream().filter(other -> other != rsc && FailCounts.reachedAnywhere(work, other)).findFirst();
    }
}
