package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.analysis.work.Lazy;
import org.quorate.export.pcs.SettingOwner.Kind;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.model.Topology;
import org.quorate.simulate.comparison.Counterparts;
import org.quorate.text.Ranges;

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
    private record Daemon(Node machine, String resource, String address, String port, boolean isEnabled) {

        static Daemon of(Facts facts, Remote remote) {
            return new Daemon(remote.node(), remote.resource().name(), remote.writtenAddress().orElse(remote.node().name()), remote.port(),
                    letsRun(facts, remote.resource().name()));
        }

        String node() {
            return machine.name();
        }

        boolean isGuest() {
            return machine.kind() == Node.Kind.GUEST;
        }
    }

    /// One daemon before and after the change.
    private record Succession(Daemon old, Daemon now) {
    }

    private final Facts before;
    private final Counterparts counterparts;
    private final List<Daemon> added = new ArrayList<>();
    private final List<Succession> continuing = new ArrayList<>();
    private final List<Daemon> retired;
    private final Lazy<List<OperatorSettings.Unmanaged>> unmanaged;
    private final HandoverSteps handovers;

    RemoteNodeSteps(Topology earlier, Topology later) {
        before = Facts.of(earlier);
        Facts after = Facts.of(later);
        unmanaged = new Lazy<>(() -> OperatorSettings.unmanaged(later, earlier));
        counterparts = new Counterparts(before, after);
        handovers = new HandoverSteps(before, after);
        Map<String, Daemon> unmatched = new LinkedHashMap<>();
        before.remotes().forEach(remote -> unmatched.put(remote.node().name(), Daemon.of(before, remote)));
        for (Remote remote : after.remotes()) {
            Daemon daemon = Daemon.of(after, remote);
            counterparts.earlier(remote.node()).map(node -> unmatched.remove(node.name()))
                    .ifPresentOrElse(old -> continuing.add(new Succession(old, daemon)), () -> added.add(daemon));
        }
        retired = List.copyOf(unmatched.values());
    }

    /// Whether a configuration has a resource, and lets it run.
    static boolean letsRun(Facts facts, String name) {
        return facts.resources().find(name)
                .filter(resource -> !facts.resources().isDisabled(resource, facts.topology().cluster().resourceDefaults())).isPresent();
    }

    /// The steps, in the order in which they are due at each moment.
    List<ManualStep> all() {
        List<ManualStep> steps = new ArrayList<>();
        List<String> handedOver = handovers.disabledResources();
        before.remotes().stream().map(remote -> Daemon.of(before, remote)).filter(old -> handedOver.contains(old.resource()))
                .forEach(old -> allowRestart(old, true).forEach(step -> steps.add(step.about(old.machine().element()))));
        steps.addAll(handovers.all());
        Procedure setup = new Procedure(Procedure.Kind.REMOTE_NODES,
                "Set up pacemaker_remote on " + Ranges.all(added.stream().map(Daemon::node).toList()));
        added.forEach(daemon -> steps.add(start(daemon).about(daemon.machine().element()).partOf(setup)));
        for (Succession each : continuing) {
            List<ManualStep> own = new ArrayList<>(allowRestart(each.old(), each.now()));
            own.addAll(move(each.old(), each.now()));
            if (!each.old().address().equals(each.now().address())) {
                own.add(ManualStep.after("If %s runs pcsd, give pcs its new address: pcs %s".formatted(each.now().node(),
                        ShellQuoting.words(List.of("host", "auth", each.now().node(), "addr=" + each.now().address())))));
            }
            own.forEach(step -> steps.add(step.about(each.now().machine().element())));
        }
        retired.stream().filter(daemon -> !handedOver.contains(daemon.resource()))
                .forEach(daemon -> steps.add(retire(daemon).about(daemon.machine().element())));
        return steps;
    }

    /// The resources of the old design that the steps disable before the push.
    List<String> disabledResources() {
        Stream<String> withNewPort = continuing.stream()
                .filter(each -> each.old().isEnabled() && !each.old().port().equals(each.now().port())).map(each -> each.old().resource());
        return Stream.concat(withNewPort, handovers.disabledResources().stream()).distinct().toList();
    }

    /// Those of them that a step enables again after the push.
    List<String> pausedResources() {
        Stream<String> withNewPort = continuing.stream()
                .filter(each -> !each.old().port().equals(each.now().port()) && isEnabledAgain(each.old(), each.now()))
                .map(each -> each.now().resource());
        return Stream.concat(withNewPort, handovers.pausedResources().stream()).distinct().toList();
    }

    private static boolean isEnabledAgain(Daemon old, Daemon now) {
        return old.isEnabled() && now.isEnabled() && old.resource().equals(now.resource());
    }

    /// The VMs whose guest node the runner disconnects before the push, because another connection takes over the daemon.
    List<String> releasedVms() {
        return continuing.stream()
                .filter(each -> each.old().isGuest() && !(each.now().isGuest() && each.old().node().equals(each.now().node())))
                .map(each -> each.old().resource()).toList();
    }

    /// The VMs of the guest nodes that the change removes.
    List<String> retiredVms() {
        return retired.stream().filter(Daemon::isGuest).map(Daemon::resource).toList();
    }

    private ManualStep start(Daemon daemon) {
        String port = daemon.port().equals(Remote.DEFAULT_PORT) ? "" : "set PCMK_remote_port=" + daemon.port() + ", ";
        boolean isStoppedVm = daemon.isGuest() && !letsRun(before, daemon.resource());
        boolean canAnswer = daemon.isEnabled() && !isStoppedVm;
        String check = canAnswer ? "push first checks that %s answers.".formatted(daemon.address())
                : "push cannot check this, because the node is disabled or its VM does not run yet.";
        String harm = daemon.isGuest() ? "restarts the VM" : "may fence the host";
        return ManualStep.before("On %s, install this cluster's %s, %sopen TCP port %s, and enable and start pacemaker_remote. %s %s%s"
                .formatted(daemon.node(), KEY + " (or certificates, if it uses them)", port, daemon.port(),
                        "Otherwise Pacemaker %s.".formatted(harm), check,
                        isStoppedVm ? " Then shut down the VM, because the cluster must start it." : ""))
                .cautioning("Until pacemaker_remote runs on a new node, Pacemaker %s.".formatted(harm));
    }

    /// Pacemaker neither stops nor restarts what is unmanaged, so the connection would stay at its old address and port.
    private List<ManualStep> allowRestart(Daemon old, Daemon daemon) {
        if (!old.isEnabled() || (old.address().equals(daemon.address()) && old.port().equals(daemon.port()))) {
            return List.of();
        }
        return allowRestart(old, old.isGuest() || !old.port().equals(daemon.port()));
    }

    private List<ManualStep> allowRestart(Daemon old, boolean stopsServices) {
        List<SettingOwner> owners = new ArrayList<>(List.of(SettingOwner.CLUSTER));
        before.resources().groupOf(old.resource()).ifPresent(group -> owners.add(new SettingOwner(Kind.RESOURCE, group.name())));
        owners.add(new SettingOwner(Kind.RESOURCE, old.resource()));
        if (stopsServices) {
            owners.add(new SettingOwner(Kind.NODE, old.node()));
        }
        List<ManualStep> steps = new ArrayList<>();
        owners.forEach(owner -> steps.addAll(manage(owner, "Let Pacemaker restart " + old.resource())));
        for (Node host : before.nodes().clusterNodes()) {
            steps.addAll(manage(new SettingOwner(Kind.NODE, host.name()),
                    "If the resource %s runs on %s, let Pacemaker restart it".formatted(old.resource(), host.name())));
        }
        return steps;
    }

    private List<ManualStep> manage(SettingOwner owner, String purpose) {
        return unmanaged.get().stream().filter(setting -> setting.owner().equals(owner))
                .map(setting -> ManualStep.before(purpose + ": " + setting.command())).toList();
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
        return List.of(ManualStep.after(("Make the new address of %s permanent, and restart its VM: pcs resource restart %s. "
                + "This interrupts its services. Until then, Pacemaker stays connected to %s.")
                .formatted(daemon.node(), ShellQuoting.word(daemon.resource()), old.address()))
                .cautioning("The restart of %s interrupts the services on %s.".formatted(daemon.resource(), daemon.node())));
    }

    /// The daemon listens on one port, and reads it when it starts. A guest node's connection can be stopped only with its VM.
    private static List<ManualStep> changePort(Daemon old, Daemon daemon) {
        List<ManualStep> steps = new ArrayList<>();
        steps.add(ManualStep.before(("On %s, set PCMK_remote_port=%s in /etc/sysconfig/pacemaker (Debian: /etc/default/pacemaker), "
                + "and open that TCP port. Do not restart pacemaker_remote yet.").formatted(daemon.node(), daemon.port())));
        if (old.isEnabled()) {
            steps.add(disabling(old.node(), old.resource()));
        }
        if (!old.isGuest()) {
            steps.add(ManualStep.before("On %s, restart pacemaker_remote.".formatted(daemon.node())));
        }
        if (isEnabledAgain(old, daemon)) {
            steps.add(enabling(daemon.node(), daemon.resource()));
        }
        return steps;
    }

    static ManualStep disabling(String node, String resource) {
        return ManualStep.before(
                "Stop the services on %s and disconnect it: pcs resource disable %s --wait".formatted(node, ShellQuoting.word(resource)));
    }

    static ManualStep enabling(String node, String resource) {
        return ManualStep.after("Connect %s again: pcs resource enable %s --wait".formatted(node, ShellQuoting.word(resource)));
    }

    /// If the machines are unknown, a new daemon may be this one under another name and address.
    private ManualStep retire(Daemon daemon) {
        List<String> candidates = added.stream().filter(other -> counterparts.mayBeSame(daemon.machine(), other.machine())).map(
                Daemon::node).toList();
        String exception = candidates.isEmpty() ? "" : " Skip this step if that machine is now " + String.join(" or ", candidates) + ".";
        return ManualStep.after("On the former node %s (%s), stop and disable pacemaker_remote, and delete %s.%s".formatted(daemon.node(),
                daemon.address(), KEY, exception));
    }
}
