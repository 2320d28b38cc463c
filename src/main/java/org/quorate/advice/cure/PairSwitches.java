package org.quorate.advice.cure;

import java.util.List;
import java.util.Optional;
import org.quorate.advice.cure.Candidate.Effort;
import org.quorate.analysis.cabling.LoneUplink;
import org.quorate.compose.cabling.Uplinks;
import org.quorate.model.edit.Edit;

/// Makes two switches a pair of core switches, if a [LoneUplink] lets clients or another site reach only one of them.
final class PairSwitches implements Cure {

    @Override
    public List<Candidate> against(Trouble trouble) {
        return trouble.cuts().flatMap(cut -> LoneUplink.cutting(trouble.topology(), cut.route(), cut.state().cutBy()).stream())
                .distinct().map(PairSwitches::candidate).toList();
    }

    private static Candidate candidate(LoneUplink uplink) {
        String below = uplink.below().name();
        String core = uplink.core().name();
        Edit edit = Edit.put("Make %s and %s a pair of core switches".formatted(below, core), Uplinks.with(uplink.core(), uplink.below()
                .id()));
        return new Candidate(edit, Optional.of(uplink.core().id()), Effort.RECABLING)
                .needing(
                        "With uplinks: [%s] on %s, the two are a pair. Make sure that %1$s has its own way to clients and other sites."
                                .formatted(below, core));
    }
}
