package org.quorate.app.mode.compare;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.diff.Comparison;
import org.quorate.diff.Consequence;
import org.quorate.diff.Hazard;
import org.quorate.diff.ResourceMove;
import org.quorate.diff.Survival;
import org.quorate.rules.SurvivalCaveat;

/// The results of a [Comparison] that need checks and simulations. Immutable, made in the background.
///
/// @param interrupted the number of resources that the moves interrupt
/// @param interruptsNothing whether nothing else can interrupt a service either
/// @param isCutShort  whether a limit has ended the search, so that a regression can be missing
/// @param omitsFacts  whether the later design lacks facts of the earlier one, with the same effect
/// @param hasUnknownSettings whether a setting changes whose impact is unknown
/// @param incompleteness the sentences that say why the results can mislead
record Impact(List<Consequence> consequences, List<Survival> survival, List<ResourceMove> moves, long interrupted,
        boolean interruptsNothing, List<Hazard> hazards, boolean isCutShort, boolean omitsFacts, boolean hasUnknownSettings,
        Optional<String> incompleteness, Map<Consequence, SurvivalCaveat> caveats) {

    static Impact of(Comparison comparison) {
        Map<Consequence, SurvivalCaveat> caveats = new HashMap<>();
        for (Consequence consequence : comparison.consequences()) {
            comparison.caveat(consequence).ifPresent(found -> caveats.put(consequence, found));
        }
        return new Impact(comparison.consequences(), comparison.survival(), comparison.moves(), comparison.interrupted(),
                comparison.interruptsNothing(), comparison.hazards(), !comparison.cutShort().isEmpty(), comparison.omitsFacts(),
                !comparison.unknownImpact().isEmpty(), comparison.incompleteness(), caveats);
    }
}
