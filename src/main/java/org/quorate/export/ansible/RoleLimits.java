package org.quorate.export.ansible;

import static org.quorate.export.ansible.AnsibleText.map;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.export.pcs.command.PcsPlan;
import org.quorate.export.pcs.command.PcsPlan.Member;
import org.quorate.export.pcs.command.PcsPlan.Setup;
import org.quorate.finding.LeftOut;
import org.quorate.text.Names;

/// Cases in which the `ha_cluster` role would build a different cluster from the design. Each is either listed by the export, or checked
/// by a task that stops the play before the role changes anything.
///
/// Source: tasks/shell_pcs/prepare_vars.yml, cluster-setup-corosync.yml, tasks/shell_crmsh and templates/crmsh_corosync.j2 of
/// linux-system-roles/ha_cluster 1.32.1
///
/// @param facts of the design with its run-time properties, since `have-watchdog` may be the only trace of SBD
record RoleLimits(Facts facts, PcsPlan plan) {
    private static final String NODE_NAME = "(ha_cluster.node_name | d(inventory_hostname))";

    List<LeftOut> leftOut() {
        List<String> messages = new ArrayList<>();
        if (facts.software().isSuse()) {
            messages.add("The playbook stops on SUSE. There, the role would set two_node for any number of nodes, write encryption "
                    + "options that Corosync does not know, and omit the quorum device. Use the formats corosync and crmsh.");
        }
        if (!facts.origins().corosync()) {
            messages.add("The design has no corosync.conf. The role replaces that file on every node, without the present links, "
                    + "timeouts and quorum device. Import corosync.conf together with the CIB.");
        }
        if (!facts.origins().cib()) {
            messages.add("The design does not have the complete CIB. The role deletes every resource, constraint and property that the "
                    + "playbook does not list. Import the complete CIB.");
        }
        if (plan.clusterName().isBlank()) {
            messages.add("The cluster has no name. The playbook stops until you set ha_cluster_cluster_name.");
        }
        if (isSbdMissing()) {
            messages.add("The cluster uses SBD, but its settings are unknown, and the role would disable it. The playbook stops until "
                    + "you add SBD to the design or set the role's SBD variables.");
        }
        if (roleNeedsTieBreaker() && !tieBreaker().equals(Optional.of("1"))) {
            messages.add("The role requires auto_tie_breaker=1 for an even number of nodes with watchdog-only SBD. It "
                    + (tieBreaker().isEmpty() ? "sets this option." : "refuses auto_tie_breaker=0."));
        }
        disabledRemoteNodes().ifPresent(reason -> messages.add("The playbook stops. " + reason));
        return messages.stream().map(LeftOut::of).toList();
    }

    private Optional<String> disabledRemoteNodes() {
        List<String> names = facts.remotes().stream().filter(remote -> !Join.isGuest(remote) && Join.isDisabled(facts, remote))
                .map(remote -> remote.node().name()).toList();
        return names.isEmpty() ? Optional.empty()
                : Optional.of("Pacemaker fences a remote node that is added while its connection is disabled. Enable %s in the design."
                        .formatted(Names.listed(names, 10)));
    }

    private boolean isSbdMissing() {
        return facts.sbd().isRunning() && plan.setup().flatMap(Setup::sbd).isEmpty();
    }

    private Optional<String> tieBreaker() {
        return Optional.ofNullable(facts.topology().cluster().corosync().quorum().get("auto_tie_breaker"));
    }

    private boolean roleNeedsTieBreaker() {
        return plan.setup().filter(setup -> setup.device().isEmpty()).flatMap(Setup::sbd).filter(sbd -> sbd.disks().isEmpty()).isPresent()
                && plan.nodes().size() % 2 == 0;
    }

    /// Whether node ids, which the role assigns in inventory order, decide which half of an even split keeps quorum.
    private boolean nodeOrderMatters() {
        return plan.setup().flatMap(Setup::device).isPresent() || roleNeedsTieBreaker() || tieBreaker().equals(Optional.of("1"));
    }

    List<Object> checks() {
        List<Object> checks = new ArrayList<>();
        checks.add(check("Check the operating system", List.of("ansible_facts['os_family'] != 'Suse'"),
                "On SUSE the role uses crmsh and ignores parts of this configuration. Use the crmsh and corosync exports."));
        if (!plan.nodes().isEmpty()) {
            checks.add(inventoryCheck());
        }
        if (plan.clusterName().isBlank()) {
            checks.add(check("Check the cluster name", List.of("ha_cluster_cluster_name | length > 0"), "Set ha_cluster_cluster_name."));
        }
        if (isSbdMissing()) {
            checks.add(check("Check that SBD stays enabled", List.of("ha_cluster_sbd_enabled | d(false) | bool"),
                    "The role would disable SBD. Set ha_cluster_sbd_enabled, ha_cluster_sbd_options and each node's sbd_devices."));
        }
        disabledRemoteNodes().ifPresent(reason -> checks.add(check("Check that remote nodes are enabled", List.of("false"), reason)));
        return checks;
    }

    /// The role would notice a missing secret only after it has changed the cluster, and a placeholder never.
    static Optional<Map<String, Object>> secretsCheck(List<String> variables) {
        List<String> conditions = variables.stream()
                .map("%1$s | d('', true) | string | length > 0 and 'QUORATE-SECRET' not in %1$s | string"::formatted).toList();
        return variables.isEmpty() ? Optional.empty()
                : Optional.of(check("Check the secrets", conditions, "Nothing was changed: a secret has no value. Set its variable."));
    }

    private Map<String, Object> inventoryCheck() {
        List<String> names = plan.nodes().stream().map(Member::name).toList();
        Map<String, Object> check = check("Check the inventory",
                List.of("ansible_play_hosts | length == cluster_nodes | length",
                        NODE_NAME + (nodeOrderMatters() ? " == cluster_nodes[ansible_play_hosts.index(inventory_hostname)]"
                                : " in cluster_nodes")),
                "The play must reach exactly these hosts" + (nodeOrderMatters() ? ", in this order: " : ": ") + String.join(", ", names));
        check.put("vars", map("cluster_nodes", names));
        return check;
    }

    private static Map<String, Object> check(String name, List<String> conditions, String failure) {
        return map("name", name, "any_errors_fatal", true, "ansible.builtin.assert",
                map("that", conditions, "fail_msg", failure, "quiet", true));
    }
}
