package org.quorate.advice.cure;

import java.util.List;
import org.quorate.compose.cabling.NewRing;
import org.quorate.compose.consequences.NewLinks;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;

/// Adds a Corosync link as the window does, and names what that assumes.
final class NewLink {

    private NewLink() {
    }

    /// Returns the edit that cables a new ring, followed by the link over that ring.
    static Edit over(NewRing ring, Edit cabling) {
        List<Assumed> subnet =
                ring.network().subnet().map(text -> new Assumed("subnet of " + ring.network().name(), text)).stream().toList();
        return cabling.then(Edit.of("", design -> NewLinks.linked(design, ring.link(), ring.network()))).assuming(subnet);
    }
}
