package org.quorate.simulate.schedule;

import org.jspecify.annotations.Nullable;

/// Which of the assigned can be started or go on: what comes after the assignment never changes it, but may leave a start
/// undone.
///
/// Source: lib/pengine/pe_actions.c (`update_resource_action_runnable`), lib/pacemaker/pcmk_sched_ordering.c, pcmk_sched_colocation.c
/// (`pcmk__block_colocation_dependents`), pcmk_sched_remote.c, pcmk_sched_probes.c
final class Feasibility {

    private final Work work;
    private final FencingReach fencing;
    private final boolean[] blocked;
    private final boolean[] promotionBlocked;
    private boolean changed;

    Feasibility(Work work) {
        this.work = work;
        fencing = new FencingReach(work, this);
        blocked = new boolean[work.rscs.length];
        promotionBlocked = new boolean[work.rscs.length];
    }

    Assignment judge() {
        for (Rsc rsc : work.rscs) {
            if (rsc.item.isPrimitive() && rsc.assigned >= 0 && rsc.managed) {
                Reason reason = own(rsc);
                if (reason != null) {
                    block(rsc, reason, Obstacle.NONE);
                } else if (rsc.next == Role.PROMOTED && rsc.role != Role.PROMOTED && isPromotionHeldUp(rsc)) {
                    blockPromotion(rsc);
                }
            }
        }
        blockTakeovers();
        Orders orders = new Orders(work, this);
        Stops stops = new Stops(work, this, fencing);
        do {
            changed = false;
            orders.apply();
            containment();
            colocations();
            moves(stops);
        } while (changed);
        Restarts restarts = new Restarts(work, this);
        new StalledActions(work, this, fencing, restarts).block();
        blockCutOff();
        return new Conclusion(work, this, fencing, stops, restarts).assignment();
    }

    /// Pacemaker cannot manage the resources on a node that is cut off. It schedules no stop for them, so their dependents continue.
    private void blockCutOff() {
        for (Rsc rsc : work.rscs) {
            if (rsc.item.isPrimitive() && runs(rsc) && fencing.isCutOff(rsc.assigned)) {
                block(rsc, Reason.FENCING, Obstacle.NONE);
            }
        }
    }

    /// No instance of a clone is promoted while its promoted instance may still run on a node that cannot be fenced.
    private void blockTakeovers() {
        for (Rsc rsc : work.rscs) {
            if (rsc.item.isPrimitive() && rsc.role == Role.PROMOTED && fencing.unfenced(rsc) >= 0) {
                blockNewPromotions(rsc.top());
            }
        }
    }

    private void blockNewPromotions(Rsc rsc) {
        rsc.children.forEach(this::blockNewPromotions);
        if (rsc.children.isEmpty() && rsc.role != Role.PROMOTED) {
            blockPromotion(rsc);
        }
    }

    /// what cannot be stopped where it is does not start elsewhere
    private void moves(Stops stops) {
        for (Rsc rsc : work.rscs) {
            if (rsc.item.isPrimitive() && rsc.managed && rsc.isActive() && runs(rsc) && (rsc.stop || !isHere(rsc)) && stops.isHeld(rsc)) {
                block(rsc, Reason.HELD, Obstacle.NONE);
            }
        }
    }

    private @Nullable Reason own(Rsc rsc) {
        int node = rsc.assigned;
        boolean here = isHere(rsc);
        if (!work.standing.online[node] && (!work.standing.isGuest(node) || work.standing.reset[node])) {
            return Reason.NO_NODE;
        }
        Reason quorum = quorum(rsc);
        if (quorum != null) {
            return quorum;
        }
        if (!here && fencing.unfenced(rsc) >= 0) {
            return Reason.UNFENCED;
        }
        if (!here && fencing.isInBlockedContainer(node)) {
            return Reason.GUEST;
        }
        if ((!here || rsc.stop) && (fencing.holdsUp(rsc) && !migrates(rsc) || fencing.isCutOff(node))) {
            return Reason.FENCING;
        }
        return !rsc.isActive() && waitsForProbe(rsc) ? Reason.PENDING : null;
    }

    private @Nullable Reason quorum(Rsc rsc) {
        if (work.state.hasQuorum() || rsc.item.requires == Item.Requires.NOTHING) {
            return null;
        }
        return switch (work.options.noQuorumPolicy()) {
            case IGNORE, SUICIDE -> null;
            case FREEZE -> rsc.isActive() && !rsc.next.isAbove(rsc.role) ? null : rsc.isActive() && rsc.next == Role.UNKNOWN ? null : Reason.QUORUM;
            case DEMOTE -> {
                boolean promotable = rsc.role == Role.PROMOTED || rsc.role == Role.UNPROMOTED;
                if (promotable && rsc.next == Role.PROMOTED) {
                    rsc.next = Role.UNPROMOTED;
                }
                yield promotable ? null : Reason.QUORUM;
            }
            case STOP -> Reason.QUORUM;
        };
    }

    private boolean isPromotionHeldUp(Rsc rsc) {
        return rsc.item.requires == Item.Requires.FENCING && fencing.holdsUp(rsc) || fencing.isCutOff(rsc.assigned);
    }

    /// a live migration is no start
    boolean migrates(Rsc rsc) {
        return rsc.item.migratable && !rsc.stop && rsc.runningOn.length == 1 && work.standing.online[rsc.runningOn[0]] && !work.standing.unclean[rsc.runningOn[0]]
                && !work.state.limits().restarted().contains(rsc.item.base);
    }

    boolean isHere(Rsc rsc) {
        for (int node : rsc.runningOn) {
            if (node == rsc.assigned) {
                return true;
            }
        }
        return false;
    }

    /// Whether it could not be started if it were to be, although it is left alone.
    boolean isLeftWithoutQuorum(Rsc rsc) {
        return !rsc.managed && quorum(rsc) != null;
    }

    /// a node that is joining cannot be asked yet whether the resource runs there
    private boolean waitsForProbe(Rsc rsc) {
        for (int node = 0; node < work.nodes; node++) {
            NodeState state = work.state.node(node);
            if (state.pending() && state.online() && !rsc.knownOn.contains(node)) {
                return true;
            }
        }
        return false;
    }

    void block(Rsc rsc, Reason reason, Obstacle obstacle) {
        rsc.children.forEach(child -> block(child, reason, obstacle));
        if (rsc.children.isEmpty() && !blocked[rsc.item.index] && rsc.managed) {
            blocked[rsc.item.index] = true;
            changed |= rsc.assigned >= 0;
            if (rsc.reason == null) {
                rsc.reason = reason;
                rsc.obstacle = obstacle;
            }
        }
    }

    void blockPromotion(Rsc rsc) {
        rsc.children.forEach(this::blockPromotion);
        if (rsc.children.isEmpty() && !promotionBlocked[rsc.item.index] && rsc.managed) {
            promotionBlocked[rsc.item.index] = true;
            changed = true;
        }
    }

    /// Whether a primitive will run.
    boolean runs(Rsc rsc) {
        return rsc.assigned >= 0 && !blocked[rsc.item.index];
    }

    boolean isPromoted(Rsc rsc) {
        return runs(rsc) && rsc.next == Role.PROMOTED && !promotionBlocked[rsc.item.index];
    }

    /// what runs inside a guest needs its connection, and that its VM; a bundle's parts need each other
    private void containment() {
        for (Rsc rsc : work.rscs) {
            if (!rsc.item.isPrimitive() || !runs(rsc)) {
                continue;
            }
            Item connection = work.problem.connections[rsc.assigned];
            if (connection != null && !runs(work.rsc(connection)) && !fencing.isCutOff(rsc.assigned)) {
                block(rsc, Reason.GUEST, Obstacle.of(connection.container == null ? connection : connection.container));
            } else if (rsc.item.container != null && !runs(work.rsc(rsc.item.container))) {
                block(rsc, Reason.GUEST, Obstacle.of(rsc.item.container));
            }
        }
        for (Rsc rsc : work.rscs) {
            for (Item.Replica replica : rsc.item.replicas) {
                if (replica.ip() != null && !runs(work.rsc(replica.ip()))) {
                    block(work.rsc(replica.container()), Reason.ORDER, Obstacle.of(replica.ip()));
                }
            }
        }
    }

    private void colocations() {
        for (Rsc rsc : work.rscs) {
            if (rsc.parent == null) {
                for (Colocation colocation : work.rules.withThis(rsc)) {
                    if (colocation.score() >= Scores.INFINITY) {
                        colocation(rsc, colocation);
                    }
                }
            }
        }
    }

    /// What is never promoted does not fail to be: bundles, whose containers are not, and plain clones hold nothing back for that.
    ///
    /// Source: `pcmk__block_colocation_dependents`
    private void colocation(Rsc primary, Colocation colocation) {
        boolean startFails = primary.children.isEmpty() ? isBlocked(primary) : primary.children.stream().allMatch(this::isBlocked);
        boolean promotionFails = colocation.primaryRole() == Role.PROMOTED && primary.item.promotable
                && (primary.children.isEmpty() ? !promotes(primary) : primary.children.stream().noneMatch(this::promotes));
        if (startFails || promotionFails) {
            Rsc dependent = work.rsc(colocation.dependent());
            if (colocation.dependentRole() == Role.PROMOTED) {
                blockPromotion(dependent);
            } else {
                block(dependent, Reason.COLOCATION, Obstacle.of(colocation.id(), colocation.primary()));
            }
        }
    }

    private boolean isBlocked(Rsc rsc) {
        return rsc.children.isEmpty() ? rsc.assigned >= 0 && blocked[rsc.item.index] : rsc.children.stream().anyMatch(this::isBlocked);
    }

    /// An instance that has failed and is blocked would have to be promoted again, and cannot be.
    private boolean promotes(Rsc rsc) {
        if (rsc.children.isEmpty() && work.marks(rsc).contains(Activity.Mark.BLOCKED)) {
            return false;
        }
        return rsc.children.isEmpty() ? isPromoted(rsc) || !rsc.managed && rsc.role == Role.PROMOTED : rsc.children.stream().allMatch(this::promotes);
    }
}
