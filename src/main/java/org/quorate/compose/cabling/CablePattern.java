package org.quorate.compose.cabling;

/// The ways to connect devices to one network.
public enum CablePattern {
    /// One switch in each site.
    ONE_SWITCH,
    /// Two switches in each site, with a cable to each. BMCs and PDUs have one port, so BMCs use the first switch and PDUs the second.
    TWO_SWITCHES,
    /// Switches in each rack, with uplinks to two core switches in each site.
    TOP_OF_RACK
}
