package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.analysis.Remote;
import org.quorate.export.change.HardwareMatch;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.Topology;

/// Lists the work on the machines of the remote and guest nodes that a change adds, readdresses or removes.
///
/// Pacemaker fences a remote node whose connection fails, and restarts the VM of such a guest node. The daemon must therefore answer at
/// the old address and port until the connection has stopped, and at the new ones before it starts. [AddressSteps] adds and removes
/// the addresses.
final class RemoteNodeSteps {
    private static final String KEY = "/etc/pacemaker/authkey";

    /// The pacemaker_remote daemon of a node in one design.
    ///
    /// @param resource the connection of a remote node, or the VM of a guest node
    /// @param machine  empty if it is unknown, or has only a name, as in a cluster's files
    /// @param config   the definition of a guest node's VM
    private record Daemon(String node, boolean isGuest, String resource, ElementId element, Optional<ElementId> machine, String address,
            String port, boolean isEnabled, Optional<String> config) {

        static Daemon of(Facts facts, Remote remote) {
            Node node = remote.node();
            Optional<ElementId> machine =
                    facts.topology().find(node.machine(), Machine.class).filter(each -> !HardwareMatch.hasOnlyName(each))
                            .map(Machine::id);
            return new Daemon(node.name(), node.kind() == Node.Kind.GUEST, remote.resource().name(), node.element(), machine,
                    remote.writtenAddress().orElse(node.name()), remote.port(), letsRun(facts, remote.resource().name()),
                    remote.resource().parameter("config"));
        }

        boolean hasSocketOf(Daemon other) {
            return address.equals(other.address) && port.equals(other.port);
        }

        boolean hasMachineOf(Daemon other) {
            boolean hasSameVm = resource.equals(other.resource) || (config.isPresent() && config.equals(other.config));
            return (machine.isPresent() && machine.equals(other.machine)) || (isGuest && other.isGuest && hasSameVm);
        }

        boolean hasOtherMachineThan(Daemon other) {
            return machine.isPresent() && other.machine.isPresent() && !hasMachineOf(other);
        }
    }

    private final Facts before;
    private final List<Daemon> oldDaemons;
    private final List<Daemon> newDaemons;

    RemoteNodeSteps(Topology before, Topology after) {
        this.before = Facts.of(before);
        oldDaemons = daemons(this.before);
        newDaemons = daemons(Facts.of(after));
    }

    private static List<Daemon> daemons(Facts facts) {
        return facts.remotes().stream().map(remote -> Daemon.of(facts, remote)).toList();
    }

    /// Whether a configuration has a resource, and lets it run.
    private static boolean letsRun(Facts facts, String name) {
        return facts.resources().find(name)
                .map(resource -> facts.resources().inherited(resource, "target-role", facts.topology().cluster().resourceDefaults()))
                .filter(role -> role.filter("Stopped"::equalsIgnoreCase).isEmpty()).isPresent();
    }

    /// The steps, in the order in which they are due at each moment.
    List<ManualStep> all() {
        List<ManualStep> steps = new ArrayList<>();
        List<Daemon> retired = new ArrayList<>(oldDaemons);
        List<Daemon> added = new ArrayList<>();
        for (Daemon daemon : newDaemons) {
            Optional<Daemon> earlier = earlier(daemon);
            if (earlier.isEmpty()) {
                added.add(daemon);
                steps.add(start(daemon).about(daemon.element()));
                continue;
            }
            retired.remove(earlier.get());
            for (ManualStep step : move(earlier.get(), daemon)) {
                steps.add(step.about(daemon.element()));
            }
        }
        retired.forEach(daemon -> steps.add(retire(daemon, added).about(daemon.element())));
        return steps;
    }

    /// The resources of the old design that the steps disable before the push.
    List<String> disabledResources() {
        List<String> resources = new ArrayList<>();
        for (Daemon daemon : newDaemons) {
            earlier(daemon).filter(old -> old.isEnabled() && !old.port().equals(daemon.port()))
                    .ifPresent(old -> resources.add(old.resource()));
        }
        return resources;
    }

    /// The new name of each renamed node, by its old name.
    Map<String, String> renames() {
        Map<String, String> names = new HashMap<>();
        for (Daemon daemon : newDaemons) {
            earlier(daemon).filter(old -> !old.node().equals(daemon.node()))
                    .filter(old -> newDaemons.stream().noneMatch(each -> each.node().equals(old.node())))
                    .ifPresent(old -> names.put(old.node(), daemon.node()));
        }
        return names;
    }

    /// The VMs whose guest node the runner disconnects before the push, because another connection takes over the daemon.
    List<String> releasedVms() {
        List<String> vms = new ArrayList<>();
        for (Daemon daemon : newDaemons) {
            earlier(daemon).filter(old -> old.isGuest() && !(daemon.isGuest() && old.node().equals(daemon.node())))
                    .ifPresent(old -> vms.add(old.resource()));
        }
        return vms;
    }

    /// The same daemon in the old design. Its node may have had another name.
    private Optional<Daemon> earlier(Daemon daemon) {
        return firstOld(old -> old.node().equals(daemon.node()) && (daemon.hasSocketOf(old) || !daemon.hasOtherMachineThan(old)))
                .or(() -> firstOld(daemon::hasSocketOf)).or(() -> firstOld(daemon::hasMachineOf));
    }

    private Optional<Daemon> firstOld(Predicate<Daemon> condition) {
        return oldDaemons.stream().filter(condition).findFirst();
    }

    private ManualStep start(Daemon daemon) {
        String port = daemon.port().equals(Remote.DEFAULT_PORT) ? "" : "set PCMK_remote_port=" + daemon.port() + ", ";
        boolean canAnswer = daemon.isEnabled() && (!daemon.isGuest() || letsRun(before, daemon.resource()));
        String check = canAnswer ? "push first checks that %s answers.".formatted(daemon.address())
                : "push cannot check this, because the node is disabled or its VM does not run yet.";
        return ManualStep.before("On %s, install this cluster's %s, %sopen TCP port %s, and enable and start pacemaker_remote. %s %s"
                .formatted(daemon.node(), KEY, port, daemon.port(),
                        daemon.isGuest() ? "Otherwise Pacemaker restarts the VM." : "Otherwise Pacemaker may fence the host.", check));
    }

    private static List<ManualStep> move(Daemon old, Daemon daemon) {
        if (!old.port().equals(daemon.port())) {
            return changePort(old, daemon);
        }
        boolean staysConnected = old.isGuest() && old.isEnabled() && daemon.isEnabled() && old.resource().equals(daemon.resource())
                && old.node().equals(daemon.node());
        if (!staysConnected || old.address().equals(daemon.address())) {
            return List.of();
        }
        // Measured with Pacemaker 2.1.5: a new remote-addr only reloads the connection, which stays at the old address.
        return List.of(ManualStep.after(("Before %s gives up %s, restart its VM: pcs resource restart %s. This interrupts its services. "
                + "Until then, Pacemaker stays connected to the old address.")
                .formatted(daemon.node(), old.address(), ShellQuoting.word(daemon.resource()))));
    }

    /// The daemon listens on one port, and reads it when it starts. A guest node's connection can be stopped only with its VM.
    private static List<ManualStep> changePort(Daemon old, Daemon daemon) {
        List<ManualStep> steps = new ArrayList<>();
        steps.add(ManualStep.before(("On %s, set PCMK_remote_port=%s in /etc/sysconfig/pacemaker (Debian: /etc/default/pacemaker), "
                + "and open that TCP port. Do not restart pacemaker_remote yet.").formatted(daemon.node(), daemon.port())));
        if (old.isEnabled()) {
            steps.add(ManualStep.before("Stop the services on %s and disconnect it: pcs resource disable %s --wait".formatted(old.node(),
                    ShellQuoting.word(old.resource()))));
        }
        if (!old.isGuest()) {
            steps.add(ManualStep.before("On %s, restart pacemaker_remote.".formatted(daemon.node())));
        }
        if (old.isEnabled() && daemon.isEnabled() && old.resource().equals(daemon.resource())) {
            steps.add(ManualStep.after(
                    "Connect %s again: pcs resource enable %s --wait".formatted(daemon.node(), ShellQuoting.word(daemon.resource()))));
        }
        return steps;
    }

    /// @param added the daemons that are new. If the machines are unknown, one of them may be this one under another name and address.
    private static ManualStep retire(Daemon daemon, List<Daemon> added) {
        List<String> candidates = added.stream().filter(other -> !daemon.hasOtherMachineThan(other)).map(Daemon::node).toList();
        String exception = candidates.isEmpty() ? "" : " Skip this step if that machine is now " + String.join(" or ", candidates) + ".";
        return ManualStep.after("On the former node %s (%s), stop and disable pacemaker_remote, and delete %s.%s".formatted(daemon.node(),
                daemon.address(), KEY, exception));
    }
}
