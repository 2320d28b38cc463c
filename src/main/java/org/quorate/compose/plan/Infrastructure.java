package org.quorate.compose.plan;

import java.util.Optional;
import org.quorate.compose.cabling.CablePattern;

/// The cabling, site links and storage of a [Plan], and the location of its qnetd host.
///
/// @param cabling   empty: the design gets no networks, switches or cables
/// @param siteLinks the number of links between any two sites that contain nodes
public record Infrastructure(Optional<CablePattern> cabling, int siteLinks, Storage storage, QnetdLocation qnetd) {

    public static final Infrastructure NONE = new Infrastructure(Optional.empty(), 0, Storage.NONE, QnetdLocation.UNSPECIFIED);

    public enum Storage {
        NONE,
        ONE_ARRAY,
        /// Two arrays with the same volume, in different sites or else racks.
        MIRRORED
    }

    public enum QnetdLocation {
        UNSPECIFIED,
        /// A further site, with a link to each of the others.
        OWN_SITE,
        FIRST_SITE
    }
}
