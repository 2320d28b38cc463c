package org.quorate.model;

import java.util.List;

/// An uplink between two sites that have no site link. It has no direction, so its switches are in the order of their ids.
///
/// @param number which of the cables with the same first switch it is, from 1
/// @param sites  those of the two switches
public record SiteCable(Switch first, Switch second, int number, List<ElementId> sites) {

    /// Precedes the names of the two switches in an event.
    public static final String PREFIX = "cable:";

    /// Returns its name in events: `cable:sw-1/sw-3`.
    public String name() {
        return name(first, second);
    }

    /// Accepts the switches in either order.
    public boolean isCalled(String name) {
        return name.equals(name()) || name.equals(name(second, first));
    }

    private static String name(Switch one, Switch other) {
        return PREFIX + one.name() + "/" + other.name();
    }

    /// Returns `sw-1 and sw-3`.
    public String ends() {
        return first.name() + " and " + second.name();
    }

    public boolean joins(ElementId one, ElementId other) {
        return (first.id().equals(one) && second.id().equals(other)) || (first.id().equals(other) && second.id().equals(one));
    }

    public boolean carries(ElementId network) {
        return first.carries(network) && second.carries(network);
    }
}
