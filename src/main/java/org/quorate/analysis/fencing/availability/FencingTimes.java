package org.quorate.analysis.fencing.availability;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceAgentTimes;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.FenceRetries;
import org.quorate.analysis.fencing.FenceTimeouts.Limit;
import org.quorate.analysis.fencing.availability.FenceAvailability.Attempt;
import org.quorate.analysis.hardware.Platform;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.values.Durations;
import org.quorate.analysis.values.TimedStep;
import org.quorate.fencing.SbdDefaults;
import org.quorate.text.Count;

/// How long fence devices take, in ms.
///
/// Source: daemons/fenced/fenced_remote.c (1.2 of the operation's timeout for each device), sbd(8), fence_kdump(8)
public final class FencingTimes {

    /// stands for the device where nobody says what fences the nodes
    public static final String UNNAMED = "a fence device";

    private static final long SECOND = 1000;

    /// The causes for which the fencer does not call a device.
    private static final Set<Verdict.Cause> SKIPPED = EnumSet.of(Verdict.Cause.NO_SUCH_DEVICE, Verdict.Cause.DEVICE_DISABLED,
            Verdict.Cause.DEVICE_IGNORED, Verdict.Cause.NOT_A_TARGET, Verdict.Cause.NO_EXECUTOR, Verdict.Cause.ONLY_TARGET_EXECUTES);
    /// The causes for which an agent fails without waiting for its device.
    private static final Set<Verdict.Cause> REFUSED =
            EnumSet.of(Verdict.Cause.WRONG_VALUE, Verdict.Cause.WRONG_PLUG, Verdict.Cause.NO_ADDRESS);

    private final Facts facts;

    public FencingTimes(Facts facts) {
        this.facts = facts;
    }

    /// How long a device mostly takes: experience, but for the watchdog.
    public long typically(String device) {
        return isWatchdog(device) ? watchdog() : facts.fencing().device(device).map(found -> of(found).typical()).orElse(5 * SECOND);
    }

    /// The same for one target, which can have fewer outlets than others.
    public long typically(String device, String node) {
        return facts.fencing().device(device).filter(_ -> !isWatchdog(device))
                .map(found -> facts.fenceTimeouts().times(found, node).typical()).orElseGet(() -> typically(device));
    }

    private FenceAgentTimes of(FenceDevice device) {
        return facts.fenceTimeouts().times(device);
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
        long typical = devices.stream().mapToLong(this::typically).sum();
        long timeout = devices.stream().mapToLong(this::limit).sum();
        return typical < timeout && withMembership(devices).mayTimeOut();
    }

    /// Compares the fencing of a running cluster node by one level with the timeout of that level.
    public TimedStep withMembership(List<String> devices) {
        long needed = devices.stream().mapToLong(this::typically).sum() + membershipWait(devices);
        return new TimedStep(needed, TimedStep.Basis.ESTIMATED, "fencing, token and consensus",
                devices.stream().mapToLong(this::limit).sum(), "1.2 × the timeouts of the devices");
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

    /// A fencing level or device that fails.
    ///
    /// @param typical how long it mostly takes
    /// @param bound   how long it may take
    /// @param delay   the part of the typical time that [FenceDelays#until] counts too
    /// @param origin  where the times come from
    public record Failure(long typical, long bound, long delay, String origin) {
    }

    /// Returns the times of one node's failed attempts, in their order.
    public List<Failure> failures(List<Attempt> attempts, String node) {
        List<Failure> failures = new ArrayList<>();
        for (Attempt attempt : attempts) {
            List<Attempt> earlier = called(attempts.subList(0, failures.size()));
            failures.add(is(attempt, FenceFailure.Kind.WATCHDOG_TIMES_OUT) && !earlier.isEmpty()
                    ? new Failure(watchdogAfter(earlier, node).elapsed(), 0, 0, "the watchdog wait ends with that timeout")
                    : failure(attempt, node));
        }
        return failures;
    }

    /// Returns the attempts in which the fencer calls an agent. The others take no time.
    List<Attempt> called(List<Attempt> attempts) {
        return attempts.stream().filter(this::isCalled).toList();
    }

    private boolean isCalled(Attempt attempt) {
        return device(attempt).isPresent() && !isBecauseOf(attempt, SKIPPED) && !is(attempt, FenceFailure.Kind.NO_EXECUTOR);
    }

    private static boolean is(Attempt attempt, FenceFailure.Kind kind) {
        return attempt.reason() instanceof FenceFailure.Now now && now.kind() == kind;
    }

    private static boolean isBecauseOf(Attempt attempt, Set<Verdict.Cause> causes) {
        return attempt.reason() instanceof FenceFailure.Always(Verdict.Reason reason) && causes.contains(reason.cause());
    }

    /// Compares the watchdog wait with the time that Pacemaker 2.1.5 leaves it after [#called] attempts. The operation fails with the sum
    /// of all devices' timeouts, or with the last device's timeout if that expires after the query's.
    ///
    /// Source: daemons/fenced/fenced_remote.c (`request_peer_fencing`, `get_op_total_timeout`)
    TimedStep watchdogAfter(List<Attempt> failed, String node) {
        long used = failed.stream().mapToLong(attempt -> failure(attempt, node).typical()).sum();
        FenceDevice last = device(failed.getLast()).orElseThrow();
        long left = timer(last) - ofDevice(last, failed.getLast(), node).typical();
        long ofAll = failed.stream().flatMap(attempt -> devices(attempt).stream()).mapToLong(this::timer).sum() - used;
        long remaining = used + left >= facts.fenceTimeouts().ofAll().millis() * 12 / 10 ? left : ofAll;
        return new TimedStep(watchdog(), TimedStep.Basis.STATED, facts.sbd().option(), Math.max(0, remaining),
                "the rest of " + facts.fenceTimeouts().ofPacemaker(last).option());
    }

    /// Pacemaker 2.1.5 adds `pcmk_delay_max` to a device's timer, but not `pcmk_delay_base`.
    private long timer(FenceDevice device) {
        return (facts.fenceTimeouts().ofPacemaker(device).millis() + FenceDelays.ceiling(device)) * 12 / 10;
    }

    /// Returns the timeout with which Pacemaker 2.1.5 awaits the watchdog after an attempt.
    long timeoutForWatchdog(Attempt attempt, String node) {
        FenceDevice device = device(attempt).orElseThrow();
        FenceRetries unhurried = retries(device, attempt, Long.MAX_VALUE);
        long delay = FenceDelays.of(facts).base(device, node) - of(device).delay();
        return SbdDefaults.fencingTimeout(unhurried.millis(), watchdog() + Math.max(0, delay));
    }

    private List<FenceDevice> devices(Attempt attempt) {
        return attempt.devices().stream().flatMap(name -> facts.fencing().device(name).stream()).toList();
    }

    /// Returns the device at which an attempt fails.
    Optional<FenceDevice> device(Attempt attempt) {
        List<FenceDevice> devices = devices(attempt);
        return devices.stream().filter(each -> attempt.reason().isAbout(each.name()) || of(each).step().timesOut()).findFirst()
                .or(() -> devices.stream().findFirst());
    }

    /// The devices of a level that are listed before the failing one do their work first.
    private Failure failure(Attempt attempt, String node) {
        if (!isCalled(attempt)) {
            return new Failure(0, 0, 0, attempt.devices().isEmpty() ? "" : "Pacemaker skips a device that it cannot use");
        }
        FenceDevice failed = device(attempt).orElseThrow();
        Failure own = ofDevice(failed, attempt, node);
        List<String> earlier = attempt.devices().subList(0, attempt.devices().indexOf(failed.name()));
        return new Failure(own.typical() + earlier.stream().mapToLong(this::typically).sum(),
                own.bound() + earlier.stream().mapToLong(this::limit).sum(), own.delay(), own.origin());
    }

    private Failure ofDevice(FenceDevice device, Attempt attempt, String node) {
        Limit limit = facts.fenceTimeouts().ofPacemaker(device);
        FenceRetries retries = retries(device, attempt, limit.millis());
        long least = FenceDelays.of(facts).base(device, node);
        long most = Math.max(least, FenceDelays.of(facts).max(device));
        long ofAgent = Math.min(least, of(device).delay());
        String origin = origin(device, attempt, retries) + (most > ofAgent ? ", after the fencing delay" : "");
        return new Failure(most - ofAgent + retries.millis(), most - ofAgent + limit.millis() * 12 / 10,
                most - ofAgent + Math.min(ofAgent, retries.millis()), "%s; 1.2 × %s at worst".formatted(origin, limit.option()));
    }

    private FenceRetries retries(FenceDevice device, Attempt attempt, long timeout) {
        return FenceRetries.of(device, facts.fenceTimeouts().action(device), oneCall(device, attempt), timeout);
    }

    /// Returns the time after which one call of the agent fails; empty if the agent does not end it.
    private Optional<Long> oneCall(FenceDevice device, Attempt attempt) {
        if (isRefused(attempt)) {
            return Optional.of(0L);
        }
        if (is(attempt, FenceFailure.Kind.HOST_OF_VM_DEAD) || is(attempt, FenceFailure.Kind.HOST_OF_VM_UNKNOWN)) {
            return Optional.empty();
        }
        FenceAgentTimes times = of(device);
        return times.step().timesOut() ? facts.fenceTimeouts().ofAgent(device).map(Limit::millis)
                : times.silence().map(millis -> times.delay() + millis);
    }

    private static boolean isRefused(Attempt attempt) {
        return isBecauseOf(attempt, REFUSED) || is(attempt, FenceFailure.Kind.NO_ADDRESS);
    }

    private String origin(FenceDevice device, Attempt attempt, FenceRetries retries) {
        if (isRefused(attempt)) {
            return device.name() + " fails at once";
        }
        if (of(device).step().timesOut()) {
            return device.name() + " " + of(device).step().comparison();
        }
        String missing = device.agent() == FenceAgent.KDUMP ? "a message" : "a response";
        Optional<Long> call = oneCall(device, attempt).filter(millis -> millis <= retries.millis());
        if (call.isEmpty()) {
            return "%s waits for %s until it times out after %s".formatted(device.name(), missing, Durations.seconds(retries.millis()));
        }
        return "typically %s of %s without %s%s".formatted(Count.of(retries.attempts(), "attempt"), Durations.seconds(call.get()), missing,
                retries.timedOut() ? ", ended by the timeout" : "");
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
        if (!(FencingMatrix.of(facts).row(node.name()).orElse(null) instanceof FencingMatrix.ByDevice row)) {
            return 0;
        }
        long time = 0;
        for (FencingMatrix.Way way : row.ways()) {
            if (way.devices().stream().noneMatch(device -> agent(device) == FenceAgent.KDUMP)) {
                break;
            }
            time += failure(Attempt.failed(way.level(), way.devices()), node.name()).typical();
        }
        return time;
    }

    /// The typical time, in ms, until the last of a node's levels or devices has fenced it, after all others have failed.
    public long untilLastResort(Node node) {
        List<FencingMatrix.Way> ways = FencePaths.of(facts).row(node).possible();
        if (ways.isEmpty()) {
            return 0;
        }
        List<Attempt> failed = ways.stream().limit(ways.size() - 1).map(way -> Attempt.failed(way.level(), way.devices())).toList();
        return untilFenced(node, failed, ways.getLast().devices());
    }

    /// The typical time, in ms, until some devices have fenced a node, after some attempts have failed.
    public long untilFenced(Node node, List<Attempt> failed, List<String> devices) {
        long lost = failures(failed, node.name()).stream().mapToLong(failure -> failure.typical() - failure.delay()).sum();
        return lost + devices.stream().mapToLong(this::typically).sum() + FenceDelays.of(facts).until(devices, node).least();
    }
}
