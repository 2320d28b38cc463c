package org.quorate.analysis;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.FenceAvailability.Attempt;
import org.quorate.analysis.FenceTimeouts.Limit;
import org.quorate.model.Numbers;
import org.quorate.text.Count;

/// How long fence devices take, in ms.
///
/// Source: daemons/fenced/fenced_remote.c (1.2 of the operation's timeout for each device), sbd(8), fence_kdump(8)
public final class FencingTimes {

    /// stands for the device where nobody says what fences the nodes
    public static final String UNNAMED = "a fence device";

    private static final long SECOND = 1000;

    /// what `pcmk_reboot_retries` is by default
    public static final int TRIES = 2;


    private final Facts facts;

    public FencingTimes(Facts facts) {
        this.facts = facts;
    }

    /// How long a device mostly takes: experience, but for the watchdog.
    public long typically(String device) {
        Optional<FenceDevice> found = facts.fencing().device(device);
        return found.map(FenceDevice::agent).map(agent -> switch (agent) {
            case WATCHDOG -> watchdog();
            // the crash kernel's message ends the wait early
            case KDUMP -> 5 * SECOND;
            default -> OperationTimes.ofFencing(facts, found.get());
        }).orElseGet(() -> isWatchdog(device) ? watchdog() : 5 * SECOND);
    }

    /// Returns the further wait if the target is a running cluster node. Corosync delivers no result until it has formed a membership
    /// without that node. With SBD, that time overlaps the device's own wait.
    public long membershipWait(List<String> devices) {
        long detection = facts.totem().detection();
        return devices.stream().mapToLong(device -> switch (agent(device)) {
            case CONTROLLER, CHASSIS, OUTLET, HYPERVISOR, SOFTWARE, OTHER -> detection;
            case SBD, WATCHDOG -> Math.max(0, detection - typically(device));
            case FABRIC, KDUMP, PRETENCE -> 0;
        }).max().orElse(0);
    }

    /// Whether the fencing of a running cluster node times out during the [#membershipWait], so that Pacemaker repeats it.
    public boolean timesOutBeforeMembership(List<String> devices) {
        long left = devices.stream().mapToLong(device -> limit(device) - typically(device)).sum();
        return left > 0 && membershipWait(devices) > left;
    }

    private FenceAgent agent(String device) {
        return isWatchdog(device) ? FenceAgent.WATCHDOG : facts.fencing().device(device).map(FenceDevice::agent).orElse(FenceAgent.OTHER);
    }

    private static boolean isCloud(FenceDevice device) {
        return Platform.of(device.behaviour()).isPresent();
    }

    /// Where the times of a device come from.
    public String origin(String device) {
        Optional<FenceDevice> found = facts.fencing().device(device);
        if (isWatchdog(device)) {
            return (facts.sbd().wanted().flatMap(Durations::millis).filter(millis -> millis > 0).isPresent() ? facts.sbd().option() + " " : "twice SBD_WATCHDOG_TIMEOUT, ") + Durations.seconds(watchdog());
        }
        String what = switch (found.map(FenceDevice::agent).orElse(FenceAgent.OTHER)) {
            case CONTROLLER, CHASSIS -> "a BMC";
            case OUTLET -> "a PDU";
            case HYPERVISOR -> isCloud(found.orElseThrow()) ? "a cloud API" : "a hypervisor";
            case SBD -> "SBD, which waits for msgwait";
            case WATCHDOG, FABRIC, KDUMP, SOFTWARE, PRETENCE, OTHER -> "a fence device";
        };
        return "typically %s for %s; 1.2 × %s at worst".formatted(Durations.seconds(typically(device)), what, limit(found).option());
    }

    /// A try that fails.
    ///
    /// @param typical how long it mostly takes
    /// @param bound   how long it may take
    /// @param origin  where the times come from
    public record Failure(long typical, long bound, String origin) {
    }

    /// Returns the times of one node's failed attempts, in their order.
    public List<Failure> failures(List<Attempt> attempts) {
        List<Failure> failures = new ArrayList<>();
        for (Attempt attempt : attempts) {
            boolean timesOut = attempt.reason() instanceof FenceFailure.Now now && now.kind() == FenceFailure.Kind.WATCHDOG_TIMES_OUT;
            failures.add(timesOut
                    ? new Failure(remaining(attempts.subList(0, failures.size())), 0, "the watchdog wait ends with that timeout")
                    : attempt.devices().isEmpty() ? new Failure(0, 0, "") : failure(attempt));
        }
        return failures;
    }

    /// Returns the time that Pacemaker 2.1.5 leaves the watchdog after failed attempts. The operation fails with the sum of all devices'
    /// timeouts, or with the last device's timeout if that expires after the query's.
    ///
    /// Source: daemons/fenced/fenced_remote.c (`request_peer_fencing`, `get_op_total_timeout`)
    long remaining(List<Attempt> failed) {
        long used = failed.stream().mapToLong(attempt -> failure(attempt).typical()).sum();
        Failure last = failure(failed.getLast());
        long left = last.bound() - last.typical();
        return Math.max(0, used + left >= facts.fenceTimeouts().ofAll().millis() * 12 / 10 ? left
                : failed.stream().flatMap(attempt -> attempt.devices().stream()).mapToLong(this::limit).sum() - used);
    }

    /// Returns the device at which an attempt fails.
    Optional<FenceDevice> device(Attempt attempt) {
        return attempt.devices().stream().filter(name -> attempt.reason().isAbout(name)).findFirst()
                .or(() -> attempt.devices().stream().findFirst()).flatMap(name -> facts.fencing().device(name));
    }

    Failure failure(Attempt attempt) {
        Optional<FenceDevice> failed = device(attempt);
        Limit limit = limit(failed);
        long bound = limit.millis() * 12 / 10;
        Optional<Limit> tooShort = failed.flatMap(facts.fenceTimeouts()::tooShort);
        if (tooShort.isPresent()) {
            return new Failure(tooShort.get().millis(), bound, "%s %s".formatted(tooShort.get().option(), Durations.seconds(tooShort.get().millis())));
        }
        if (failed.filter(device -> device.agent() == FenceAgent.KDUMP).isPresent()) {
            Limit own = new Limit("timeout", OperationTimes.ofFencing(facts, failed.get()));
            Limit first = own.millis() <= limit.millis() ? own : limit;
            return new Failure(first.millis(), bound, "%s waits %s for a message (%s)".formatted(failed.get().name(), Durations.seconds(first.millis()), first.option()));
        }
        int tries = tries(failed, limit.millis());
        return new Failure(tries * OperationTimes.NO_RESPONSE, bound, "typically %s of 10s without a response; 1.2 × %s at worst".formatted(Count.of(tries, "attempt"), limit.option()));
    }

    /// A device is tried again while 30 % of its time are left.
    ///
    /// Source: Pacemaker, lib/fencing/st_actions.c (`update_remaining_timeout`); seen on a real cluster
    private static int tries(Optional<FenceDevice> device, long limit) {
        int most = device.flatMap(found -> found.primitive().parameter("pcmk_reboot_retries")).flatMap(Numbers::integer).orElse(TRIES);
        return (int) Math.clamp(Math.ceilDiv(limit * 7 / 10, OperationTimes.NO_RESPONSE), 1, Math.max(1, most));
    }

    public boolean isWatchdog(String device) {
        return facts.fencing().device(device).map(found -> found.agent() == FenceAgent.WATCHDOG).orElse(!device.equals(UNNAMED));
    }

    private long watchdog() {
        return facts.sbd().waitMillis();
    }

    /// How long it may take.
    public long limit(String device) {
        return isWatchdog(device) ? watchdog() : limit(facts.fencing().device(device)).millis() * 12 / 10;
    }

    private Limit limit(Optional<FenceDevice> device) {
        return device.map(facts.fenceTimeouts()::ofPacemaker).orElseGet(facts.fenceTimeouts()::ofAll);
    }

    /// The time, in ms, for which fencing waits for a crash dump that a hung or powerless node never starts.
    public long kdumpWait(Node node) {
        if (!(facts.fencingMatrix().row(node.name()).orElse(null) instanceof FencingMatrix.ByDevice row)) {
            return 0;
        }
        long time = 0;
        for (FencingMatrix.Way way : row.ways()) {
            if (way.devices().stream().noneMatch(device -> agent(device) == FenceAgent.KDUMP)) {
                break;
            }
            time += failure(Attempt.failed(way.level(), way.devices())).typical();
        }
        return time;
    }

    /// The typical time, in ms, until the last of a node's levels or devices has fenced it, after all others have failed.
    public long untilLastResort(Node node) {
        List<FencingMatrix.Way> ways = facts.fencePaths().row(node).possible();
        if (ways.isEmpty()) {
            return 0;
        }
        long time = ways.getLast().devices().stream().mapToLong(this::typically).sum();
        for (FencingMatrix.Way way : ways.subList(0, ways.size() - 1)) {
            time += failure(Attempt.failed(way.level(), way.devices())).typical();
        }
        return time + facts.fenceDelays().until(ways.getLast().devices(), node).least();
    }
}
