package org.quorate.layout;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Laid.Child;
import org.quorate.model.Diagram.Size;

/// Lays out hosts and what is inside them.
///
/// @param widths of the hosts without the labels of their ports
record Machines(Pins pins, Map<BoxId, Double> widths) {

    /// from so many machines on one host on, they are drawn as one row each
    private static final int CROWD = 9;
    private static final double CONTENT_TOP = Sizes.HOST_HEADER + 4;

    /// Each host is as wide as the widest of its role, unless the diagram stores its size.
    static Machines of(Pins pins, Containment containment) {
        Machines alone = new Machines(pins, Map.of());
        Map<BoxId, MachineRole> roles = containment.roles();
        List<Box> hosts = containment.root().all()
                .filter(box -> box.kind() == Kind.HOST && !box.folded() && pins.storedSize(box).isEmpty()).toList();
        Map<MachineRole, Double> widest = new EnumMap<>(MachineRole.class);
        for (Box host : hosts) {
            double width = alone.host(host).width() - host.cabling().width() - host.cabling().margin();
            widest.merge(roles.getOrDefault(host.id(), MachineRole.OUTSIDE), width, Math::max);
        }
        Map<BoxId, Double> widths = new HashMap<>();
        hosts.forEach(host -> widths.put(host.id(), widest.getOrDefault(roles.getOrDefault(host.id(), MachineRole.OUTSIDE), 0.0)));
        return new Machines(pins, widths);
    }

    Laid host(Box host) {
        if (host.folded()) {
            return card(host, Sizes.FOLDED);
        }
        boolean crowded = host.children(Kind.VM).count() >= CROWD;
        List<Laid> inside = host.children().stream().map(child -> inMachine(child, Sizes.VM_WIDTH, crowded)).toList();
        Pins within = withoutQuorumDevice(host).within(host.id(), new Room(Sizes.PADDING, CONTENT_TOP, Sizes.VM_GAP, Sizes.VM_GAP));
        if (changesToOrFromRows(within, inside)) {
            within = new Pins(within.diagram(), PreviousPositions.NONE, host.id(), within.room());
        }
        List<Laid> free = within.free(inside);
        double gap = crowded ? Sizes.SERVICE_GAP : Sizes.VM_GAP;
        double width = widths.getOrDefault(host.id(), Sizes.HOST_WIDTH);
        int columns = Math.max(columns(free, gap), (int) (width / (Sizes.VM_WIDTH + Sizes.VM_GAP)));
        List<Child> fixed = within.fixed(inside);
        List<Child> children = within.isShown() && !fixed.isEmpty() ? new HostColumns(CONTENT_TOP, gap).join(fixed, free)
                : new Columns(Math.min(columns, fittingColumns(host)), Sizes.VM_GAP, gap).place(free, Sizes.PADDING, CONTENT_TOP, fixed);
        double right = children.stream().mapToDouble(Child::right).max().orElse(0);
        double bottom = children.stream().mapToDouble(Child::bottom).max().orElse(Sizes.HOST_HEADER);
        int spareRows = canMakeRoom(inside) ? 0 : host.rows();
        double height = bottom + 6 + spareRows * Sizes.SPARE_ROW + Sizes.foot(host);
        Size size = pins.size(host, Math.max(width, right + 8) + host.cabling().width(),
                Math.max(Math.max(Sizes.FOLDED, host.cabling().height()), height));
        return new Laid(host.withRows(spareRows), size.width() + host.cabling().margin(), size.height(), children, false);
    }

    /// A VM that shows its services frees a row when [HostRefill] draws it as one row. With more than two, that would hide too much.
    private static boolean canMakeRoom(List<Laid> inside) {
        long open = inside.stream().filter(laid -> laid.box().kind() == Kind.VM && !laid.children().isEmpty()).count();
        return open == 1 || open == 2;
    }

    /// A box without visible children, with room for its ports and their lines.
    static Laid card(Box box, double height) {
        Cabling cabling = box.cabling();
        return Laid.leaf(box, Sizes.HOST_WIDTH + cabling.width() + cabling.margin(), Math.max(height, cabling.height()));
    }

    /// A stored position of a quorum device is one in the rack or site.
    private Pins withoutQuorumDevice(Box host) {
        return host.children(Kind.QUORUM_DEVICE).flatMap(device -> device.id().element().stream()).findFirst()
                .map(id -> new Pins(pins.diagram().without(Set.of(id)), pins.seats(), pins.container(), pins.room())).orElse(pins);
    }

    /// Whether the host has just become crowded or ceased to be. All its machines change their size then, so it is packed again.
    private static boolean changesToOrFromRows(Pins within, List<Laid> inside) {
        return inside.stream().filter(laid -> laid.box().kind() == Kind.VM)
                .anyMatch(vm -> within.stay(vm).filter(seat -> (seat.height() == Sizes.COMPACT) != vm.compact()).isPresent());
    }

    /// Returns how many columns fit into the stored width of a host.
    private int fittingColumns(Box host) {
        return pins.storedSize(host).map(size -> Math.max(1, (int) ((size.width() - host.cabling().width()) / (Sizes.VM_WIDTH + Sizes.VM_GAP)))).orElse(Integer.MAX_VALUE);
    }

    /// So many that the host is neither a tower nor a plank.
    private static int columns(List<Laid> boxes, double gap) {
        double height = boxes.stream().mapToDouble(laid -> laid.height() + gap).sum();
        int columns = 1;
        while (columns < boxes.size() && height / columns > 120 * columns + 40) {
            columns++;
        }
        return columns;
    }

    /// A virtual machine, group or service, as it stands in a machine.
    static Laid inMachine(Box box, double width, boolean compact) {
        return switch (box.kind()) {
            case VM -> vm(box, width, compact || box.folded());
            case GROUP -> group(box, width);
            default -> Laid.leaf(box, width, Sizes.SERVICE);
        };
    }

    private static Laid vm(Box vm, double width, boolean compact) {
        if (compact) {
            return new Laid(vm, width, Sizes.COMPACT, List.of(), true);
        }
        List<Laid> inside = vm.children().stream().map(child -> inMachine(child, width - 16, true)).toList();
        List<Child> children = new Columns(1, 0, Sizes.SERVICE_GAP).place(inside, 8, Sizes.VM_HEADER, List.of());
        double bottom = children.stream().mapToDouble(Child::bottom).max().orElse(Sizes.VM_HEADER - 4);
        return new Laid(vm, width, bottom + 8 + vm.rows() * Sizes.PORT_ROW, children, false);
    }

    private static Laid group(Box group, double width) {
        List<Child> members = new ArrayList<>();
        for (Box member : group.children()) {
            members.add(new Child(Laid.leaf(member, width, Sizes.SERVICE), 0, Sizes.GROUP_HEADER + members.size() * Sizes.SERVICE));
        }
        return new Laid(group, width, Sizes.GROUP_HEADER + members.size() * Sizes.SERVICE, members, false);
    }
}
