package org.quorate.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.preparation.HardwareKind;
import org.quorate.analysis.storage.StorageKind;
import org.quorate.export.change.HardwareChange;
import org.quorate.export.change.HardwareChange.Added;
import org.quorate.export.change.HardwareChange.Altered;
import org.quorate.export.change.HardwareChange.Recabled;
import org.quorate.export.change.HardwareChange.Repowered;
import org.quorate.export.change.HardwareChange.Resized;
import org.quorate.export.change.HardwareChanges;
import org.quorate.export.change.HardwareMatch;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.Pdu;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Ports;
import org.quorate.model.PowerFeed;
import org.quorate.model.Rack;
import org.quorate.model.SharedStorage;
import org.quorate.model.Site;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;
import org.quorate.text.Count;
import org.quorate.text.MemorySize;

/// Counts the hardware changes for which something must be bought.
public final class Purchases {

    private final Topology before;
    private final Topology after;
    private final List<HardwareChange> changes;

    public Purchases(Topology before, Topology after) {
        this.before = before;
        this.after = after;
        changes = HardwareChanges.of(new HardwareMatch(before, after)).stream().map(HardwareChange::work).toList();
    }

    /// Returns phrases such as `1 switch` and `5 power supplies`. New equipment includes its own parts.
    public List<String> phrases() {
        List<String> list = new ArrayList<>();
        add(list, added(Site.class).count(), HardwareKind.SITE);
        add(list, added(Rack.class).count(), HardwareKind.RACK);
        long qnetdServers = NeededHardware.qnetdServers(before, after);
        long undrawnQnetdHosts = Math.max(0, HardwareKind.QNETD_HOST.count(after) - HardwareKind.QNETD_HOST.count(before));
        add(list, added(Host.class).count() - qnetdServers, "server", "servers");
        add(list, qnetdServers + undrawnQnetdHosts, HardwareKind.QNETD_HOST);
        add(list, added(StorageKind.ARRAY), "storage array", "storage arrays");
        add(list, added(StorageKind.SBD_TARGET), "small iSCSI target for SBD", "small iSCSI targets for SBD");
        add(list, added(StorageKind.LOCAL_DISK), "local disk", "local disks");
        add(list, added(Switch.class).count(), HardwareKind.SWITCH);
        add(list, added(SiteLink.class).count(), HardwareKind.SITE_LINK);
        add(list, gains("gateway").count(), HardwareKind.GATEWAY);
        add(list, added(PowerFeed.class).count(), HardwareKind.POWER_FEED);
        add(list, added(Pdu.class).count(), HardwareKind.PDU);
        add(list, all(Repowered.class).filter(cord -> cord.old().isEmpty()).count(), "power supply", "power supplies");
        long ports = all(Recabled.class).filter(cable -> cable.old().isEmpty() && cable.object() instanceof Equipment).count();
        add(list, ports, "network port", "network ports");
        add(list, ports + cablesOfNewObjects() + uplinks(), "network cable", "network cables");
        add(list, NeededHardware.sbdDisks(after) - NeededHardware.sbdDisks(before), "SBD LUN", "SBD LUNs");
        long memory = all(Resized.class).filter(size -> size.isOfMemory() && !(size.object() instanceof VirtualMachine))
                .mapToLong(Resized::growth).sum();
        if (memory > 0) {
            list.add(new MemorySize(memory) + " of memory");
        }
        return List.copyOf(list);
    }

    /// Counts the existing hosts that need a watchdog. Most have one already, so that is no change, and the [#phrases] omit them.
    long watchdogs() {
        return before.all(Host.class).filter(host -> host.watchdog().isEmpty())
                .filter(host -> after.find(host.id(), Host.class).flatMap(Host::watchdog).isPresent()).count();
    }

    private long cablesOfNewObjects() {
        return added(PhysicalElement.class).filter(each -> !(each instanceof VirtualMachine)).mapToLong(each -> Ports.all(each).size())
                .sum();
    }

    /// Two switches that list each other have one cable.
    private long uplinks() {
        return gains("uplinks").filter(link -> !isListedByOtherEnd(link))
                .map(link -> Set.copyOf(List.of(link.object().id(), link.now().orElseThrow()))).distinct().count();
    }

    private boolean isListedByOtherEnd(Altered link) {
        return before.all(Switch.class)
                .anyMatch(other -> link.now().equals(Optional.of(other.id())) && other.uplinks().contains(link.object().id()));
    }

    private Stream<Altered> gains(String key) {
        return all(Altered.class).filter(change -> change.key().equals(key) && change.old().isEmpty());
    }

    private long added(StorageKind kind) {
        return added(SharedStorage.class).filter(storage -> StorageKind.of(storage, after) == kind).count();
    }

    private <E extends PhysicalElement> Stream<E> added(Class<E> type) {
        return all(Added.class).map(Added::object).filter(type::isInstance).map(type::cast);
    }

    private <C extends HardwareChange> Stream<C> all(Class<C> type) {
        return changes.stream().filter(type::isInstance).map(type::cast);
    }

    private static void add(List<String> list, long count, HardwareKind kind) {
        if (count > 0) {
            list.add(kind.counted(count));
        }
    }

    private static void add(List<String> list, long count, String one, String many) {
        if (count > 0) {
            list.add(Count.of(count, one, many));
        }
    }
}
