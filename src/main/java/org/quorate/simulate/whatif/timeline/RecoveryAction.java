package org.quorate.simulate.whatif.timeline;

import java.util.Locale;
import org.quorate.model.Primitive;
import org.quorate.simulate.schedule.Action;
import org.quorate.simulate.schedule.Action.Task;
import org.quorate.simulate.whatif.placement.Fate;

/// What the cluster does to one instance so that it runs again.
///
/// @param awaits   what it waits for in its transition, apart from other actions
/// @param typical  how long it takes in ms when all goes as it mostly does
/// @param limit    how long it takes in ms at worst
record RecoveryAction(Deed deed, Primitive primitive, Fate fate, Awaits awaits, long typical, long limit) {

    enum Awaits {
        /// A guest boots without any action of the DC.
        NOTHING,
        PLAN,
        /// The fencing of remote and guest nodes only.
        REMOTE_FENCING,
        FENCING
    }

    /// In the order in which they happen to one instance.
    enum Deed {
        DEMOTE,
        STOP,
        /// it moves while it runs
        MIGRATE,
        START,
        /// the guest that runs in a machine boots and is connected
        BOOT,
        PROMOTE;

        /// Returns its name in [org.quorate.analysis.operations.OperationTimes].
        String action() {
            return this == MIGRATE ? "migrate_to" : name().toLowerCase(Locale.ROOT);
        }

        /// Whether something ends by it.
        boolean isEnd() {
            return this == DEMOTE || this == STOP;
        }
    }

    /// The node that comes with it, or the instance.
    String name() {
        return primitive.guestNode().orElse(fate.instance());
    }

    /// The node on which it is done.
    String place() {
        return (deed.isEnd() ? fate.from() : fate.to()).orElseThrow();
    }

    /// Returns it as the transition graph names it.
    Action action() {
        Task task = switch (deed) {
            case DEMOTE -> Task.DEMOTE;
            case STOP -> Task.STOP;
            case MIGRATE -> Task.MIGRATE;
            case START, BOOT -> Task.START;
            case PROMOTE -> Task.PROMOTE;
        };
        return new Action(task, deed == Deed.BOOT ? name() : fate.resource(), place());
    }

    /// Whether an order constraint means it by a word.
    boolean isCalled(String word) {
        return switch (word) {
            case "stop" -> deed == Deed.STOP || deed == Deed.MIGRATE;
            case "demote" -> deed == Deed.DEMOTE;
            case "promote" -> deed == Deed.PROMOTE;
            default -> deed == Deed.START || deed == Deed.MIGRATE;
        };
    }

    /// Whether it is about a container of a bundle. The primitive then has the name of the bundle.
    boolean isOfContainer() {
        return !primitive.name().equals(fate.resource());
    }

    /// Whether it is the last start or promotion of its instance, with which a boot or grace period begins.
    boolean beginsService() {
        return deed == (fate.isPromotedAnew() ? Deed.PROMOTE : Deed.START);
    }

    /// Whether nothing has to be done for it.
    boolean isImplied() {
        return typical == 0;
    }

    /// `:1` of a clone's instance; empty for what is no instance of a clone.
    String number() {
        return fate.instance().substring(fate.resource().length());
    }
}
