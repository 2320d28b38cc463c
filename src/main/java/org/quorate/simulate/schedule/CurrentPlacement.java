package org.quorate.simulate.schedule;

import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Places resources as Pacemaker 2.1.7 and later do, with the corrections up to 3.0.0.
///
/// Source: Pacemaker 3.0.0, lib/pacemaker/pcmk_sched_primitive.c (`pcmk__primitive_assign`), pcmk_sched_colocation.c,
/// pcmk_sched_promotable.c
final class CurrentPlacement implements PlacementRules {

    static final String SINCE = "2.1.7";
    private static final Predicate<Colocation> MANDATORY = colocation -> Math.abs(colocation.score()) >= Scores.INFINITY;
    private static final List<Predicate<Colocation>> PASSES = List.of(MANDATORY, MANDATORY.negate());

    @Override
    public List<Colocation> thisWith(Rsc rsc) {
        return InheritedColocations.AS_DEPENDENT.of(rsc);
    }

    @Override
    public List<Colocation> withThis(Rsc rsc) {
        return InheritedColocations.AS_PRIMARY.of(rsc);
    }

    @Override
    public List<Predicate<Colocation>> passes() {
        return PASSES;
    }

    @Override
    public void enter(Rsc group) {
        // members inherit colocations at any time
    }

    @Override
    public Rsc rankedBy(Rsc instance) {
        return instance;
    }

    @Override
    public List<Colocation> promotionPrimaries(Rsc clone) {
        return List.of();
    }

    @Override
    public boolean rolesMatch(Rsc dependent, Rsc primary, Colocation colocation) {
        return willHave(dependent, colocation.dependentRole()) && willHave(primary, colocation.primaryRole());
    }

    @Override
    public boolean affectsPromotion(Rsc primary, Colocation colocation) {
        return primary.assigned < 0 || willHave(primary, colocation.primaryRole());
    }

    private static boolean willHave(Rsc rsc, Role role) {
        return role == Role.UNKNOWN || role == rsc.next;
    }

    @Override
    public boolean sumsMemberPriorities() {
        return true;
    }

    @Override
    public ScoreMerge merge(Work work) {
        return new Merge(work);
    }

    @Override
    public Instances instances(Work work, Assigner assigner, ScoreMerge merge) {
        return new ReservingInstances(work, assigner, merge);
    }

    private static final class Merge extends ScoreMerge {

        Merge(Work work) {
            super(work);
        }

        @Override
        List<Colocation> beyondMembers(Rsc group, boolean thisWith) {
            return List.of();
        }

        @Override
        float chained(float factor) {
            return factor;
        }

        @Override
        boolean yieldsNode(Colocation apart, int dependentScore) {
            Table table = work.rsc(apart.dependent()).table;
            return apart.primary().stickiness < -dependentScore && work.hasInfluence(apart, null)
                    && Arrays.stream(table.open()).filter(node -> table.at(node) >= 0).limit(2).count() == 1;
        }

        /// A later group member with a constraint of its own also passes on the location scores of its group.
        @Override
        Table scores(Rsc rsc, @Nullable Colocation via) {
            Rsc group = rsc.parent;
            if (via == null || !via.isExplicit() || via.dependent() != rsc.item || group == null || !group.isGroup()
                    || group.children.getFirst() == rsc) {
                return rsc.table;
            }
            Table table = rsc.table.copy();
            for (Location location : group.item.locations) {
                for (int node : table.open()) {
                    if (location.role() == Role.UNKNOWN && location.scores()[node] != Scores.ABSENT) {
                        table.set(node, Scores.add(table.at(node), location.scores()[node]));
                    }
                }
            }
            return table;
        }
    }
}
