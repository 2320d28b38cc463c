package org.quorate.compose.fencing;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// The values that fence devices need for one node. An empty text is an unknown value.
///
/// @param outlets    one for each power supply, in the order of the host's supplies
/// @param hypervisor the address of the hypervisor or its management server
/// @param vm         the name of the node's VM there
record NodeValues(String bmc, List<Outlet> outlets, String hypervisor, String vm, String watchdog) {

    NodeValues {
        outlets = List.copyOf(outlets);
    }

    /// @param pdu the name of the PDU, or of its fence device if the design has no such PDU
    record Outlet(String pdu, String number) {
        static final Outlet UNKNOWN = new Outlet("", "");
    }

    Outlet outlet(int supply) {
        return supply < outlets.size() ? outlets.get(supply) : Outlet.UNKNOWN;
    }

    List<String> pdus() {
        return outlets.stream().map(Outlet::pdu).filter(pdu -> !pdu.isEmpty()).distinct().toList();
    }

    List<String> numbers(String pdu) {
        return outlets.stream().filter(outlet -> outlet.pdu().equals(pdu)).map(Outlet::number).toList();
    }

    NodeValues withBmc(String address) {
        return new NodeValues(address, outlets, hypervisor, vm, watchdog);
    }

    /// @param supplies how many power supplies the host has; an emptied outlet beyond them is removed
    NodeValues withOutlet(int supply, Outlet outlet, int supplies) {
        List<Outlet> changed = new ArrayList<>(IntStream.range(0, Math.max(supply + 1, outlets.size()))
                .mapToObj(index -> index == supply ? outlet : outlet(index)).toList());
        while (changed.size() > supplies && changed.getLast().equals(Outlet.UNKNOWN)) {
            changed.removeLast();
        }
        return new NodeValues(bmc, changed, hypervisor, vm, watchdog);
    }

    NodeValues withVm(String address, String name) {
        return new NodeValues(bmc, outlets, address, name, watchdog);
    }

    NodeValues withWatchdog(String device) {
        return new NodeValues(bmc, outlets, hypervisor, vm, device);
    }

    /// Whether the values that a method uses are the same.
    boolean agrees(NodeValues other, FencingMethod method) {
        return switch (method) {
            case IPMI -> bmc.equals(other.bmc);
            case PDU -> outlets.equals(other.outlets);
            case HYPERVISOR -> hypervisor.equals(other.hypervisor) && vm.equals(other.vm);
            case SBD_DISK, WATCHDOG -> watchdog.equals(other.watchdog);
            case SCSI, KDUMP, OTHER -> true;
        };
    }
}
