package org.quorate.analysis.fencing;

import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.AgentDescriptions;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Verb;
import org.quorate.model.AgentName;

/// The way a fence agent works, by the `cuts` statement of the agent catalogue. Methods that take a name know the built-in agents only.
public enum FenceAgent {
    /// talks to the target's management controller: one target a device
    CONTROLLER,
    /// switches outlets of a power distribution unit
    OUTLET,
    /// asks the chassis or the management server of physical machines, which lists them
    CHASSIS,
    /// asks a hypervisor or a management server for it
    HYPERVISOR,
    /// cuts the target off from storage
    FABRIC,
    /// writes to shared disks that the target watches
    SBD,
    /// the target's own watchdog
    WATCHDOG,
    /// only learns that the target is dumping its kernel
    KDUMP,
    /// needs the target's operating system to be well
    SOFTWARE,
    /// reports success and switches nothing off: for tests, or only to hold back the devices after it in a level
    PRETENCE,
    OTHER;

    /// @param type the agent's name, `fence_ipmilan`
    public static FenceAgent of(String type) {
        return of(bundled(type));
    }

    public static FenceAgent of(AgentBehaviour agent) {
        return switch (agent.value(Verb.CUTS).orElse("power")) {
            case "power controller" -> CONTROLLER;
            case "power outlet" -> OUTLET;
            case "power chassis" -> CHASSIS;
            case "power hypervisor" -> HYPERVISOR;
            case "power sbd" -> SBD;
            case "power watchdog" -> WATCHDOG;
            case "power software" -> SOFTWARE;
            case "storage" -> FABRIC;
            case "nothing kdump" -> KDUMP;
            case "nothing" -> PRETENCE;
            default -> OTHER;
        };
    }

    private static AgentBehaviour bundled(String type) {
        return AgentDescriptions.bundled().describe(AgentName.stonith(type)).byDefault();
    }

    /// Whether an agent cuts its target off from storage by reservations, so that the target itself must get its access
    /// back (unfencing).
    ///
    /// Source: fence-agents agents/scsi, agents/mpath (`on_target`)
    ///
    /// @param type the agent's name
    public static boolean isUnfencedOnTarget(String type) {
        return bundled(type).is(AgentTrait.RESERVATION);
    }

    /// Whether an agent of a single machine's controller says that it can list its targets, which is true in a chassis only: a fencer that
    /// has no host list then goes by an empty answer.
    ///
    /// Source: fence-agents agents/drac5 (`get_list_devices`)
    ///
    /// @param type the agent's name
    public static boolean isAskedForList(String type) {
        return bundled(type).is(AgentTrait.CLAIMS_LIST);
    }

    /// Whether a device of this kind works only while its target does its part, or not at all: no stand-in for one that acts from outside.
    public boolean isLastResort() {
        return this == WATCHDOG || this == KDUMP || this == SOFTWARE || this == PRETENCE;
    }

    /// Whether a device of this kind has one machine behind it, and cannot list its targets itself.
    public boolean isSingleTarget() {
        return this == CONTROLLER || this == KDUMP;
    }
}
