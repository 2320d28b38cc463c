package org.quorate.simulate.schedule;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Finds the instances that a transition starts. An instance restarts if something that it is ordered after starts, and cannot migrate
/// live if that restarts or is demoted. A clone that is not interleaved waits for all instances of another, so it restarts when a
/// node returns.
///
/// Source: lib/pacemaker/pcmk_sched_actions.c (`update_action_for_ordering_flags`), pcmk_sched_remote.c (`apply_container_ordering`)
final class Restarts {

    private final Work work;
    private final Feasibility feasibility;
    private final @Nullable Item[] causes;
    private boolean changed;

    Restarts(Work work, Feasibility feasibility) {
        this.work = work;
        this.feasibility = feasibility;
        causes = new Item[work.rscs.length];
        BiConsumer<Rsc, Rsc> followStart = (first, then) -> follow(first, then, Ordering.Action.START);
        do {
            changed = false;
            for (Rsc rsc : work.rscs) {
                Orders.implied(work, rsc, followStart);
            }
            work.problem.orderings.stream()
                    .filter(ordering -> ordering.symmetrical() && ordering.firsts().size() == 1
                            && ordering.thenAction() == Ordering.Action.START).forEach(this::apply);
        } while (changed);
    }

    /// Returns the resource because of which a primitive is interrupted.
    @Nullable
    Item cause(Rsc rsc) {
        return causes[rsc.item.index];
    }

    boolean starts(Rsc rsc) {
        return rsc.managed && rsc.assigned >= 0 && (cause(rsc) != null || rsc.stop || (!isHere(rsc) && !feasibility.migrates(rsc)));
    }

    private void apply(Ordering ordering) {
        Rsc first = work.rsc(ordering.firsts().getFirst());
        Rsc then = work.rsc(ordering.then());
        if (ordering.minimum() > 0) {
            followStop(first, then, ordering.firstAction());
        } else if (Orders.isInterleaved(first, then)) {
            parts(then).forEach(instance -> parts(first).stream().filter(each -> each.location() == instance.location()).limit(1)
                    .forEach(each -> follow(each, instance, ordering.firstAction())));
        } else {
            follow(first, then, ordering.firstAction());
        }
    }

    /// A group starts as a whole even if its members migrate.
    private void follow(Rsc first, Rsc then, Ordering.Action action) {
        boolean isLocal = first.item.variant == Variant.CLONE && (then.item.isPrimitive() || then.isGroup()) && then.location() >= 0;
        if (any(first, each -> (!isLocal || each.assigned == then.location()) && does(each, action))
                || (first.isGroup() && action == Ordering.Action.START && any(first, this::isAssignedToStart))) {
            interrupt(then, first.item, Restarts::isHere);
        }
        followStop(first, then, action);
    }

    /// An ordering before a whole group does not reach the migrations of its members.
    private void followStop(Rsc first, Rsc then, Ordering.Action action) {
        if (then.item.isPrimitive() && preventsMigration(first, action)) {
            interrupt(then, first.item, each -> !isHere(each) && feasibility.migrates(each));
        }
    }

    /// An instance of a clone that only stops lets dependents migrate first. One that also starts, here or elsewhere, does not.
    /// A group stops as a whole even if its members migrate.
    ///
    /// Source: lib/pacemaker/pcmk_sched_clone.c (`clone_create_pseudo_actions`)
    private boolean preventsMigration(Rsc first, Ordering.Action action) {
        if (action == Ordering.Action.PROMOTE) {
            return any(first, this::isDemoted);
        }
        if (action != Ordering.Action.START) {
            return false;
        }
        return switch (first.item.variant) {
            case PRIMITIVE -> stops(first);
            case GROUP -> any(first, member -> stops(member) || isAssignedToStop(member));
            case CLONE, BUNDLE -> parts(first).stream()
                    .anyMatch(instance -> any(instance, Restarts::isAssignedToStop) && any(instance, this::isAssignedToStart));
        };
    }

    private boolean isDemoted(Rsc rsc) {
        return rsc.managed && rsc.role == Role.PROMOTED && (rsc.next != Role.PROMOTED || stops(rsc));
    }

    /// Pacemaker decides this before it applies the orderings, so a restart that only an ordering causes does not count.
    private static boolean isAssignedToStop(Rsc rsc) {
        return rsc.managed && rsc.isActive() && (rsc.stop || !isHere(rsc));
    }

    /// The start of an instance that loses the promoted role also follows only from an ordering.
    private boolean isAssignedToStart(Rsc rsc) {
        boolean losesRole = rsc.role == Role.PROMOTED && rsc.next != Role.PROMOTED;
        return rsc.managed && feasibility.runs(rsc) && (rsc.stop || !isHere(rsc)) && !losesRole;
    }

    private void interrupt(Rsc then, Item cause, Predicate<Rsc> isAffected) {
        parts(then).forEach(part -> interrupt(part, cause, isAffected));
        if (then.children.isEmpty() && then.managed && cause(then) == null && then.assigned >= 0 && isAffected.test(then)) {
            causes[then.item.index] = cause;
            changed = true;
        }
    }

    private boolean any(Rsc rsc, Predicate<Rsc> test) {
        return rsc.children.isEmpty() ? test.test(rsc) : parts(rsc).stream().anyMatch(part -> any(part, test));
    }

    private List<Rsc> parts(Rsc rsc) {
        return Orders.instances(work, rsc);
    }

    private boolean does(Rsc rsc, Ordering.Action action) {
        if (action == Ordering.Action.PROMOTE) {
            return rsc.managed && rsc.next == Role.PROMOTED && (rsc.role != Role.PROMOTED || starts(rsc));
        }
        return starts(rsc);
    }

    boolean stops(Rsc rsc) {
        return rsc.isActive() && rsc.managed && (starts(rsc) || !feasibility.runs(rsc));
    }

    private static boolean isHere(Rsc rsc) {
        return rsc.runningOn.length == 1 && rsc.runningOn[0] == rsc.assigned;
    }
}
