package org.quorate.compose.cabling;

import java.util.List;
import org.quorate.model.Network;

/// The ways to connect devices to one network.
public enum CablePattern {
    /// One switch in each site.
    ONE_SWITCH,
    /// Two switches in each site, with a cable to each. BMCs and PDUs have one port, so BMCs use the first switch and PDUs the second.
    TWO_SWITCHES,
    /// Switches in each rack, with uplinks to two core switches in each site.
    TOP_OF_RACK,
    /// A cable to a switch of another network, which then carries this one too. If all networks do so, each site has one switch.
    EXISTING_SWITCH,
    /// For BMCs: no cable, but a port of the host. PDUs use an existing switch.
    HOST_PORT,
    /// For two hosts: a cable from one to the other, and no switch.
    DIRECT;

    /// The patterns that suit any network.
    public static final List<CablePattern> GENERAL = List.of(ONE_SWITCH, TWO_SWITCHES, TOP_OF_RACK);

    public static List<CablePattern> of(Network.Purpose purpose) {
        return purpose == Network.Purpose.MANAGEMENT ? List.of(ONE_SWITCH, TWO_SWITCHES, TOP_OF_RACK, EXISTING_SWITCH, HOST_PORT) : GENERAL;
    }
}
