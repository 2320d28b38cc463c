package org.quorate.app.document;

import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.simulate.whatif.event.Event;

/// Chooses the event that the window means when an object "fails".
public final class UsualFailure {
    private UsualFailure() {
    }

    /// A VM that the cluster manages crashes and can restart. Any other object stays down.
    public static Event of(Facts facts, Part part) {
        return facts.nodes().role(part.element()).isManaged() ? new Event.Crash(part) : new Event.Fail(part);
    }
}
