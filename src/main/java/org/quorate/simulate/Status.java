package org.quorate.simulate;

import java.util.Optional;
import org.quorate.analysis.Observed;
import org.quorate.cib.XmlElement;

/// The status of a CIB, and when it is the [StartState]. Whoever reads the input decides that.
///
/// @param cib           with its status; of its configuration, only what agents have written counts
/// @param onlyIfHealthy whether a fresh start replaces the status of a degraded cluster
/// @param isEdited      whether the user has changed the design since the status was read
public record Status(XmlElement cib, boolean onlyIfHealthy, boolean isEdited) implements Observed {

    public static Optional<Observed> of(Optional<XmlElement> cib) {
        return cib.map(each -> new Status(each, false, false));
    }

    /// For results about a design, in which a temporary failure must not hide a weakness.
    public static Optional<Observed> ifHealthy(Optional<Observed> status) {
        return status.map(each -> each instanceof Status known ? new Status(known.cib, true, known.isEdited) : each);
    }
}
