package org.quorate.simulate.schedule;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.quorate.simulate.schedule.InstanceScores.TieBreak;
import org.quorate.simulate.schedule.NodeScore.Availability;

/// Copies recording tables at the points where Pacemaker prints its scores. In a normal run no table records, and nothing is copied.
///
/// Source: lib/pacemaker/pcmk_sched_primitive.c (`pcmk__primitive_assign`), pcmk_sched_promotable.c (`show_promotion_score`)
final class ScoreRecorder {

    private final Work work;
    /// in the order of assignment
    private final Map<String, InstanceScores> placement = new LinkedHashMap<>();
    private final Map<String, NodeScore> promotion = new LinkedHashMap<>();
    private final Map<Rsc, List<ScoreTerm>> priorities = new HashMap<>();

    ScoreRecorder(Work work) {
        this.work = work;
    }

    /// Records the final scores of a primitive, before utilization is checked. A later attempt replaces an earlier one.
    void scored(Rsc rsc) {
        if (!rsc.table.isRecording()) {
            return;
        }
        List<List<ScoreTerm>> terms = rsc.table.terms(work.nodes);
        List<NodeScore> scores = new ArrayList<>();
        for (SchedulerNode node : work.problem.nodes) {
            int total = rsc.table.at(node.index());
            if (!node.ofBundle() || total > -Scores.INFINITY) {
                scores.add(score(rsc, node.index(), total,
                        terms.get(node.index()).stream().flatMap(term -> withinGroup(rsc.item, term)).toList()));
            }
        }
        placement.remove(rsc.item.id);
        placement.put(rsc.item.id, new InstanceScores(rsc.item.id, scores, Optional.empty()));
    }

    /// Counts the stickiness and location scores of a group's other members as such, although the scheduler passes them on by colocation.
    private static Stream<ScoreTerm> withinGroup(Item member, ScoreTerm term) {
        boolean isOfSibling = term.constraint().isEmpty() && member.parent != null
                && member.parent.children.stream().anyMatch(other -> term.resource().equals(Optional.of(other.base)));
        return isOfSibling ? term.parts() : Stream.of(term);
    }

    /// Adds the nodes that utilization has excluded since [#scored].
    void chosen(Rsc rsc, Optional<TieBreak> tieBreak) {
        placement.computeIfPresent(rsc.item.id, (instance, before) -> new InstanceScores(instance, before.nodes().stream()
                .map(each -> each.isEligible() && rsc.table.at(work.problem.node(each.node()).orElseThrow().index()) < 0
                        ? each.withoutCapacity() : each).toList(), tieBreak));
    }

    /// Records a term of an instance's promotion priority.
    void priority(Rsc instance, ScoreTerm term) {
        priorities.computeIfAbsent(instance, _ -> new ArrayList<>()).add(term);
    }

    /// Records the promotion scores. The scores of the clone count only for an instance whose priority is not negative.
    void sorted(Rsc clone) {
        if (!clone.table.isRecording()) {
            return;
        }
        List<List<ScoreTerm>> ofClone = clone.table.terms(work.nodes);
        for (Rsc instance : clone.children) {
            int node = instance.location();
            if (node >= 0 && !instance.managed && instance.next == Role.PROMOTED) {
                promotion.put(instance.item.id,
                        score(instance, node, instance.sortIndex, List.of(ScoreTerm.of(ScoreOrigin.UNMANAGED, Scores.INFINITY, ""))));
            } else if (node >= 0) {
                promotion.put(instance.item.id, score(instance, node, instance.sortIndex, Stream.concat(
                        priorities.getOrDefault(instance, List.of()).stream(),
                        instance.priority < 0 ? Stream.empty() : ofClone.get(node).stream()).toList()));
            }
        }
    }

    private NodeScore score(Rsc rsc, int node, int total, List<ScoreTerm> terms) {
        SchedulerNode at = work.problem.nodes.get(node);
        return new NodeScore(rsc.item.id, at.name(), at.kind(), availability(node),
                total == Scores.ABSENT ? OptionalInt.empty() : OptionalInt.of(Math.max(total, -Scores.INFINITY)), terms, true);
    }

    private Availability availability(int node) {
        NodeState state = work.state.node(node);
        if (work.standing.isAvailable(node)) {
            return Availability.ONLINE;
        }
        return !state.online() ? Availability.OFFLINE
                : state.maintenance() ? Availability.MAINTENANCE : state.standby() ? Availability.STANDBY : Availability.OFFLINE;
    }

    Map<String, InstanceScores> placement() {
        return placement;
    }

    Map<String, NodeScore> promotion() {
        return promotion;
    }
}
