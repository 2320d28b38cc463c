package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.analysis.Remote;
import org.quorate.export.pcs.command.ScriptText;
import org.quorate.export.pcs.command.Spelling;
import org.quorate.model.Topology;

/// Checks, before a push, the remote and guest nodes to which that push makes Pacemaker connect. Pacemaker fences a remote node whose
/// connection fails to start, and restarts the VM of such a guest node.
final class RemoteChecks {

    /// The address at which Pacemaker connects to a node.
    private record Endpoint(String node, String address, String port) {

        static Endpoint of(Remote remote) {
            return new Endpoint(remote.node().name(), remote.writtenAddress().orElse(remote.node().name()), remote.port());
        }

        boolean hasSocketOf(Endpoint other) {
            return address.equals(other.address) && port.equals(other.port);
        }
    }

    private enum Depth {
        /// The node cannot answer before the push.
        NONE,
        /// The cluster may be connected to the node. A TLS handshake would end that connection.
        PORT,
        PORT_AND_KEY
    }

    private record Check(Endpoint endpoint, Node.Kind kind, Depth depth) {
    }

    private final List<Check> checks = new ArrayList<>();

    private RemoteChecks(Facts before, Facts after) {
        List<Endpoint> known = before.remotes().stream().map(Endpoint::of).toList();
        Set<Endpoint> connected =
                before.remotes().stream().filter(remote -> isEnabled(before, remote)).map(Endpoint::of).collect(Collectors.toSet());
        // a node that disappears may be the new one, under another name and address
        boolean allRemain = after.remotes().stream().map(Endpoint::of).collect(Collectors.toSet()).containsAll(known);
        for (Remote remote : after.remotes()) {
            Endpoint endpoint = Endpoint.of(remote);
            if (connected.contains(endpoint)) {
                continue;
            }
            boolean isNew = known.stream().noneMatch(other -> other.node().equals(endpoint.node()) || other.hasSocketOf(endpoint));
            boolean isGuest = remote.node().kind() == Node.Kind.GUEST;
            boolean canAnswer = isEnabled(after, remote) && (!isGuest || isEnabled(before, remote));
            if (canAnswer || !known.contains(endpoint)) {
                checks.add(new Check(endpoint, remote.node().kind(),
                        !canAnswer ? Depth.NONE : isNew && allRemain && !isGuest ? Depth.PORT_AND_KEY : Depth.PORT));
            }
        }
    }

    static RemoteChecks between(Topology before, Topology after) {
        return new RemoteChecks(Facts.of(before), Facts.of(after));
    }

    /// Whether a configuration has the connection resource or VM of a node, and lets it run.
    private static boolean isEnabled(Facts facts, Remote remote) {
        return facts.resources().find(remote.resource().name())
                .map(resource -> facts.resources().inherited(resource, "target-role", facts.topology().cluster().resourceDefaults()))
                .filter(role -> role.filter("Stopped"::equalsIgnoreCase).isEmpty()).isPresent();
    }

    /// The manual step for each node, with its risk and what the script checks of it.
    List<ManualStep> manualSteps() {
        return checks.stream().map(check -> ManualStep.before(
                "%s: before the push, copy this node's /etc/pacemaker/authkey there and start pacemaker_remote. Otherwise Pacemaker %s. %s"
                        .formatted(check.endpoint().node(),
                                check.kind() == Node.Kind.GUEST ? "fences the guest node: it restarts the VM" : "may fence the host",
                                coverage(check))))
                .toList();
    }

    private static String coverage(Check check) {
        return switch (check.depth()) {
            case NONE -> "push cannot check this, because the node is disabled or its VM does not run yet.";
            case PORT -> "push checks that port %s answers, but not the key.".formatted(check.endpoint().port());
            case PORT_AND_KEY -> "push checks that port %s answers and accepts the key.".formatted(check.endpoint().port());
        };
    }

    /// Writes the calls, for the beginning of `push`.
    void writeCalls(ScriptText text, Spelling spelling) {
        for (Check check : checks) {
            List<String> words = List.of(check.endpoint().node(), check.endpoint().address(), check.endpoint().port());
            if (check.depth() != Depth.NONE) {
                text.inside(spelling.command("require_port", words));
            }
            if (check.depth() == Depth.PORT_AND_KEY) {
                text.inside(spelling.command("require_key", words));
            }
        }
    }

    /// Writes the functions that the calls need.
    void writeFunctions(ScriptText text) {
        if (checks.stream().anyMatch(check -> check.depth() != Depth.NONE)) {
            ScriptSnippet.functions(text, "checks/remote-port.bash");
        }
        if (checks.stream().anyMatch(check -> check.depth() == Depth.PORT_AND_KEY)) {
            text.lines("\n" + ScriptSnippet.keyCheck());
        }
    }
}
