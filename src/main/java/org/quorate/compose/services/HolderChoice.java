package org.quorate.compose.services;

import java.util.List;
import org.quorate.compose.Offer;
import org.quorate.model.ElementId;
import org.quorate.model.Score;
import org.quorate.model.edit.Edit;

/// Offers to prefer, allow or avoid a cluster node as the holder of remote connections or the host of guest nodes.
/// The constraints for other nodes stay as they are.
public final class HolderChoice {

    private final ResourceSelection selection;
    private final String member;

    /// @param selection the connection resources, VM resources or bundles
    public HolderChoice(ResourceSelection selection, String member) {
        this.selection = selection;
        this.member = member;
    }

    /// Returns Prefer, Allow and Avoid.
    ///
    /// @param shows the objects that are selected afterwards
    public List<Offer> offers(List<ElementId> shows) {
        AllowedNodes allowed = new AllowedNodes(selection);
        int rival = selection.placed().stream().flatMap(resource -> allowed.of(resource).stream())
                .filter(row -> !allowed.peer(row).equals(member)).mapToInt(AllowedNodes::weight).reduce(0, Math::max);
        int own = selection.placed().stream().flatMap(resource -> allowed.of(resource).stream()).mapToInt(AllowedNodes::weight).reduce(0,
                Math::max);
        return List.of(offer("Prefer", Score.of(Math.max(own, Score.add(rival, Location.PREFERENCE.orZero()))), allowed, shows),
                offer("Allow", Score.of(0), allowed, shows), offer("Avoid", Score.MINUS_INFINITY, allowed, shows));
    }

    private Offer offer(String verb, Score score, AllowedNodes allowed, List<ElementId> shows) {
        String label = "%s %s for %s".formatted(verb, member, selection.title());
        return new Offer("%s (score %s)".formatted(label, score.text()),
                Edit.of(label, allowed.scoring(selection.placed(), member, score).change()), shows);
    }
}
