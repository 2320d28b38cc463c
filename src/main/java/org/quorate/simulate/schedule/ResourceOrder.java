package org.quorate.simulate.schedule;

import java.util.Arrays;
import java.util.List;

/// In which order resources are assigned where capacity counts.
///
/// Source: lib/pacemaker/pcmk_sched_resource.c (`cmp_resources`)
final class ResourceOrder {

    private final Work work;
    private final ScoreMerge merge;
    /// the position of each node in the order in which scores are compared
    private final int[] positions;
    /// working space of [#rank]; -INFINITY between two calls
    private final int[] byPosition;

    ResourceOrder(Work work, ScoreMerge merge, List<Integer> nodes) {
        this.work = work;
        this.merge = merge;
        byPosition = Work.filled(work.nodes, -Scores.INFINITY);
        positions = new int[nodes.size()];
        for (int position = 0; position < positions.length; position++) {
            positions[nodes.get(position)] = position;
        }
    }

    /// The scores of a resource, merged with those of its primaries.
    ///
    /// @param here   on its current node
    /// @param from   the position of the first node that is not ruled out
    /// @param scores by position, from that node to the last one that is not ruled out
    private record Rank(Rsc rsc, int here, int from, int[] scores) {
    }

    List<Rsc> sorted(List<Rsc> resources) {
        List<Rank> ranks = resources.stream().map(this::rank).toList();
        return MergeSort.sorted(ranks, ResourceOrder::compare).stream().map(Rank::rsc).toList();
    }

    private static int compare(Rank first, Rank second) {
        if (first.rsc.priority != second.rsc.priority) {
            return first.rsc.priority > second.rsc.priority ? -1 : 1;
        }
        if (first.here != second.here) {
            return Integer.compare(second.here, first.here);
        }
        return first.from != second.from ? Integer.compare(first.from, second.from) : Arrays.compare(second.scores, first.scores);
    }

    private Rank rank(Rsc rsc) {
        Table merged = merge.merge(rsc, null, null, 1, ScoreMerge.THIS_WITH);
        if (merged == null) {
            return new Rank(rsc, -Scores.INFINITY, work.nodes, new int[0]);
        }
        int[] open = merged.open();
        int from = work.nodes;
        int last = -1;
        for (int place = 0; place < open.length; place++) {
            if (merged.atPlace(place) > -Scores.INFINITY) {
                int position = positions[open[place]];
                byPosition[position] = merged.atPlace(place);
                from = Math.min(from, position);
                last = Math.max(last, position);
            }
        }
        int to = Math.max(from, last + 1);
        int here = rsc.isActive() ? byPosition[positions[work.current(rsc)]] : -Scores.INFINITY;
        Rank rank = new Rank(rsc, here, from, Arrays.copyOfRange(byPosition, from, to));
        Arrays.fill(byPosition, from, to, -Scores.INFINITY);
        return rank;
    }
}
