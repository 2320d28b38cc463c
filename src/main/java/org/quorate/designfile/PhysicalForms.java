package org.quorate.designfile;

import org.quorate.designfile.form.CheckedForm;
import org.quorate.designfile.form.Field;
import org.quorate.designfile.form.Form;
import org.quorate.designfile.form.Forms;
import org.quorate.designfile.form.Reading;
import org.quorate.designfile.form.RecordForm;
import org.quorate.designfile.yaml.Node;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.ManagementController;
import org.quorate.model.Network;
import org.quorate.model.Note;
import org.quorate.model.Pdu;
import org.quorate.model.Port;
import org.quorate.model.PowerFeed;
import org.quorate.model.PowerSupply;
import org.quorate.model.Rack;
import org.quorate.model.SharedStorage;
import org.quorate.model.Site;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.VirtualMachine;
import org.quorate.text.NameRanges;

/// The things in the machine room.
final class PhysicalForms {

    /// A rack or site.
    private static final Form<ElementId> PLACE = Forms.reference(Rack.class, Site.class);
    /// A power distribution unit or feed.
    static final Form<ElementId> POWER = Forms.reference(Pdu.class, PowerFeed.class);

    private static final RecordForm<PowerSupply> SUPPLY = RecordForm.of(PowerSupply.class, "a power supply", "One power supply unit.",
            Field.optional("source", POWER, "The PDU or power feed that the power supply is connected to. Unknown if omitted."),
            Field.optional("outlet", Forms.TEXT, "The outlet of the PDU."));

    static final RecordForm<Port> PORT = port(Forms.reference(Switch.class), "The switch that the port is connected to.");
    private static final RecordForm<Port> HOST_PORT = port(Forms.reference(Switch.class, Host.class),
            "The switch that the port is connected to, or the host at the other end of a direct cable.")
            .defined("HostPort");

    private static final Field<?> SUPPLIES = Field.list("supplies", SUPPLY, "The power supply units.");
    private static final Field<?> PORTS = Field.list("ports", PORT, "The connections to networks.");
    private static final Field<?> INTERFACES = Field.texts("interfaces", "The network interfaces by name, each with its addresses, "
            + "separated by spaces: 192.0.2.11/24. A list that includes lo is complete. Unknown if omitted.");
    private static final Field<?> RESOLVES =
            Field.texts("resolves", "The addresses to which this system resolves host names, as in /etc/hosts.");

    static final RecordForm<Site> SITE = RecordForm.element(Site.class, "name", "A data centre or other location that can fail independently.",
            Field.optional("gateway", Forms.FLAG,
                    "Whether clients and routed traffic reach the site without its cables to other sites. Unknown if omitted."));

    static final RecordForm<SiteLink> SITE_LINK = RecordForm.element(SiteLink.class, "name", "The connection between two sites.",
            Field.required("from", Forms.reference(Site.class), "One site."),
            Field.required("to", Forms.reference(Site.class), "The other site."),
            Field.optional("roundTrip", Forms.NUMBER, "The round-trip time in milliseconds."),
            Field.list("networks", Forms.reference(Network.class), "The networks that the link carries. Default: all."));

    static final RecordForm<Rack> RACK = RecordForm.element(Rack.class, "name", "A rack.",
            Field.optional("site", Forms.reference(Site.class), "The site where the rack is located."));

    static final RecordForm<PowerFeed> FEED = RecordForm.element(PowerFeed.class, "name", "An independent power feed.",
            Field.optional("site", Forms.reference(Site.class), "The site that the feed supplies."),
            Field.optional("letter", Forms.TEXT, "The label of the feed in diagrams: A or B."),
            Field.optional("amperes", Forms.WHOLE_NUMBER, "The rated current, in amperes."),
            Field.flag("ups", "Whether the feed has an uninterruptible power supply."));

    static final RecordForm<Pdu> PDU = RecordForm.element(Pdu.class, "name", "A power distribution unit.",
            Field.optional("rack", Forms.reference(Rack.class), "The rack that contains the PDU."),
            Field.optional("feed", Forms.reference(PowerFeed.class), "The power feed that the PDU is connected to."),
            Field.optional("address", Forms.TEXT, "The management address that fence devices connect to."),
            Field.optional("port", PORT, "The network connection of the management port."),
            Field.optional("outlets", Forms.WHOLE_NUMBER, "The number of outlets."),
            Field.optional("amperes", Forms.WHOLE_NUMBER, "The rated current, in amperes."));

    static final RecordForm<Network> NETWORK = RecordForm.element(Network.class, "name", "A network segment.",
            Field.required("purpose", Forms.word(Network.Purpose.class), "The purpose of the network. The cluster network carries Corosync traffic."),
            Field.optional("subnet", Forms.TEXT, "The addresses, in CIDR form: 10.0.0.0/24."),
            Field.flag("bonded", "Whether hosts connect through bonded interfaces on two switches."),
            Field.list("openPorts", Forms.TEXT,
                    "The ports that firewalls allow on this network: 5405/udp, 5405-5412/udp, high-availability. Unknown if omitted."));

    static final RecordForm<Switch> SWITCH = RecordForm.element(Switch.class, "name", "A network switch.",
            Field.optional("place", PLACE, "The rack or site where the object is located."),
            Field.list("networks", Forms.reference(Network.class), "The networks that the switch carries."),
            Field.list("uplinks", another(Switch.class, "%s has an uplink to itself. List only other switches in uplinks."),
                    "The switches that this switch is connected to. Switches without uplinks are connected to each other."),
            SUPPLIES);

    private static final RecordForm<ManagementController> CONTROLLER = RecordForm.of(ManagementController.class, "a BMC",
            "The BMC of a host (IPMI, iLO, iDRAC).",
            Field.optional("address", Forms.TEXT, "The address that fence devices connect to."),
            Field.optional("port", PORT, "The network connection of the BMC."),
            Field.optional("power", POWER, "The BMC's own PDU or power feed. Default: the power supplies of the host."),
            Field.optional("sharedPort", Forms.WHOLE_NUMBER,
                    "The port of the host that the BMC uses instead of its own, from 1. The BMC is unreachable if that port fails."));

    static final RecordForm<Host> HOST = RecordForm.element(Host.class, "name", "A physical host.",
            Field.optional("place", PLACE, "The rack or site where the object is located."),
            Field.optional("cores", Forms.WHOLE_NUMBER, "The number of processor cores."),
            Field.optional("memory", Forms.size("MiB"), "The memory, in MiB."),
            Field.optional("hypervisor", Forms.TEXT, "The hypervisor (KVM). If omitted, the host runs no virtual machines."),
            Field.optional("watchdog", Forms.TEXT, "The device file of the hardware watchdog, or softdog."),
            Field.optional("controller", CONTROLLER, "The BMC of the host."),
            SUPPLIES, Field.list("ports", HOST_PORT, "The connections to networks."), INTERFACES, RESOLVES).inLines();

    static final RecordForm<VirtualMachine> VIRTUAL_MACHINE = RecordForm.element(VirtualMachine.class, "name", "A virtual machine.",
            Field.optional("host", Forms.reference(Host.class), "The host that runs the virtual machine. Omit for virtual machines that the cluster manages."),
            Field.optional("zone", Forms.reference(Site.class), "The site that is the cloud zone of a virtual machine without a host."),
            Field.optional("cores", Forms.WHOLE_NUMBER, "The number of virtual processors."),
            Field.optional("memory", Forms.size("MiB"), "The memory, in MiB."),
            Field.list("storage", Forms.reference(SharedStorage.class), "The shared storage that holds the disks. Local or unknown if omitted."),
            Field.list("disks", Forms.TEXT, "The paths of the image files and block devices on the host. Unknown if omitted."),
            Field.flag("drifting", "Whether the hypervisor may migrate the virtual machine automatically."),
            Field.optional("reserved", Forms.FLAG, "Whether CPU and memory are reserved. Unknown if omitted."),
            PORTS, INTERFACES, RESOLVES);

    private static final RecordForm<SharedStorage.Lun> LUN = RecordForm.of(SharedStorage.Lun.class, "a volume", "A volume on shared storage.",
            Field.required("name", new CheckedForm<>(Forms.TEXT, (name, _, reading) -> reading.part("volume", name)), "The name."),
            Field.optional("device", Forms.TEXT, "The device path on the hosts. SBD disks are matched by this path."),
            Field.optional("size", Forms.size("GiB"), "The size, in GiB."),
            Field.list("users", Forms.reference(Machine.class), "The hosts and virtual machines that can access the volume. Default: all."),
            Field.list("mirrors", another(SharedStorage.class, "The volume is already on %s. List only other storage in mirrors."),
                    "The other storages that hold a copy of the volume. Any reachable copy serves."),
            Field.optional("witness", Forms.reference(Site.class),
                    "The site of the mirror's witness (mediator or tiebreaker). Unknown if omitted."));

    static final RecordForm<SharedStorage> STORAGE = RecordForm.element(SharedStorage.class, "name", "Storage that several hosts share.",
            Field.optional("place", Forms.reference(Rack.class, Site.class, Machine.class),
                    "The rack or site where the storage is located, or the host or VM that serves it."),
            Field.optional("protocol", Forms.TEXT, "The protocol, such as iSCSI, FC or NFS."),
            Field.list("luns", new CheckedForm<>(LUN, PhysicalForms::refuseRange), "The volumes."),
            SUPPLIES, PORTS);

    static final RecordForm<Note> NOTE = RecordForm.element(Note.class, "name", "A note on the diagram. It does not affect the cluster.",
            Field.withDefault("text", Forms.TEXT, "", "The text of the note."));

    private PhysicalForms() {
    }

    private static RecordForm<Port> port(Form<ElementId> peer, String description) {
        return RecordForm.of(Port.class, "a port", "A connection to a network.",
                Field.required("network", Forms.reference(Network.class), "The network."),
                Field.optional("through", peer, description + " Unknown if omitted."),
                Field.optional("address", Forms.TEXT, "The address on this network, or dhcp."));
    }

    /// Without `{n}`, the name may be that of one volume in a saved file.
    private static void refuseRange(SharedStorage.Lun volume, Node at, Reading reading) {
        if (NameRanges.occurIn(volume.name()) && volume.device().filter(path -> path.contains("{n")).isPresent()) {
            reading.problem(at, "A list of volumes cannot have a range. Write one item for each volume.");
        }
    }

    /// A reference to another object of the same kind.
    private static Form<ElementId> another(Class<? extends Element> kind, String refusal) {
        return new CheckedForm<>(Forms.reference(kind), (id, at, reading) -> reading.refuseOwnId(id, at, refusal.formatted(id)));
    }
}
