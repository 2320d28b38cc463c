package org.quorate.analysis.fencing.availability;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.FenceTimeouts.Limit;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.fencing.availability.FenceAvailability.Attempt;
import org.quorate.analysis.fencing.availability.FenceAvailability.Outlook;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.software.PropertyEdit;
import org.quorate.analysis.unknown.Gap;
import org.quorate.analysis.values.Durations;
import org.quorate.model.Design;
import org.quorate.model.FencingLevel;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Value;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;

/// Finds watchdog fencing that never succeeds before Pacemaker 2.1.6. There, the timer of the last failed device keeps running during
/// the wait for the watchdog, and fails the whole operation when it expires.
///
/// Source: daemons/fenced/fenced_remote.c (`check_watchdog_fencing_and_wait`) of 2.1.5 and 2.1.6; observed with 2.1.5
public final class WatchdogWait {

    public static final String OPTION = "whether watchdog fencing outlasts the timeout of the failed level";
    private static final String FIXED_IN = "2.1.6";

    private final Facts facts;
    private final boolean isAffected;
    private final boolean isFixed;
    private final FencingTimes times;

    /// A timeout that ends the wait.
    ///
    /// @param device has the timeout as a parameter; empty for the cluster property
    /// @param needed in ms
    public record ShortTimeout(Optional<Primitive> device, Limit limit, long needed) {

        /// Returns the timeout that applies to a device, which is its own or the cluster's.
        public static ShortTimeout of(Facts facts, FenceDevice device, long needed) {
            Limit limit = facts.fenceTimeouts().ofPacemaker(device);
            return new ShortTimeout(Optional.of(device.primitive()).filter(_ -> !limit.equals(facts.fenceTimeouts().ofAll())), limit,
                    needed);
        }

        public Edit raising() {
            String value = Durations.seconds(needed);
            String label = "Set %s=%s".formatted(limit.option(), value);
            return device.map(own -> Edit.of(label + " on " + own.name(), design -> Changes.element(design, own.id(), Primitive.class,
                    each -> each
                            .withInstanceAttributes(NvSet.with(each.instanceAttributes(), limit.option(), Optional.of(Value.of(value)))))))
                    .orElseGet(() -> Edit.of(label, design -> PropertyEdit.set(design, limit.option(), value)));
        }
    }

    public WatchdogWait(Facts facts) {
        this.facts = facts;
        isAffected = facts.version().isBefore(FIXED_IN);
        isFixed = facts.version().isAtLeast(FIXED_IN);
        times = new FencingTimes(facts);
    }

    /// Raises all timeouts that can end the wait. Use it after an edit that adds a watchdog level or lengthens the wait.
    public static Design withLongerTimeouts(Design design, Facts facts) {
        Design raised = design;
        for (ShortTimeout each : new WatchdogWait(facts).shortTimeouts()) {
            raised = each.raising().apply(raised);
        }
        return raised;
    }

    /// Whether the design's Pacemaker version is known to have the defect.
    public boolean isAffected() {
        return isAffected;
    }

    /// Lists the timeouts that end the wait when all earlier levels of a node fail. Empty if the version is known to have no such defect.
    public List<ShortTimeout> shortTimeouts() {
        Map<Optional<Primitive>, ShortTimeout> longest = new LinkedHashMap<>();
        facts.nodes().all().stream().filter(node -> !isFixed && facts.fencing().isByWatchdog(node))
                .flatMap(node -> after(levelsBeforeWatchdog(node), node.name()).stream())
                .sorted(Comparator.comparingLong(ShortTimeout::needed)).forEach(each -> longest.put(each.device(), each));
        return List.copyOf(longest.values());
    }

    private List<Attempt> levelsBeforeWatchdog(Node node) {
        List<FencingLevel> levels = facts.fencing().levels(node.name());
        List<FencingLevel> earlier = levels.stream().takeWhile(level -> !isWatchdog(level.devices())).toList();
        return earlier.size() == levels.size() ? List.of()
                : earlier.stream().map(level -> failedAttempt(level, node)).toList();
    }

    /// A level that can never work keeps its cause, which decides how long it takes to fail.
    private Attempt failedAttempt(FencingLevel level, Node node) {
        Optional<String> first = level.devices().stream().findFirst().filter(device -> !times.isWatchdog(device));
        Optional<FenceFailure> cause = first.flatMap(device -> FenceFailure.of(FencePaths.of(facts).verdict(device, node)));
        return cause.map(always -> new Attempt(Optional.of(level), level.devices(), always))
                .orElseGet(() -> Attempt.failed(Optional.of(level), level.devices()));
    }

    /// Why the watchdog level of a lost node cannot succeed; empty if it can.
    Optional<FenceFailure> failure(Node node) {
        return isAffected() ? failureAfter(levelsBeforeWatchdog(node), node) : Optional.empty();
    }

    private Optional<FenceFailure> failureAfter(List<Attempt> failed, Node node) {
        return after(failed, node.name())
                .map(each -> FenceFailure.of(FenceFailure.Kind.WATCHDOG_TIMES_OUT, each.limit().option(),
                        Durations.seconds(each.needed())));
    }

    /// Corrects the outlook for a node that is not a member of the partition that fences it.
    Outlook applyTo(Outlook outlook, Node node) {
        if (outlook.level().isEmpty() || !mayTimeOut(outlook.devices())) {
            return outlook;
        }
        return failureAfter(outlook.failed(), node).map(failure -> new Attempt(outlook.level(), outlook.devices(), failure))
                .map(last -> new Outlook(false, Optional.empty(), List.of(), Optional.empty(),
                        Stream.concat(outlook.failed().stream(), Stream.of(last)).toList()))
                .orElse(outlook);
    }

    /// Whether the result of a level can depend on the attempts before it.
    boolean mayTimeOut(List<String> devices) {
        return isWatchdog(devices) && isAffected();
    }

    /// Names the assumption if the outcomes depend on a version that the design does not specify.
    ///
    /// @param failed for each node that a watchdog level fenced, the attempts before that level
    public Optional<Gap> gap(Stream<Map.Entry<String, List<Attempt>>> failed) {
        return failed.filter(_ -> !isAffected()).flatMap(each -> after(each.getValue(), each.getKey()).stream())
                .max(Comparator.comparingLong(ShortTimeout::needed))
                .map(each -> new Gap(OPTION, "yes, as since Pacemaker 2.1.6",
                        "Assumed Pacemaker 2.1.6 or later. In earlier versions, this watchdog fencing times out and recovery is blocked. "
                                + each.raising().label()));
    }

    public static boolean isWatchdog(List<String> devices) {
        return devices.equals(List.of(Fencing.WATCHDOG));
    }

    private Optional<ShortTimeout> after(List<Attempt> attempts, String node) {
        List<Attempt> failed = isFixed ? List.of() : times.called(attempts);
        if (failed.isEmpty() || !times.watchdogAfter(failed, node).timesOut()) {
            return Optional.empty();
        }
        return times.device(failed.getLast())
                .map(device -> ShortTimeout.of(facts, device, times.timeoutForWatchdog(failed.getLast(), node)));
    }
}
