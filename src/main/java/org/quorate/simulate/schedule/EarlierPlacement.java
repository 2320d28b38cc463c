package org.quorate.simulate.schedule;

import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Places resources as Pacemaker 2.1.5 does. Groups and clones hand their colocations to their children only when they are assigned.
///
/// Source: Pacemaker 2.1.5, lib/pacemaker/pcmk_sched_group.c (`expand_group_colocations`), pcmk_sched_clone.c (`allocate_instance`,
/// `append_parent_colocation`), pcmk_sched_colocation.c
final class EarlierPlacement implements PlacementRules {

    private static final List<Predicate<Colocation>> PASSES = List.of(_ -> true);

    @Override
    public List<Colocation> thisWith(Rsc rsc) {
        return rsc.thisWith;
    }

    @Override
    public List<Colocation> withThis(Rsc rsc) {
        return rsc.withThis;
    }

    @Override
    public List<Predicate<Colocation>> passes() {
        return PASSES;
    }

    /// Moves the group's colocations to its first and last member.
    @Override
    public void enter(Rsc group) {
        Rsc first = group.children.getFirst();
        group.thisWith.forEach(first::addThisWith);
        boolean unmanaged = !first.managed;
        for (Rsc member : group.children.subList(1, group.children.size())) {
            if (unmanaged) {
                group.thisWith.stream().filter(colocation -> colocation.score() == Scores.INFINITY).forEach(member::addThisWith);
            } else {
                unmanaged = !member.managed;
            }
        }
        group.withThis.forEach(group.last()::addWithThis);
        group.forgetColocations();
    }

    @Override
    public Rsc rankedBy(Rsc instance) {
        return Objects.requireNonNull(instance.parent);
    }

    @Override
    public List<Colocation> promotionPrimaries(Rsc clone) {
        return clone.thisWith.stream().filter(colocation -> colocation.dependentRole() == Role.PROMOTED).toList();
    }

    @Override
    public boolean rolesMatch(Rsc dependent, Rsc primary, Colocation colocation) {
        Role role = colocation.dependentRole();
        Role primaryRole = colocation.primaryRole();
        boolean isPositive = colocation.score() > 0;
        return (role == Role.UNKNOWN || (role == dependent.next) == isPositive)
                && (primaryRole == Role.UNKNOWN || (primaryRole == primary.next) == isPositive);
    }

    @Override
    public boolean affectsPromotion(Rsc primary, Colocation colocation) {
        return primary.assigned >= 0;
    }

    @Override
    public boolean sumsMemberPriorities() {
        return false;
    }

    @Override
    public ScoreMerge merge(Work work) {
        return new Merge(work);
    }

    @Override
    public Instances instances(Work work, Assigner assigner, ScoreMerge merge) {
        return new SingleAttempt(work, assigner, merge);
    }

    private static final class Merge extends ScoreMerge {

        Merge(Work work) {
            super(work);
        }

        @Override
        List<Colocation> beyondMembers(Rsc group, boolean thisWith) {
            return thisWith ? group.thisWith : group.last().withThis;
        }

        @Override
        float chained(float factor) {
            return factor < 0 ? -1 : 1;
        }

        @Override
        boolean yieldsNode(Colocation apart, int dependentScore) {
            return false;
        }

        @Override
        Table scores(Rsc rsc, @Nullable Colocation via) {
            return rsc.table;
        }
    }

    /// An instance that prefers another node loses the claim to its current one.
    private static final class SingleAttempt extends Instances {

        SingleAttempt(Work work, Assigner assigner, ScoreMerge merge) {
            super(work, assigner, merge);
        }

        /// A second attempt adds the colocations again.
        @Override
        void prepare(Rsc parent, Rsc instance, boolean hasSpareNodes) {
            for (Colocation colocation : parent.thisWith) {
                if (hasSpareNodes || colocation.score() < 0 || colocation.score() == Scores.INFINITY) {
                    instance.addThisWith(colocation);
                }
            }
            for (Colocation colocation : parent.withThis) {
                if (work.hasInfluence(colocation, instance) && (hasSpareNodes || colocation.score() < 0)) {
                    instance.addWithThis(colocation);
                }
            }
        }

        @Override
        boolean keep(Rsc parent, Rsc instance, int current, int unplaced) {
            restrictRunning(parent, instance, current);
            Table backup = instance.table.copy();
            int chosen = assigner.assign(instance, current);
            if (chosen >= 0 && chosen != current) {
                instance.table = backup;
                work.unassign(instance);
            }
            return chosen == current;
        }
    }
}
