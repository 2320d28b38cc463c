package org.quorate.model;

import java.util.Locale;
import org.quorate.text.Count;

/// What the things in a design are called in sentences.
public enum Term {
    SITE("site"),
    SITE_LINK("site link"),
    RACK("rack"),
    POWER_FEED("power feed"),
    PDU("PDU"),
    NETWORK("network"),
    SWITCH("switch", "switches"),
    STORAGE("shared storage"),
    HOST("host"),
    HYPERVISOR("hypervisor"),
    CONTROLLER("BMC"),
    CLOUD_API("cloud API"),
    VIRTUAL_MACHINE("virtual machine"),
    /// short, for drawings
    VM("VM"),
    OPAQUE_VM("managed VM"),
    CLUSTER_NODE("cluster node"),
    CLUSTER_VM("cluster node (virtual machine)", "cluster nodes (virtual machines)"),
    REMOTE_NODE("remote node"),
    REMOTE_VM("remote node (virtual machine)", "remote nodes (virtual machines)"),
    GUEST_NODE("guest node"),
    NODE_ENTRY("node entry", "node entries"),
    QUORUM_DEVICE("quorum device"),
    RESOURCE("resource"),
    SERVICE("service"),
    VM_RESOURCE("VM resource"),
    FENCE_DEVICE("fence device"),
    CONNECTION("remote connection"),
    GROUP("group"),
    CLONE("clone"),
    BUNDLE("bundle"),
    TEMPLATE("template"),
    CONSTRAINT("constraint"),
    LOCATION("location constraint"),
    COLOCATION("colocation constraint"),
    ORDER("ordering constraint"),
    TICKET("ticket constraint"),
    FENCING_LEVEL("fencing level"),
    TAG("tag"),
    ACL_ROLE("ACL role"),
    ACL_USER("ACL user"),
    ACL_GROUP("ACL group"),
    ALERT("alert"),
    UNMODELLED("preserved CIB entry", "preserved CIB entries"),
    NOTE("note");

    private final String one;
    private final String many;

    Term(String one) {
        this(one, one + "s");
    }

    Term(String one, String many) {
        this.one = one;
        this.many = many;
    }

    /// Also tells fence devices, remote connections and services apart.
    public static Term of(Element element, Topology topology) {
        return switch (element) {
            case Primitive primitive when topology.isFenceDevice(primitive) -> FENCE_DEVICE;
            case Primitive primitive when topology.isRemoteConnection(primitive) -> CONNECTION;
            case Primitive primitive when !topology.withInheritedAgent(primitive).agent().equals(AgentName.OF_TEMPLATE) -> SERVICE;
            default -> of(element);
        };
    }

    /// By the type of the element. What a machine is in the cluster only its facts know.
    public static Term of(Element element) {
        return switch (element) {
            case Site _ -> SITE;
            case SiteLink _ -> SITE_LINK;
            case Rack _ -> RACK;
            case PowerFeed _ -> POWER_FEED;
            case Pdu _ -> PDU;
            case Network _ -> NETWORK;
            case Switch _ -> SWITCH;
            case SharedStorage _ -> STORAGE;
            case Host _ -> HOST;
            case VirtualMachine _ -> VIRTUAL_MACHINE;
            case ClusterNode _ -> CLUSTER_NODE;
            case RemoteNodeEntry _ -> NODE_ENTRY;
            case QuorumDevice _ -> QUORUM_DEVICE;
            case Primitive _ -> RESOURCE;
            case Group _ -> GROUP;
            case Clone _ -> CLONE;
            case Bundle _ -> BUNDLE;
            case Template _ -> TEMPLATE;
            case LocationConstraint _ -> LOCATION;
            case ColocationConstraint _, ColocationSetConstraint _ -> COLOCATION;
            case OrderConstraint _, OrderSetConstraint _ -> ORDER;
            case TicketConstraint _ -> TICKET;
            case FencingLevel _ -> FENCING_LEVEL;
            case Tag _ -> TAG;
            case AclRole _ -> ACL_ROLE;
            case AclTarget _ -> ACL_USER;
            case AclGroup _ -> ACL_GROUP;
            case Alert _ -> ALERT;
            case Unmodelled _ -> UNMODELLED;
            case Note _ -> NOTE;
        };
    }

    /// `rack`
    public String one() {
        return one;
    }

    /// `racks`
    public String many() {
        return many;
    }

    /// `1 rack`, `3 racks`
    public String counted(long count) {
        return Count.of(count, one, many);
    }

    /// `a rack`, `an ACL role`
    public String withArticle() {
        return ("AEIOaeio".indexOf(one.charAt(0)) < 0 ? "a " : "an ") + one;
    }

    /// `Rack`, as a heading
    public String title() {
        return one.substring(0, 1).toUpperCase(Locale.ROOT) + one.substring(1);
    }
}
