package org.quorate.report;

import static org.quorate.export.pcs.command.ShellQuoting.word;

import org.quorate.analysis.Facts;

/// What people type on a cluster: with pcs, or with crmsh where that is at home.
///
/// Source: pcs(8) 0.11; crm(8) 4.4
record ClusterCommands(boolean crmsh) {

    static ClusterCommands of(Facts facts) {
        return new ClusterCommands(facts.software().usesCrmsh());
    }

    String tool() {
        return crmsh ? "crmsh" : "pcs";
    }

    String status() {
        return crmsh ? "crm status full" : "pcs status --full";
    }

    String fence(String node) {
        return crmsh ? "crm node fence " + word(node) : "pcs stonith fence " + word(node);
    }

    String confirmFencing(String node) {
        return crmsh ? "stonith_admin --confirm " + word(node) : "pcs stonith confirm " + word(node);
    }

    String cleanUp() {
        return crmsh ? "crm resource cleanup" : "pcs resource cleanup";
    }

    String standby(String node, boolean on) {
        return crmsh ? "crm node %s %s".formatted(on ? "standby" : "online", word(node))
                : "pcs node %s %s".formatted(on ? "standby" : "unstandby", word(node));
    }

    String maintenance(String node, boolean on) {
        return crmsh ? "crm node %s %s".formatted(on ? "maintenance" : "ready", word(node))
                : "pcs node %s %s".formatted(on ? "maintenance" : "unmaintenance", word(node));
    }

    String start(String node) {
        return crmsh ? "crm cluster start " + word(node) : "pcs cluster start " + word(node);
    }

    String stop(String node) {
        return crmsh ? "crm cluster stop " + word(node) : "pcs cluster stop " + word(node);
    }
}
