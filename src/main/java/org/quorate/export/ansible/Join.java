package org.quorate.export.ansible;

import static org.quorate.export.ansible.AnsibleText.map;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.export.ansible.AnsibleText.Expression;
import org.quorate.export.pcs.ScriptSnippet;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.model.ElementId;

/// Remote and guest nodes that are checked and then added together.
///
/// @param objects that are created with the nodes
record Join(List<Remote> nodes, Set<ElementId> objects) {
    private static final int BOOT_SECONDS = 300;

    /// There is more than one only if a guest's VM needs another remote or guest node, because a guest must run to be checked.
    static List<Join> all(Facts facts) {
        List<Join> joins = new ArrayList<>();
        List<Remote> absent = new ArrayList<>(facts.remotes());
        Set<ElementId> waiting = LaterObjects.waitingFor(facts, absent);
        while (!absent.isEmpty()) {
            Set<ElementId> objects = new HashSet<>(waiting);
            List<Remote> running = absent.stream().filter(node -> !isGuest(node) || !objects.contains(node.resource().id())).toList();
            List<Remote> nodes = running.isEmpty() ? List.copyOf(absent) : running;
            absent.removeAll(nodes);
            waiting = LaterObjects.waitingFor(facts, absent);
            objects.removeAll(waiting);
            joins.add(new Join(nodes, objects));
        }
        return joins;
    }

    static boolean isGuest(Remote remote) {
        return remote.node().kind() == Node.Kind.GUEST;
    }

    /// Such a guest cannot answer, and Pacemaker does not connect to it.
    static boolean isDisabledGuest(Facts facts, Remote remote) {
        return isGuest(remote) && isDisabled(facts, remote);
    }

    static boolean isDisabled(Facts facts, Remote remote) {
        return facts.resources().isDisabled(remote.resource(), facts.topology().cluster().resourceDefaults());
    }

    /// The role fails at `pcs cluster node clear` for each such node, after it has changed the cluster.
    ///
    /// Source: tasks/shell_pcs/cluster-start-and-reload.yml of linux-system-roles/ha_cluster 1.32.1
    static Map<String, Object> taskBeforeRole() {
        return ShellTask.query("Check that the cluster has no remote or guest nodes yet",
                List.of(ScriptSnippet.read("ansible/present-nodes.bash")), "present_nodes", "check_mode", false);
    }

    /// The cluster is not connected to these nodes yet, so the check ends no connection.
    Map<String, Object> check(Facts facts) {
        List<String> script = new ArrayList<>(List.of(ScriptSnippet.read("checks/remote-port.bash"), ScriptSnippet.keyCheck(),
                ScriptSnippet.read("ansible/joining.bash")));
        for (Remote remote : nodes.stream().filter(node -> !isDisabledGuest(facts, node)).toList()) {
            String name = remote.node().name();
            script.add("check_node %s %s".formatted(ShellQuoting.words(List.of(name, remote.writtenAddress().orElse(name), remote.port())),
                    isGuest(remote) ? "\"$BOOT_SECONDS\"" : "0"));
        }
        script.add("require_checked_nodes");
        Map<String, Object> environment = map("BOOT_SECONDS", new Expression("guest_boot_seconds | d(%d) | int".formatted(BOOT_SECONDS)),
                "SKIP_REMOTE_CHECK", new Expression("'yes' if skip_remote_check | d(false) | bool else ''"),
                "FAILED_HOSTS", new Expression("ansible_play_hosts_all | difference(ansible_play_hosts) | join(', ')"));
        return ShellTask.query("Check port and key of the remote and guest nodes", script, "joining_nodes", "run_once", true,
                "environment", environment);
    }
}
