package org.quorate.analysis.fencing.availability;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Whether something that ought to fence a node can do it, with the reasons that speak against it.
///
/// @param reasons empty: it works
public record Verdict(List<Reason> reasons) {

    public static final Verdict WORKS = new Verdict(List.of());

    public Verdict {
        reasons = List.copyOf(reasons);
    }

    public static Verdict of(Cause cause, String text) {
        return new Verdict(List.of(new Reason(cause, text)));
    }

    /// For things that must all succeed.
    static Verdict all(Stream<Verdict> verdicts) {
        Set<Reason> all = new LinkedHashSet<>();
        verdicts.forEach(verdict -> all.addAll(verdict.reasons()));
        return all.isEmpty() ? WORKS : new Verdict(List.copyOf(all));
    }

    /// For things of which one must succeed: the best of them, the first among equals.
    ///
    /// @param none what holds when there are none
    static Verdict any(Stream<Verdict> verdicts, Verdict none) {
        return verdicts.min(Comparator.comparing(Verdict::kind)).orElse(none);
    }

    /// That of the worst reason.
    public Kind kind() {
        Kind worst = Kind.WORKS;
        for (Reason reason : reasons) {
            if (reason.cause().kind().compareTo(worst) > 0) {
                worst = reason.cause().kind();
            }
        }
        return worst;
    }

    public boolean has(Cause cause) {
        return !reasons.isEmpty() && reasons.stream().anyMatch(reason -> reason.cause() == cause);
    }

    Verdict without(Cause cause) {
        return has(cause) ? new Verdict(reasons.stream().filter(reason -> reason.cause() != cause).toList()) : this;
    }

    public boolean isPossible() {
        return kind() != Kind.IMPOSSIBLE;
    }

    /// `works`, or the kind with the reasons that make it so: `cannot fence: f1 is disabled`.
    public String text() {
        Kind kind = kind();
        String deciding = reasons.stream().filter(reason -> reason.cause().kind() == kind).map(Reason::text)
                .collect(Collectors.joining("; "));
        return kind == Kind.WORKS ? kind.label() : kind.label() + ": " + deciding;
    }

    /// @param text for a condition: what must hold; for what is not known: what is missing; else a sentence
    public record Reason(Cause cause, String text) {
    }

    /// How a verdict comes out, the best first.
    public enum Kind {
        WORKS("works", "works"), CONDITIONAL("only if", "only if"), UNKNOWN("not known", "unknown"), IMPOSSIBLE("cannot", "cannot fence");

        private final String term;
        private final String label;

        Kind(String term, String label) {
            this.term = term;
            this.label = label;
        }

        /// The words for people.
        public String label() {
            return label;
        }

        /// The value in JSON output.
        public String term() {
            return term;
        }
    }

    /// What speaks against it.
    public enum Cause {
        /// it is switched off for the whole cluster
        FENCING_DISABLED(Kind.IMPOSSIBLE),
        /// nothing names the node as a target
        NOT_COVERED(Kind.IMPOSSIBLE),
        /// a level names a device that does not exist
        NO_SUCH_DEVICE(Kind.IMPOSSIBLE),
        DEVICE_DISABLED(Kind.IMPOSSIBLE),
        /// the fencer does not register it
        DEVICE_IGNORED(Kind.IMPOSSIBLE),
        /// the device names targets, this node is not among them
        NOT_A_TARGET(Kind.IMPOSSIBLE),
        /// the agent is handed a name where it wants a number or an id
        WRONG_PLUG(Kind.IMPOSSIBLE),
        /// the agent cannot work with the value of a parameter
        WRONG_VALUE(Kind.IMPOSSIBLE),
        /// the device switches off the one machine behind it, whichever node is asked for
        OTHER_MACHINE(Kind.IMPOSSIBLE),
        /// no cluster node may execute the device
        NO_EXECUTOR(Kind.IMPOSSIBLE),
        /// the target alone may execute the device
        ONLY_TARGET_EXECUTES(Kind.IMPOSSIBLE),
        /// the outlet or the unit does not feed the node's host
        WRONG_OUTLET(Kind.IMPOSSIBLE),
        /// it leaves the host running on other supplies, and counts as success
        PART_OF_POWER(Kind.IMPOSSIBLE),
        /// the agent's "on" must be executed on the target, and remote nodes execute nothing
        FABRIC_ON_REMOTE(Kind.IMPOSSIBLE),
        /// nothing on the node reads the disk that carries the message
        NO_SBD(Kind.IMPOSSIBLE),
        /// the disk that carries the message is not seen by the node
        DISK_OUT_OF_SIGHT(Kind.IMPOSSIBLE),
        /// it is given up before it can succeed
        TIMES_OUT(Kind.IMPOSSIBLE),
        /// a guest's VM may start on a cluster node that cannot be fenced
        HOST_NOT_FENCEABLE(Kind.IMPOSSIBLE),
        /// no cluster node may run a guest's VM
        NO_HOST(Kind.IMPOSSIBLE),
        /// what kills the host's power kills its management controller
        CONTROLLER_POWER(Kind.CONDITIONAL),
        /// what kills the host's power kills the unit that switches it
        UNIT_POWER(Kind.CONDITIONAL),
        /// the device is reached over what carries all cluster links
        CLUSTER_NETWORK(Kind.CONDITIONAL),
        /// the agent asks the target's own system, or only listens to it
        NEEDS_SYSTEM(Kind.CONDITIONAL),
        /// all that is used reports success and does nothing
        PRETENCE(Kind.CONDITIONAL),
        /// only the hypervisor that runs the target can confirm
        NEEDS_HYPERVISOR(Kind.CONDITIONAL),
        /// the agent is for physical machines and the target is virtual, or the other way round
        WRONG_MACHINE(Kind.CONDITIONAL),
        /// sbd and a watchdog must run on the remote node
        NEEDS_SBD_THERE(Kind.CONDITIONAL),
        /// the file that names the fence devices is not there
        DEVICES_UNKNOWN(Kind.UNKNOWN),
        /// the device decides at run time which nodes it can fence
        TARGETS_UNKNOWN(Kind.UNKNOWN),
        POWER_UNKNOWN(Kind.UNKNOWN),
        NETWORK_UNKNOWN(Kind.UNKNOWN),
        WATCHDOG_UNKNOWN(Kind.UNKNOWN),

        /// only the cloud that runs the target can confirm
        NEEDS_CLOUD_API(Kind.CONDITIONAL),
        NO_ADDRESS(Kind.IMPOSSIBLE),
        /// see [WatchdogWait]
        WATCHDOG_TIMES_OUT(Kind.IMPOSSIBLE),
        /// the cabling leaves no executor a path to the device
        NO_PATH(Kind.IMPOSSIBLE),
        /// the device connects to a VM or address that this cluster runs
        NEEDS_RESOURCE(Kind.CONDITIONAL),
        /// the device connects to the host of its target, or to a VM or storage on that host
        NEEDS_TARGET_HOST(Kind.CONDITIONAL),
        /// it fails in the simulation of the node's own failure
        FAILS_WITH_NODE(Kind.IMPOSSIBLE),
        /// diskless SBD does not reset a remote node that keeps running
        NEEDS_NODE_DOWN(Kind.CONDITIONAL),
        /// it reports success, but acts on other disks than those that the node uses
        OTHER_DISK(Kind.IMPOSSIBLE);

        private final Kind kind;

        Cause(Kind kind) {
            this.kind = kind;
        }

        public Kind kind() {
            return kind;
        }
    }
}
