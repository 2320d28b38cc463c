package org.quorate.compose.drop;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.compose.Draft;
import org.quorate.compose.Offer;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Pdu;
import org.quorate.model.PowerFeed;
import org.quorate.model.edit.Edit;

/// A power feed that a site does not have yet, for power distribution units that are to draw from it.
public final class NewFeed {

    private NewFeed() {
    }

    /// A feed that supplies nothing yet.
    public static Offer unused(Design design, Facts facts, Optional<ElementId> site) {
        PowerFeed feed = new NewPlace(new Draft(design, facts)).newFeed(site);
        return Offer.adding("Add " + feed.name(), feed.name() + " becomes a power feed", List.of(feed));
    }

    /// @param facts of the design
    /// @param ids   those of other elements do not count
    /// @return empty where none of them is a power distribution unit
    public static Optional<Edit> of(Design design, Facts facts, List<ElementId> ids) {
        List<Pdu> units = ids.stream().flatMap(id -> design.topology().find(id, Pdu.class).stream()).toList();
        return units.isEmpty() ? Optional.empty() : Optional.of(new NewPlace(new Draft(design, facts)).feed(units).edit());
    }
}
