package org.quorate.export.deployment;

import java.util.List;
import java.util.stream.Collectors;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.preparation.HostRole;
import org.quorate.analysis.preparation.PreparedHost;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.text.Folds;

/// Machines on which a step does the same.
record MachineGroup(List<PreparedHost> hosts) {

    MachineGroup only(HostRole... roles) {
        return new MachineGroup(hosts.stream().filter(host -> List.of(roles).contains(host.role())).toList());
    }

    boolean isEmpty() {
        return hosts.isEmpty();
    }

    boolean has(HostRole role) {
        return hosts.stream().anyMatch(host -> host.role() == role);
    }

    PreparedHost firstClusterNode() {
        return hosts.stream().filter(host -> host.role() == HostRole.CLUSTER_NODE).findFirst().orElseThrow();
    }

    String onFirstClusterNode() {
        return "As root on " + firstClusterNode().name();
    }

    String onEach() {
        List<String> names = hosts.stream().map(PreparedHost::name).distinct().toList();
        return (names.size() == 1 ? "As root on " : "As root on each of ") + Folds.names(names, ", ");
    }

    /// Returns a loop that runs a command with each machine in `$host`.
    ///
    /// @param listFile is added to `files` if the machines are many
    String loop(String command, String listFile, DeploymentFiles files) {
        List<String> names = hosts.stream().map(MachineGroup::sshName).distinct().toList();
        if (names.size() <= Folds.MOST_LISTED) {
            String words = ShellQuoting.words(names);
            return "for host in %s; do %s; done".formatted(words, command);
        }
        files.add(listFile, names.stream().map(name -> ShellQuoting.comment(name) + "\n").collect(Collectors.joining()));
        return "while read -ru 3 host; do %s; done 3<%s".formatted(command, listFile);
    }

    /// Prefers a host name, because the addresses of a cluster are often on a private network.
    private static String sshName(PreparedHost host) {
        if (host.role() == HostRole.CLUSTER_NODE) {
            return host.name();
        }
        return host.addresses().stream().filter(address -> !Addresses.isNumeric(address)).findFirst().orElse(host.name());
    }
}
