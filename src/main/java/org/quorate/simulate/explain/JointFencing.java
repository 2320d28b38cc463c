package org.quorate.simulate.explain;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.quorate.analysis.fencing.availability.FenceAvailability.Attempt;
import org.quorate.analysis.fencing.availability.FenceFailure;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.fencing.FencingReason;
import org.quorate.simulate.whatif.timeline.StepChange;
import org.quorate.simulate.whatif.timeline.TimelineStep.Ending;
import org.quorate.text.Names;

/// Tells in one sentence how several nodes are fenced alike.
///
/// @param fencings have the same [#likeness]
record JointFencing(List<FencingOutcome> fencings) {

    /// Returns what fencings must have in common. Only the names in their reasons may differ.
    static Object likeness(FencingOutcome fencing) {
        List<String> reasons = attempts(fencing).stream().map(JointFencing::shape).toList();
        return List.of(fencing.possible(), fencing.level(), fencing.by().isPresent(), reasons.isEmpty() ? fencing.why() : reasons);
    }

    private static List<Attempt> attempts(FencingOutcome fencing) {
        return fencing.reason() instanceof FencingReason.NoDevice(Attempt attempt) ? List.of(attempt) : fencing.attempts();
    }

    private static String shape(Attempt attempt) {
        return level(attempt) + (attempt.reason() instanceof FenceFailure.Now now ? now.word() + now.names().size() : attempt.reason()
                .text());
    }

    private static String level(Attempt attempt) {
        return attempt.level().map(level -> "level " + level.index()).orElse("their fence devices");
    }

    String sentence(Ending ending) {
        FencingOutcome first = fencings.getFirst();
        String nodes = StepChange.named(fencings.stream().map(FencingOutcome::node).toList(), "node");
        List<String> tried = new ArrayList<>();
        List<String> reasons = new ArrayList<>();
        for (int i = 0; i < attempts(first).size(); i++) {
            reasons.add(reason(i));
            if (!attempts(first).get(i).devices().isEmpty()) {
                tried.add("%s (%s)".formatted(level(attempts(first).get(i)), reasons.getLast()));
            }
        }
        String why = reasons.isEmpty() ? first.why() : String.join("; ", reasons);
        boolean isToldBefore = !tried.isEmpty() && tried.size() == reasons.size();
        String level = first.level().map(number -> " (level " + number + ")").orElse("");
        return switch (ending) {
            case IN_VAIN -> "Fencing of %s fails with %s.".formatted(nodes, Names.listed(tried));
            case OPEN -> "%s cannot be fenced: %s. Recovery is blocked until an administrator confirms that they are down."
                    .formatted(nodes, why);
            case DONE -> "%s are %s%s%s.".formatted(nodes, method(), level, isToldBefore ? "" : ": " + why);
        };
    }

    private String method() {
        FencingOutcome first = fencings.getFirst();
        if (first.by().isEmpty()) {
            return first.isReset() ? "fenced by their own watchdogs" : "assumed fenced after the watchdog timeout";
        }
        List<String> devices = fencings.stream().flatMap(each -> each.devices().stream()).distinct().toList();
        return "fenced with " + Names.orCounted(devices, 2, "fence device");
    }

    /// Returns the reason of one attempt for all nodes: `the BMC of each node is down`.
    private String reason(int attempt) {
        FenceFailure first = attempts(fencings.getFirst()).get(attempt).reason();
        if (!(first instanceof FenceFailure.Now(FenceFailure.Kind kind, List<String> names))) {
            return first.text();
        }
        return new FenceFailure.Now(kind, IntStream.range(0, names.size()).mapToObj(position -> name(attempt, position)).toList()).text();
    }

    private String name(int attempt, int position) {
        List<String> names = new ArrayList<>();
        boolean isNode = true;
        boolean isDevice = true;
        for (FencingOutcome fencing : fencings) {
            Attempt own = attempts(fencing).get(attempt);
            names.add(((FenceFailure.Now) own.reason()).names().get(position));
            isNode &= fencing.node().equals(names.getLast());
            isDevice &= own.devices().contains(names.getLast());
        }
        List<String> distinct = names.stream().distinct().toList();
        if (distinct.size() > 1 && (isNode || isDevice)) {
            return isNode ? "each node" : "each fence device";
        }
        return String.join(" or ", distinct);
    }
}
