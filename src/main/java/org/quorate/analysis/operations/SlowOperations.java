package org.quorate.analysis.operations;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.values.TimedStep;
import org.quorate.model.Bundle;
import org.quorate.model.CibBoolean;
import org.quorate.model.Clone;
import org.quorate.model.Primitive;

/// Lists the operations of a design whose duration reaches their timeout. Most designs have none.
public final class SlowOperations {

    /// @param action as in [OperationTimes#of]
    public record Slow(Primitive primitive, String action, TimedStep step) {
    }

    private final Map<String, List<Slow>> byResource = new LinkedHashMap<>();
    private final boolean anyTimesOut;

    private SlowOperations(Facts facts) {
        for (Primitive primitive : facts.topology().all(Primitive.class).filter(each -> !facts.isFenceDevice(each)).toList()) {
            for (String action : actions(facts, primitive)) {
                OperationTimes.step(facts, primitive, action).ifPresent(step -> addIfSlow(primitive, action, step));
            }
        }
        facts.topology().all(Bundle.class).forEach(bundle -> addContainer(facts, OperationTimes.container(bundle)));
        anyTimesOut = all().stream().anyMatch(each -> each.step().timesOut());
    }

    /// Predictions cannot follow the failure of a container's operation, so its time counts only as an estimate.
    private void addContainer(Facts facts, Primitive container) {
        for (String action : List.of("start", "stop")) {
            OperationTimes.step(facts, container, action).map(TimedStep::asEstimate).ifPresent(step -> addIfSlow(container, action, step));
        }
    }

    private void addIfSlow(Primitive primitive, String action, TimedStep step) {
        if (step.mayTimeOut()) {
            byResource.computeIfAbsent(primitive.name(), _ -> new ArrayList<>()).add(new Slow(primitive, action, step));
        }
    }

    public static SlowOperations of(Facts facts) {
        return facts.keep(SlowOperations.class, () -> new SlowOperations(facts));
    }

    /// Returns the actions that the cluster can perform on a resource. A remote connection is dropped at once.
    private static List<String> actions(Facts facts, Primitive primitive) {
        if (facts.isRemoteConnection(primitive)) {
            return List.of("start");
        }
        List<String> actions = new ArrayList<>(List.of("start", "stop"));
        if (isPromotable(facts, primitive)) {
            actions.addAll(List.of("promote", "demote"));
        }
        if (migrates(facts, primitive)) {
            actions.add("migrate_to");
        }
        primitive.guestNode().ifPresent(_ -> actions.add("boot"));
        return actions;
    }

    /// Whether a primitive has `allow-migrate=true`, of its own or inherited.
    public static boolean migrates(Facts facts, Primitive primitive) {
        return facts.resources().inherited(primitive, "allow-migrate", facts.topology().cluster().resourceDefaults())
                .filter(CibBoolean::isTrue).isPresent();
    }

    /// Whether a primitive is part of a promotable clone or bundle.
    public static boolean isPromotable(Facts facts, Primitive primitive) {
        return switch (facts.resources().outermost(primitive)) {
            case Clone clone -> clone.isPromotable();
            case Bundle bundle -> bundle.isPromotable();
            default -> false;
        };
    }

    /// Returns them in the order of the design, including those whose duration is only estimated.
    public List<Slow> all() {
        return byResource.values().stream().flatMap(List::stream).toList();
    }

    /// Whether an operation fails every time. Any recovery can then stop more services and fence more nodes than the scheduler plans.
    public boolean anyTimesOut() {
        return anyTimesOut;
    }

    /// Returns the step of an action that fails every time.
    public Optional<TimedStep> timingOut(String resource, String action) {
        return byResource.getOrDefault(resource, List.of()).stream().filter(each -> each.action().equals(action)).map(Slow::step)
                .filter(TimedStep::timesOut).findFirst();
    }
}
