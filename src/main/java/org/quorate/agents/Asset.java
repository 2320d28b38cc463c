package org.quorate.agents;

/// A kind of object that a resource owns, provides or uses.
public enum Asset {
    ADDRESS("the address"),
    DEVICE("the device"),
    POOL("the pool"),
    TARGET("the target"),
    LUN("the LUN"),
    FSID("the fsid"),
    PORT("the port"),
    DATA("the data directory"),
    REPLICA("the DRBD resource"),
    MACHINE("the virtual machine"),
    SERVICE("the service"),
    PATH("the path"),
    INTERFACE("the interface");

    private final String noun;

    Asset(String noun) {
        this.noun = noun;
    }

    /// `the device /dev/sdb`
    public String named(String name) {
        return noun + " " + name;
    }
}
