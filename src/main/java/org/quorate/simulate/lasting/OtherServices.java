package org.quorate.simulate.lasting;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The services that a fault stops, apart from that of the faulty resource.
///
/// @param stopped     those that stay down
/// @param interrupted those that serve again afterwards
public record OtherServices(List<String> stopped, List<String> interrupted) {

    /// From the milder to the worse.
    enum Effect {
        INTERRUPTED, STOPPED
    }

    static OtherServices of(Map<String, Effect> effects) {
        return new OtherServices(with(Effect.STOPPED, effects), with(Effect.INTERRUPTED, effects));
    }

    /// Gives each service its worst effect in any of some faults.
    static OtherServices worstOf(Collection<Map<String, Effect>> faults) {
        return of(worst(faults));
    }

    static Map<String, Effect> worst(Collection<Map<String, Effect>> faults) {
        Map<String, Effect> worst = new LinkedHashMap<>();
        for (Map<String, Effect> effects : faults) {
            effects.forEach((service, effect) -> worst.merge(service, effect, (one, other) -> one == Effect.STOPPED ? one : other));
        }
        return worst;
    }

    private static List<String> with(Effect effect, Map<String, Effect> effects) {
        return effects.keySet().stream().filter(service -> effects.get(service) == effect).toList();
    }

    public int count() {
        return stopped.size() + interrupted.size();
    }
}
