package org.quorate.app.panel.inspector.form;

import static org.quorate.app.panel.inspector.editor.Form.section;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.address.Subnet;
import org.quorate.app.panel.inspector.editor.Codec;
import org.quorate.app.panel.inspector.editor.Controls;
import org.quorate.app.panel.inspector.editor.EditorType;
import org.quorate.app.panel.inspector.editor.Editors;
import org.quorate.app.panel.inspector.editor.Field;
import org.quorate.app.panel.inspector.editor.Form;
import org.quorate.app.panel.inspector.editor.FormContext;
import org.quorate.app.panel.inspector.editor.ListEditor;
import org.quorate.app.panel.inspector.editor.OptionalEditor;
import org.quorate.app.panel.inspector.editor.Quantities;
import org.quorate.app.panel.inspector.editor.RecordEditor;
import org.quorate.app.panel.inspector.editor.TextEditor;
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
import org.quorate.text.Count;

/// Forms of what stands in the machine room.
final class PhysicalForms {

    private static final Field NAME = Field.of("name", "Name", Editors.required("A name"));

    private PhysicalForms() {
    }

    static List<Form<?>> all() {
        return List.of(site(), siteLink(), rack(), feed(), pdu(), network(), networkSwitch(), host(), virtualMachine(), storage(), note(),
                supply(), port(), controller(), lun());
    }

    private static Form<Site> site() {
        return new Form<>(Site.class, List.of(Form.general(NAME),
                section("Network", Field.of("gateway", "Own gateway", Controls.answer())
                        .help("Whether clients and routed traffic reach this site without its cables to other sites"))));
    }

    private static Form<SiteLink> siteLink() {
        return new Form<>(SiteLink.class, List.of(Form.general(NAME),
                section("Connection",
                        Field.of("from", "First site", Controls.required(Site.class)),
                        Field.of("to", "Second site", Controls.required(Site.class)),
                        Field.of("roundTrip", "Round-trip time", Editors.optional(Codec.decimal("ms"), "unknown"))),
                section("Networks", Field.of("networks", "Carried networks (empty: all)", Editors.references("network", Network.class)))));
    }

    private static Form<Rack> rack() {
        return new Form<>(Rack.class, List.of(Form.general(NAME),
                section("Location", Field.of("site", "Site", Controls.reference("unknown", Site.class)))));
    }

    private static Form<PowerFeed> feed() {
        return new Form<>(PowerFeed.class, List.of(Form.general(NAME),
                section("Power",
                        Field.of("site", "Site", Controls.reference("unknown", Site.class)),
                        Field.of("letter", "Feed letter", Editors.optionalText("none")).help("Short label of this power feed in diagrams"),
                        Field.of("amperes", "Rated current", Editors.optional(Codec.number(1, 100_000, "A"), "unknown")),
                        Field.of("ups", "", Controls.flag("Backed by a UPS")))));
    }

    private static Form<Pdu> pdu() {
        return new Form<>(Pdu.class, List.of(Form.general(NAME),
                section("Power",
                        Field.of("rack", "Rack", Controls.reference("unknown", Rack.class)),
                        Field.of("feed", "Power feed", Controls.feed("unknown")),
                        Field.of("outlets", "Number of outlets", Editors.optional(Codec.number(1, 1000, ""), "unknown")),
                        Field.of("amperes", "Rated current", Editors.optional(Codec.number(1, 100_000, "A"), "unknown"))),
                section("Management interface",
                        Field.of("address", "Address", Editors.optionalText("unknown")),
                        Field.of("port", "Network connection", managementPort())
                                .help("Network and switch of the management interface"))));
    }

    private static Form<Network> network() {
        Codec<String> subnet = new Codec<>(text -> {
            if (Subnet.parse(text.strip()).isEmpty()) {
                throw new IllegalArgumentException("Enter a subnet, such as 10.0.0.0/24.");
            }
            return text.strip();
        }, text -> text, "");
        return new Form<>(Network.class, List.of(Form.general(NAME),
                section("Network",
                        Field.of("purpose", "Network purpose", Controls.choice(List.of(Network.Purpose.values()), purpose -> purpose.name().toLowerCase(java.util.Locale.ROOT))),
                        Field.of("subnet", "Subnet", Editors.optional(subnet, "unknown")),
                        Field.of("bonded", "", Controls.flag("Bonded interfaces")),
                        Field.of("openPorts", "Open firewall ports", Editors.texts("port")).help("Ports or services that the firewall allows, such as 5405/udp or high-availability"))));
    }

    private static Form<Switch> networkSwitch() {
        return new Form<>(Switch.class, List.of(Form.general(NAME, Field.of("place", "Location", Controls.reference("unknown", Rack.class, Site.class))),
                section("Networks", Field.of("networks", "", Editors.references("network", Network.class))),
                section("Uplinks", Field.of("uplinks", "Connected switches", Editors.references("uplink", Switch.class))
                        .help("Switches that list no uplinks are connected to each other")),
                section("Power", Field.of("supplies", "", supplies()))));
    }

    private static Form<Host> host() {
        return new Form<>(Host.class, List.of(Form.general(NAME),
                section("Hardware", Field.of("place", "Location", Controls.reference("unknown", Rack.class, Site.class)),
                        Field.of("watchdog", "Watchdog device", Editors.suggesting(Codec.TEXT.optional(), "none", "/dev/watchdog", "softdog"))),
                section("Power", Field.of("supplies", "", supplies())),
                section("Network", Field.of("ports", "", ports())),
                section("BMC",
                        Field.of("controller", "", OptionalEditor.of(RecordEditor.of(controller()), "BMC",
                                context -> Optional.of(ManagementController.UNKNOWN))))
                        .noting(record -> ((Host) record).controller().map(bmc -> bmc.address().orElse("address unknown")).orElse("")).folded(),
                section("Capacity",
                        Field.of("cores", "CPU cores", Editors.optional(Codec.number(1, 100_000, ""), "unknown")),
                        Field.of("memory", "Memory", Editors.optional(Quantities.MEMORY, "unknown")),
                        Field.of("hypervisor", "Hypervisor", Editors.suggesting(Codec.TEXT.optional(), "not specified", "KVM", "Xen", "VMware", "Hyper-V")))
                        .noting(record -> size((Host) record)).folded(),
                section("Operating system", interfaces(), resolves())));
    }

    private static String size(Host host) {
        return Stream.concat(host.cores().map(cores -> Count.of(cores, "core")).stream(), host.memory().map(Quantities.MEMORY.write()).stream())
                .collect(Collectors.joining(", "));
    }

    private static Form<VirtualMachine> virtualMachine() {
        return new Form<>(VirtualMachine.class, List.of(Form.general(NAME),
                section("Location",
                        Field.of("host", "Host", Controls.reference("chosen by cluster or cloud", Host.class))
                                .help("Host that runs this VM. Set it only if the cluster does not manage the VM."),
                        Field.of("zone", "Cloud zone", Controls.reference("none", Site.class))
                                .help("Site that is the availability zone of this VM. It applies only if no host is set."),
                        Field.of("drifting", "", Controls.flag("Hypervisor can migrate this VM"))),
                section("Network", Field.of("ports", "", ports())),
                section("Capacity",
                        Field.of("cores", "CPU cores", Editors.optional(Codec.number(1, 100_000, ""), "unknown")),
                        Field.of("memory", "Memory", Editors.optional(Quantities.MEMORY, "unknown")),
                        Field.of("reserved", "Dedicated CPU and memory", Controls.answer())),
                section("Storage", Field.of("storage", "", Editors.references("storage", SharedStorage.class)),
                        Field.of("disks", "Disks", Editors.texts("disk")).help("Paths of image files and block devices on the host")),
                section("Operating system", interfaces(), resolves())));
    }

    private static Field interfaces() {
        return Field.of("interfaces", "Interfaces", Editors.pairs("interface", "addresses"))
                .help("Network interfaces and their addresses, such as 192.0.2.11/24. A list that includes lo is complete.");
    }

    private static Field resolves() {
        return Field.of("resolves", "Host names", Editors.pairs("host name", "address"))
                .help("Addresses to which this system resolves host names, as in /etc/hosts");
    }

    private static Form<SharedStorage> storage() {
        return new Form<>(SharedStorage.class, List.of(Form.general(NAME),
                section("Storage",
                        Field.of("place", "Location", Controls.reference("unknown", Rack.class, Site.class, Machine.class))
                                .help("Rack or site of an array, or the host or VM that serves this storage"),
                        Field.of("protocol", "Protocol", Editors.suggesting(Codec.TEXT.optional(), "unknown", "iSCSI", "FC", "NFS", "SAS"))),
                section("Volumes", Field.of("luns", "", ListEditor.ofRecords("volume", lun(),
                        context -> Optional.of(new SharedStorage.Lun("", Optional.empty(), Optional.empty(), List.of(), List.of(),
                                Optional.empty())), lun -> !lun.name().isBlank()))),
                section("Power", Field.of("supplies", "", supplies())),
                section("Network", Field.of("ports", "", ports()))));
    }

    private static Form<Note> note() {
        return new Form<>(Note.class, List.of(section("Note", Field.of("text", "Text", TextEditor.area("")))));
    }

    private static Form<SharedStorage.Lun> lun() {
        return Form.of(SharedStorage.Lun.class,
                Field.inRow("name", "Name", Editors.line(Codec.required("A name"), "name")),
                Field.inRow("size", "Size", Editors.optional(Quantities.STORAGE, "size")),
                Field.inRow("device", "Device path", Editors.optionalText("unknown")),
                Field.of("users", "Visible to (empty: all nodes)", Editors.references("host or VM", Machine.class)),
                Field.of("mirrors", "Mirrored on", Editors.references("mirror", SharedStorage.class))
                        .help("Other storage that has a copy of this volume. Any reachable copy is enough."),
                Field.of("witness", "Witness site", Controls.reference("unknown", Site.class))
                        .help("Site of the mediator that lets one copy of a mirrored volume continue alone"));
    }

    private static Form<PowerSupply> supply() {
        return Form.of(PowerSupply.class,
                Field.inRow("source", "Power source", Controls.reference("unknown", Pdu.class, PowerFeed.class)),
                Field.inRow("outlet", "Outlet", Editors.optionalText("outlet")));
    }

    private static EditorType<List<PowerSupply>> supplies() {
        return ListEditor.ofRecords("power supply", supply(), context -> Optional.of(new PowerSupply(Optional.empty(), Optional.empty())), supply -> true);
    }

    static Form<Port> port() {
        return Form.of(Port.class,
                Field.inRow("network", "Network", Controls.required(Network.class)).help("Network that this port is connected to"),
                Field.inRow("address", "Address", Editors.optionalText("address")).help("IP address of this port, or dhcp"),
                Field.inRow("through", "Switch or host", Controls.reference("unknown", Switch.class))
                        .help("Switch that this port is connected to, or the host at the other end of a direct cable"));
    }

    private static EditorType<List<Port>> ports() {
        return ListEditor.ofRecords("port", port(), PhysicalForms::firstPort, port -> true);
    }

    static EditorType<Optional<Port>> optionalPort() {
        return OptionalEditor.of(RecordEditor.of(port()), "port", PhysicalForms::firstPort);
    }

    /// The port of a BMC or PDU. A new one is on a management network, if there is one.
    private static EditorType<Optional<Port>> managementPort() {
        return OptionalEditor.of(RecordEditor.of(portOfAddressed()), "port", context -> context.candidates(List.of(Network.class)).stream()
                .filter(each -> each instanceof Network network && network.purpose() == Network.Purpose.MANAGEMENT).findFirst()
                .map(network -> new Port(network.id(), Optional.empty(), Optional.empty())).or(() -> firstPort(context)));
    }

    /// A BMC or PDU has its own address field, so its port shows one only if the design specifies it.
    private static Form<Port> portOfAddressed() {
        Field[] cable = port().fields().filter(field -> !field.component().equals("address")).toArray(Field[]::new);
        return new Form<>(Port.class, List.of(section("", cable),
                section("", Field.of("address", "Address of the port", Editors.optionalText("none")))
                        .when(record -> ((Port) record).address().isPresent())));
    }

    private static Optional<Port> firstPort(FormContext context) {
        return context.candidates(List.of(Network.class)).stream().findFirst()
                .map(network -> new Port(network.id(), Optional.empty(), Optional.empty()));
    }

    private static Form<ManagementController> controller() {
        return Form.of(ManagementController.class,
                Field.of("address", "Address", Editors.optionalText("unknown")),
                Field.of("power", "Power source", Controls.reference("same as the host", Pdu.class, PowerFeed.class)),
                Field.of("sharedPort", "Shared host port", Editors.optional(Codec.number(1, 99, ""), "none"))
                        .help("Number of the host's port that the BMC uses instead of its own cable"),
                Field.of("port", "Network connection", managementPort())
                                .help("Network and switch of the management interface"));
    }
}
