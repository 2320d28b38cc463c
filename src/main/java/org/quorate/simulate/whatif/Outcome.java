package org.quorate.simulate.whatif;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.FenceAvailability.Attempt;
import org.quorate.analysis.Part;
import org.quorate.model.ElementId;
import org.quorate.simulate.quorum.Reason;
import org.quorate.simulate.schedule.BundleReplica;
import org.quorate.simulate.schedule.Decision;

/// What follows from events that happen at one instant, once the cluster has done what it can.
///
/// @param events     what happened
/// @param dead       everything that no longer works, each with what took it along
/// @param partitions of the cluster nodes that live
/// @param fenced     the nodes that have to be fenced
/// @param fates      of each resource instance, in the order of the configuration
/// @param warnings   what is uncertain or dangerous about it
/// @param timeline   in the order of the typical times
/// @param downtimes  of the instances that are down for a time and run again
/// @param isTimePartial whether the timeline lacks the recovery of a database whose start or promote time is unknown
/// @param engine     who placed the resources
/// @param loopsEstimated whether the built-in engine has overruled that one about what waits in a circle of orders
/// @param after      how the cluster stands then
/// @param decision   the scheduler's input and result
public record Outcome(List<Event> events, List<Death> dead, List<PartitionOutcome> partitions, List<Fencing> fenced, List<Fate> fates, List<Warning> warnings,
                      List<TimelineStep> timeline, Map<String, Downtime> downtimes, boolean isTimePartial, String engine, boolean loopsEstimated,
                      ClusterCondition after, Decision decision) {

    public Outcome {
        events = List.copyOf(events);
        dead = List.copyOf(dead);
        partitions = List.copyOf(partitions);
        fenced = List.copyOf(fenced);
        fates = List.copyOf(fates);
        warnings = List.copyOf(warnings);
        timeline = List.copyOf(timeline);
        downtimes = Map.copyOf(downtimes);
    }

    /// The engine's name for people, with what of the answer is not that engine's.
    public String placedBy() {
        return loopsEstimated ? engine + " (ordering loops estimated by Quorate)" : engine;
    }

    /// Whether a running node is fenced by its own watchdog or partition, while no partition remains to recover its resources.
    public boolean isSelfFencing(Fencing fencing) {
        return fencing.possible() && !isQuorate() && partitions.stream().anyMatch(partition -> partition.nodes().contains(fencing.node()));
    }

    /// Something that no longer works.
    ///
    /// @param cause what took it along; empty: it failed by itself
    public record Death(Part part, Optional<Part> cause) {
    }

    /// Cluster nodes that hear each other.
    ///
    /// @param nodes  their names
    /// @param quorum the votes that are needed
    /// @param acts   whether it goes on: it is quorate, or told to ignore that
    public record PartitionOutcome(List<String> nodes, int votes, int quorum, boolean quorate, boolean acts, Reason reason) {

        public PartitionOutcome {
            nodes = List.copyOf(nodes);
        }
    }

    /// A node that has to be fenced.
    ///
    /// @param by       the cluster node that does it; empty: its own watchdog, or nobody
    /// @param level    the fencing level that works; empty: without levels, or none works
    /// @param devices  what does it
    /// @param possible whether it can be fenced at all
    public record Fencing(String node, ElementId element, Optional<String> by, Optional<Integer> level, List<String> devices, boolean possible, FencingReason reason) {

        public Fencing {
            devices = List.copyOf(devices);
        }

        /// Who or what does it, in words. Nobody sees a lost node's watchdog work, and without power it does not: the others wait.
        public String doer() {
            return by.orElse(isReset() ? "its own watchdog" : "the watchdog timeout");
        }

        /// Whether it lives, and resets itself.
        public boolean isReset() {
            return reason instanceof FencingReason.Due(Judged.Cause cause) && cause.isReset();
        }

        /// What is tried in vain before, each with its reason.
        public List<String> tried() {
            return attempts().stream().map(Attempt::text).toList();
        }

        /// The same as data.
        public List<Attempt> attempts() {
            return reason instanceof FencingReason.Tried(List<Attempt> attempts) ? attempts : List.of();
        }

        /// The reason in words.
        public String why() {
            return reason.text();
        }
    }

    /// What becomes of a resource instance.
    ///
    /// @param from   where it ran; empty: nowhere
    /// @param to     where it runs afterwards; empty: nowhere
    /// @param reason empty when nothing has to be said
    /// @param role   whether it is promoted
    /// @param replica the bundle replica that it is a part of, if that is lost as a whole
    public record Fate(String instance, Optional<String> from, Optional<String> to, Turn turn, Optional<FateReason> reason, Promotion role,
                       Optional<BundleReplica> replica) {

        Fate(String instance, Optional<String> from, Optional<String> to, Turn turn, Optional<FateReason> reason) {
            this(instance, from, to, turn, reason, Promotion.NEVER, Optional.empty());
        }

        Fate with(Turn other, Optional<FateReason> why, Promotion promotion) {
            return new Fate(instance, from, to, other, why, promotion, replica);
        }

        Fate partOf(BundleReplica lost) {
            return new Fate(instance, from, to, turn, reason, role, Optional.of(lost));
        }

        /// Whether text for people lists it. The container of a lost replica represents the address, the connection and the service.
        public boolean isListed() {
            return replica.map(lost -> lost.container().equals(instance)).orElse(true);
        }

        /// Returns its name for people: that of its lost replica, or else of the instance.
        public String label() {
            return replica.map(BundleReplica::label).orElse(instance);
        }

        /// Returns the same without the number of a clone instance.
        public String resourceLabel() {
            return replica.map(BundleReplica::label).orElseGet(this::resource);
        }

        /// The reason in words; empty when nothing has to be said.
        public String why() {
            return reason.map(FateReason::text).orElse("");
        }

        /// Whether it is dead and counts as running.
        boolean isUnnoticed() {
            return reason.filter(why -> why instanceof FateReason.Unnoticed || why instanceof FateReason.LeftBlocked).isPresent();
        }

        /// Whether it has to be promoted: it was not, or it does not run on as it did.
        boolean isPromotedAnew() {
            return role.after() && (turn != Turn.KEPT || !role.before());
        }

        /// The resource's name, without the instance's number.
        public String resource() {
            int colon = instance.indexOf(':');
            return colon < 0 ? instance : instance.substring(0, colon);
        }
    }

    /// Whether an instance of a promotable clone is promoted.
    ///
    /// @param before before the events
    /// @param after  once the cluster has done what it can
    public record Promotion(boolean before, boolean after) {

        static final Promotion NEVER = new Promotion(false, false);
    }

    /// The ways in which it can go for a resource.
    public enum Turn {
        /// it runs where it ran, unharmed
        KEPT,
        /// it runs where it ran, and is promoted now
        PROMOTED,
        /// it runs where it ran, and is promoted no more
        DEMOTED,
        /// it runs elsewhere
        MOVED,
        /// it runs elsewhere, and was not stopped for that
        MIGRATED,
        /// it runs where it ran, or in the same guest, after a restart
        RESTARTED,
        /// it did not run before
        STARTED,
        /// it may still run on a node that cannot be fenced, and so runs nowhere else
        BLOCKED,
        /// an instance of a clone went with its node, and others of the clone run on
        ENDED,
        /// it runs nowhere
        LOST,
        /// it did not run before either
        IDLE
    }

    boolean isDown(Part part) {
        return dead.stream().anyMatch(death -> death.part().equals(part));
    }

    /// Whether some partition goes on with quorum.
    public boolean isQuorate() {
        return partitions.stream().anyMatch(partition -> partition.quorate() && partition.acts());
    }

    /// Where each instance runs afterwards, in the order of the configuration; empty: nowhere.
    public Map<String, Optional<String>> placement() {
        Map<String, Optional<String>> placement = new LinkedHashMap<>();
        fates.forEach(fate -> placement.put(fate.instance(), fate.to()));
        return Collections.unmodifiableMap(placement);
    }

    public Stream<Fate> fates(Turn turn) {
        return fates.stream().filter(fate -> fate.turn() == turn);
    }

    /// The instances that ran and run nowhere afterwards, those that are blocked among them.
    public List<Fate> lost() {
        return fates.stream().filter(fate -> fate.turn() == Turn.LOST || fate.turn() == Turn.BLOCKED).toList();
    }

    /// When the last step is done, in ms after the events.
    public long settled() {
        return timeline.stream().mapToLong(TimelineStep::typical).max().orElse(0);
    }

    /// The same, should every step take as long as its timeout allows.
    public long settledAtLatest() {
        return timeline.stream().mapToLong(TimelineStep::bound).max().orElse(0);
    }

    public Optional<Fate> fate(String instance) {
        return fates.stream().filter(fate -> fate.instance().equals(instance)).findFirst();
    }
}
