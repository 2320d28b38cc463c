package org.quorate.analysis.interfaces;

/// States whether a node has the interface or network that a resource needs.
///
/// @param need the missing part, for use after "no", such as `interface eno2`; empty if the answer is yes, or nothing is known
public record Presence(Reason reason, String need) {

    static final Presence PRESENT = new Presence(Reason.PRESENT, "");
    static final Presence UNDESCRIBED = new Presence(Reason.UNDESCRIBED, "");

    public enum Answer {
        YES,
        NO,
        UNKNOWN
    }

    public enum Reason {
        PRESENT,
        /// The node has no interface of that name.
        NO_INTERFACE,
        /// The agent finds no interface for the subnet of its address.
        NO_SUBNET,
        /// The named interface exists, but the subnet of the address is on another one.
        OTHER_INTERFACE,
        /// The node lists ports, but none on a network where other nodes have one.
        NO_PORT,
        /// The design lists the interfaces of the node, and this one should be among them.
        NOT_LISTED,
        /// The design does not list all interfaces of the node.
        NO_LIST,
        /// The design does not show it, but a program or a cable that the design omits can provide it.
        NOT_STATED,
        /// The design has no data that could decide it.
        UNDESCRIBED
    }

    public Answer answer() {
        return switch (reason) {
            case PRESENT -> Answer.YES;
            case NO_INTERFACE, NO_SUBNET -> Answer.NO;
            case OTHER_INTERFACE, NO_PORT, NOT_LISTED, NO_LIST, NOT_STATED, UNDESCRIBED -> Answer.UNKNOWN;
        };
    }

    /// Whether the answer is unknown, although the design suggests a fault.
    public boolean isSuspect() {
        return reason == Reason.OTHER_INTERFACE || reason == Reason.NO_PORT || reason == Reason.NOT_LISTED;
    }
}
