package org.quorate.analysis.preparation;

import java.util.List;
import java.util.Optional;

/// One requirement of a machine.
public sealed interface Need {

    /// A program on the search path.
    ///
    /// @param name or several, as in `curl|wget`, of which one is enough
    record Program(String name, PackageChoice packages) implements Need {
    }

    /// It is needed only on the distributions that have a package for it. Elsewhere, the agent's package includes it.
    record PythonModule(String name, PackageChoice packages) implements Need {
    }

    /// @param file a path, or the name of a program
    record Agent(String name, String file, PackageChoice packages) implements Need {
    }

    /// The configuration and data of the application that an agent manages.
    record Application(String agent) implements Need {
    }

    /// A requirement that only the administrator can verify.
    ///
    /// @param subject a phrase without a verb, in lower case
    record ManualCheck(String subject) implements Need {
    }

    record Service(String unit, ServiceState state) implements Need {
    }

    /// @param subnets in which the traffic arrives; empty: not known
    record OpenPort(String port, String use, List<String> subnets) implements Need {
    }

    record OwnAddresses() implements Need {
    }

    /// @param subnet or the machine's address; it identifies the interface
    record Bond(String network, String subnet, int ports) implements Need {
    }

    /// The names of all machines with these roles resolve.
    record NameResolution(List<HostRole> roles) implements Need {
    }

    record TimeSynchronisation(PackageChoice packages) implements Need {
    }

    record HaclusterPassword() implements Need {
    }

    record NoOtherCluster(String cluster) implements Need {
    }

    /// @param program corosync or pacemaker
    record Authkey(String program) implements Need {
    }

    record PacemakerSetting(String name, String value) implements Need {
    }

    record Watchdog(String device) implements Need {
    }

    /// @param startedBy the unit whose start also starts this one
    record SbdDaemon(String unit, String startedBy) implements Need {
    }

    /// @param whenUnset the value that sbd uses without the setting
    record SbdSetting(String name, String value, String whenUnset) implements Need {
    }

    /// The design does not specify the watchdog timeout, so any value up to this one is correct.
    record WatchdogTimeoutLimit(long seconds) implements Need {
    }

    /// The timeouts of the header are in seconds.
    record SbdDisk(String device, Optional<Integer> watchdog, Optional<Integer> messageWait) implements Need {
    }

    record StartTimeout(String unit, long seconds) implements Need {
    }

    /// A file or device.
    record ExistingPath(String path, String resource) implements Need {
    }

    /// An NFS export with the disks of VMs, which no resource mounts.
    ///
    /// @param addresses of the storage and its mirrors, of which one is enough
    record NfsMount(String storage, List<String> addresses) implements Need {
    }

    record Libvirt(PackageChoice packages) implements Need {
    }

    record VmDefinition(String path, String resource) implements Need {
    }

    /// corosync-qnetd runs and has its certificate.
    record Qnetd(int port) implements Need {
    }

    record FenceStatus(String device, String target) implements Need {
    }

    enum ServiceState {
        RUNNING,
        STARTED_BY_DEPLOYMENT,
        /// pcs refuses a node on which the service runs, and then starts it
        STOPPED_UNTIL_JOINED,
        /// a resource starts this unit
        MANAGED,
        /// an agent starts the same program; the unit need not exist
        REPLACED,
        /// a package may have enabled it
        UNUSED
    }
}
