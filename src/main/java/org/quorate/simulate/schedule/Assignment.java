package org.quorate.simulate.schedule;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Where every resource instance goes, named as `crm_simulate` names them.
///
/// @param engine who says so: `builtin (estimate)`, or `crm_simulate` with its version
/// @param places by instance, in the order of the configuration
/// @param fenced nodes that are fenced on the way
/// @param loopsEstimated whether the built-in engine has overruled another one about what waits in a circle of orders
public record Assignment(String engine, Map<String, Placed> places, List<String> fenced, boolean loopsEstimated) {

    /// the built-in engine's name
    public static final String BUILT_IN = "builtin (estimate)";

    public Assignment {
        places = Collections.unmodifiableMap(new LinkedHashMap<>(places));
        fenced = List.copyOf(fenced);
    }

    public Assignment(String engine, Map<String, Placed> places, List<String> fenced) {
        this(engine, places, fenced, false);
    }

    public @Nullable Placed place(String instance) {
        return places.get(instance);
    }

    /// Returns the node of each instance that runs once the plan has been carried out.
    public Map<String, String> nodes() {
        Map<String, String> nodes = LinkedHashMap.newLinkedHashMap(places.size());
        places.forEach((instance, placed) -> {
            if (placed.runs()) {
                nodes.put(instance, placed.node().orElseThrow());
            }
        });
        return nodes;
    }

    /// With the reasons of another engine for what neither of them runs: crm_simulate gives none. What cannot stop stays as that one has it, since
    /// crm_simulate plans such stops all the same.
    public Assignment explainedBy(Assignment other) {
        boolean deadlocked = other.isDeadlocked();
        Map<String, Placed> explained = new LinkedHashMap<>(places);
        explained.replaceAll((instance, placed) -> {
            Placed known = other.places.getOrDefault(instance, placed);
            boolean stays = known.reason().filter(reason -> reason == Reason.DEADLOCK || deadlocked && reason == Reason.HELD).isPresent();
            boolean waits = known.reason().filter(Reason.CIRCLE::equals).isPresent();
            return stays || waits || areStoppedAlike(placed, known) ? known : placed;
        });
        boolean loops = deadlocked || other.has(Reason.CIRCLE);
        return new Assignment(engine, explained, fenced, loops);
    }

    /// Whether an ordering loop prevents a stop.
    public boolean isDeadlocked() {
        return has(Reason.DEADLOCK) || (has(Reason.HELD) && has(Reason.CIRCLE));
    }

    private boolean has(Reason reason) {
        return places.values().stream().anyMatch(placed -> placed.reason().orElse(null) == reason);
    }

    /// Whether neither engine runs an instance, and they agree on where it ran and on whether it can be stopped there.
    private static boolean areStoppedAlike(Placed one, Placed other) {
        return !one.runs() && !other.runs() && one.stuck() == other.stuck() && one.before().equals(other.before());
    }

    /// What a later plan makes of it, which began where this one ends.
    public Assignment followedBy(Assignment later) {
        Map<String, Placed> settled = new LinkedHashMap<>(CloneNumbers.kept(later.places, nodes()));
        settled.replaceAll((instance, placed) -> placed.after(places.getOrDefault(instance, placed)));
        return new Assignment(engine, settled, fenced, loopsEstimated || later.loopsEstimated);
    }

    /// Adds the stops of a later plan, if that moves an instance whose start waits for a fencing that fails.
    Assignment withStopsOf(Assignment later) {
        Map<String, String> running = nodes();
        Map<String, Placed> stopped = new LinkedHashMap<>(CloneNumbers.kept(later.places, running));
        stopped.entrySet().removeIf(each -> !running.containsKey(each.getKey()) || each.getValue().runs() || each.getValue().stuck());
        if (stopped.values().stream().noneMatch(Placed::isUndone)) {
            return this;
        }
        Map<String, Placed> reduced = new LinkedHashMap<>(places);
        stopped.forEach((instance, placed) -> reduced.put(instance, placed.after(places.get(instance))));
        return new Assignment(engine, reduced, fenced, loopsEstimated);
    }

    /// The resource that an instance is of: its name without the number.
    public static String resource(String instance) {
        int colon = instance.lastIndexOf(':');
        boolean isNumbered = colon >= 0 && colon + 1 < instance.length();
        for (int i = colon + 1; isNumbered && i < instance.length(); i++) {
            isNumbered = Character.isDigit(instance.charAt(i));
        }
        return isNumbered ? instance.substring(0, colon) : instance;
    }
}
