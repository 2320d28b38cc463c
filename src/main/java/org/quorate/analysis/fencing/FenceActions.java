package org.quorate.analysis.fencing;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.agents.AgentTrait;
import org.quorate.fencing.FenceTargets;
import org.quorate.model.Cluster;

/// Determines the actions that the devices of one fencing level really execute, and whether these stop the node.
///
/// Source: Pacemaker Explained, "Remapping Reboots"; lib/fencing/st_actions.c (`make_args`)
public final class FenceActions {

    private static final String CLUSTER_ACTION = "stonith-action";
    private static final String OFF = "off";
    private static final String ON = "on";
    private static final String REBOOT = "reboot";
    private static final Set<String> WITHOUT_EFFECT = Set.of(ON, "status", "monitor", "list", "list-status", "metadata", "validate-all");

    /// A parameter that makes a device execute another action than the requested one.
    public record Substitution(FenceDevice device, String parameter, String requested, String executed) {

        public boolean isReboot() {
            return executed.equals(REBOOT);
        }
    }

    /// Without those whose agents only report.
    private final List<FenceDevice> devices;
    private final boolean isOffForAll;
    private final String requested;

    FenceActions(List<FenceDevice> level, Cluster cluster) {
        devices = level.stream().filter(device -> device.agent() != FenceAgent.PRETENCE).toList();
        isOffForAll = requestsOff(cluster);
        requested = !isOffForAll && level.size() == 1 ? REBOOT : OFF;
    }

    /// Whether the cluster requests `off` instead of `reboot`.
    static boolean requestsOff(Cluster cluster) {
        return cluster.commonValue(CLUSTER_ACTION).filter(OFF::equals).isPresent();
    }

    /// Returns the option because of which the devices of a level do not power their target on again.
    public static Optional<String> offOption(List<FenceDevice> level, Cluster cluster) {
        FenceActions actions = new FenceActions(level, cluster);
        if (actions.isOffForAll) {
            return Optional.of(CLUSTER_ACTION);
        }
        return level.stream().flatMap(device -> actions.substitution(device).stream()).filter(each -> each.executed().equals(OFF))
                .map(Substitution::parameter).findFirst();
    }

    /// The substitutions because of which the level reports success while the node keeps running.
    List<Substitution> defeating() {
        List<Substitution> harmful = devices.stream().flatMap(device -> substitution(device).stream())
                .filter(each -> each.isReboot() || WITHOUT_EFFECT.contains(each.executed())).toList();
        return harmful.isEmpty() || stopsNode() ? List.of() : harmful;
    }

    private boolean stopsNode() {
        return devices.stream().anyMatch(device -> device.agent() != FenceAgent.OUTLET && !WITHOUT_EFFECT.contains(executed(device)))
                || hasAllOutletsOffAtOnce();
    }

    private boolean hasAllOutletsOffAtOnce() {
        List<FenceDevice> pdus = devices.stream().filter(device -> device.agent() == FenceAgent.OUTLET).toList();
        Set<Object> all = pdus.stream().map(FenceActions::outlets).collect(Collectors.toSet());
        Set<Object> off = new HashSet<>();
        for (FenceDevice pdu : pdus) {
            String action = executed(pdu);
            if (!WITHOUT_EFFECT.contains(action)) {
                off.add(outlets(pdu));
            }
            if (off.equals(all)) {
                return true;
            }
            if (action.equals(ON) || action.equals(REBOOT)) {
                off.remove(outlets(pdu));
            }
        }
        return false;
    }

    /// Equal for two devices that switch the same outlets, such as one for off and one for on.
    private static Object outlets(FenceDevice pdu) {
        return List.of(pdu.endpoint(), pdu.ports(),
                FenceTargets.FIXED_PORTS.stream().flatMap(name -> pdu.primitive().parameter(name).stream()).toList());
    }

    private String executed(FenceDevice device) {
        return substitution(device).map(Substitution::executed).orElse(requested);
    }

    /// Whether the library of fence-agents has this action.
    static boolean isKnown(String action) {
        return WITHOUT_EFFECT.contains(action) || Set.of(OFF, REBOOT, "diag", "enable", "disable").contains(action);
    }

    private Optional<Substitution> substitution(FenceDevice device) {
        return substitution(device, requested);
    }

    /// An agent that reserves disks cannot reboot, so Pacemaker requests `off` from it.
    static Optional<Substitution> substitution(FenceDevice device, String requested) {
        Optional<Substitution> remapped = device.behaviour().is(AgentTrait.RESERVATION) ? replacement(device, OFF) : Optional.empty();
        return remapped.or(() -> replacement(device, requested));
    }

    /// The deprecated `action` is the default of both parameters. Pacemaker ignores `action=reboot`, and calls no agent for the watchdog.
    private static Optional<Substitution> replacement(FenceDevice device, String requested) {
        return read(device, "pcmk_" + requested + "_action", requested)
                .or(() -> read(device, "action", requested).filter(each -> !each.isReboot()))
                .filter(each -> !each.executed().equals(requested) && device.agent() != FenceAgent.WATCHDOG);
    }

    private static Optional<Substitution> read(FenceDevice device, String parameter, String requested) {
        return device.primitive().parameter(parameter)
                .map(action -> new Substitution(device, parameter, requested, action.strip().toLowerCase(Locale.ROOT)));
    }
}
