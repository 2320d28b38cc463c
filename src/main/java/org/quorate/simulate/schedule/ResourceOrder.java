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
    private final int[] excluded;

    ResourceOrder(Work work, ScoreMerge merge, List<Integer> nodes) {
        this.work = work;
        this.merge = merge;
        excluded = Work.filled(work.nodes, -Scores.INFINITY);
        positions = new int[nodes.size()];
        for (int position = 0; position < positions.length; position++) {
            positions[nodes.get(position)] = position;
        }
    }

    /// The scores of a resource, merged with those of its primaries.
    ///
    /// @param here   on its current node
    /// @param scores on all nodes, by position
    private record Rank(Rsc rsc, int here, int[] scores) {
    }

    List<Rsc> sorted(List<Rsc> resources) {
        List<Rank> ranks = resources.stream().map(this::rank).toList();
        return MergeSort.sorted(ranks, ResourceOrder::compare).stream().map(Rank::rsc).toList();
    }

    private static int compare(Rank first, Rank second) {
        if (first.rsc.priority != second.rsc.priority) {
            return first.rsc.priority > second.rsc.priority ? -1 : 1;
        }
        return first.here != second.here ? Integer.compare(second.here, first.here) : Arrays.compare(second.scores, first.scores);
    }

    private Rank rank(Rsc rsc) {
        int[] scores = excluded.clone();
        Table merged = merge.merge(rsc, null, null, 1, ScoreMerge.THIS_WITH);
        int[] open = merged == null ? new int[0] : merged.open();
        for (int place = 0; place < open.length; place++) {
            if (merged.atPlace(place) != Scores.ABSENT) {
                scores[positions[open[place]]] = merged.atPlace(place);
            }
        }
        return new Rank(rsc, rsc.isActive() ? scores[positions[work.current(rsc)]] : -Scores.INFINITY, scores);
    }
}
