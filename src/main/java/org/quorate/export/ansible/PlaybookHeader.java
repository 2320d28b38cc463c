package org.quorate.export.ansible;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Remote;
import org.quorate.export.pcs.command.PcsPlan;
import org.quorate.export.pcs.command.PcsPlan.Part;
import org.quorate.model.Nv;
import org.quorate.text.Names;

/// Says what a run of the playbook erases, what must be prepared, and how to start it.
///
/// @param rest            the steps that the role does not carry out
/// @param initialDefaults the resource defaults of the distribution, which the playbook sets although the design does not
record PlaybookHeader(Facts facts, PcsPlan plan, List<Part> rest, boolean setsWatchdogTimeout, List<Nv> initialDefaults) {

    List<String> sentences(AnsibleText text) {
        List<String> sentences = new ArrayList<>(erased());
        sentences.addAll(prepared());
        sentences.add("ansible-playbook -i INVENTORY THIS-FILE, where INVENTORY lists the cluster nodes in this order: "
                + plan.nodes().stream().map(PcsPlan.Member::name).collect(Collectors.joining(", ")));
        sentences.add("The role assigns node ids in inventory order. The ids can decide which partition keeps quorum.");
        sentences.add("For the RHEL family. On SUSE the role uses crmsh and ignores parts of this configuration, so the play stops there.");
        sentences.add("Variables to keep in a vault: ha_cluster_hacluster_password"
                + text.variablesToSupply().stream().map(name -> ", " + name).collect(Collectors.joining()));
        return sentences;
    }

    /// Source: tasks/shell_pcs/create-and-push-cib.yml and cluster-start-and-reload.yml of linux-system-roles/ha_cluster 1.32.1
    private List<String> erased() {
        List<String> sentences = new ArrayList<>(List.of(
                "The role erases each resource, constraint, property, default, node attribute, fencing level, tag, alert and ACL that this "
                        + "playbook does not list.",
                "The play stops before any change if that would end standby, maintenance mode, a ban, or another setting of an operator.",
                "The role replaces corosync.conf and the SBD settings. If they change, it restarts the whole cluster."));
        if (!initialDefaults.isEmpty()) {
            sentences.add("The role also erases the distribution's resource defaults, so the playbook sets them again: "
                    + initialDefaults.stream().map(pair -> pair.name() + "=" + pair.text().orElse("")).collect(Collectors.joining(", ")));
        }
        if (setsWatchdogTimeout) {
            sentences.add("The role disables watchdog fencing, so the play refuses a cluster with running services. "
                    + "New services stay stopped until it has set " + WatchdogTimeout.PROPERTY + ". Run an interrupted play again.");
        }
        List<String> added = rest.stream().filter(part -> !part.steps().stream().allMatch(WatchdogTimeout::isSetBy)).map(Part::title)
                .distinct().toList();
        if (!added.isEmpty()) {
            sentences.add("The role has no variables for some or all of these, so a task after the role adds them: "
                    + String.join("; ", added) + ".");
            sentences.add("Each run of the role briefly removes what that task adds. "
                    + "For resources and constraints, the play therefore refuses a cluster with running services.");
        }
        sentences.add("The role fails on a cluster that has remote or guest nodes, so the play stops there before any change."
                + (facts.remotes().isEmpty() ? "" : " Make later changes with the pcs export."));
        return sentences;
    }

    private List<String> prepared() {
        List<String> sentences = new ArrayList<>(List.of("The playbook opens no ports, and installs only the cluster's packages. "
                + "First prepare each machine with the script of 'quorate export --format hosts'."));
        if (!facts.remotes().isEmpty()) {
            sentences.add("The play adds %s only after port and key work there. Otherwise it stops, and leaves the cluster running."
                    .formatted(names(facts.remotes())));
            sentences.add("Then copy /etc/pacemaker/authkey from a cluster node, start pacemaker_remote there, and run the play again. "
                    + "Or install a key beforehand, and name its file in ha_cluster_pacemaker_key_src.");
        }
        List<Remote> disabled = facts.remotes().stream().filter(remote -> Join.isDisabledGuest(facts, remote)).toList();
        if (!disabled.isEmpty()) {
            sentences.add("The key of a guest node whose VM is disabled cannot be checked. Install it before you enable the VM: "
                    + names(disabled));
        }
        plan.setup().flatMap(PcsPlan.Setup::device).ifPresent(device -> sentences.add(
                "corosync-qnetd and pcsd must already be running on %s. The role's ha_cluster_qnetd variable sets them up."
                        .formatted(device.host())));
        return sentences;
    }

    private static String names(List<Remote> remotes) {
        return Names.listed(remotes.stream().map(remote -> remote.node().name()).toList(), 10);
    }
}
