package org.quorate.advice.recovery;

import static org.quorate.export.pcs.command.ShellQuoting.word;

import org.quorate.analysis.Facts;

/// What people type on a cluster: with pcs, or with crmsh where that is at home.
///
/// Source: pcs(8) 0.11; crm(8) 4.4
public record ClusterCommands(boolean crmsh) {

    public static ClusterCommands of(Facts facts) {
        return new ClusterCommands(facts.software().usesCrmsh());
    }

    public String tool() {
        return crmsh ? "crmsh" : "pcs";
    }

    public String status() {
        return crmsh ? "crm status full" : "pcs status --full";
    }

    public String fence(String node) {
        return crmsh ? "crm node fence " + word(node) : "pcs stonith fence " + word(node);
    }

    public String confirmFencing(String node) {
        return crmsh ? "stonith_admin --confirm " + word(node) : "pcs stonith confirm " + word(node);
    }

    public String cleanUp() {
        return crmsh ? "crm resource cleanup" : "pcs resource cleanup";
    }

    String clear(String resource) {
        return (crmsh ? "crm resource clear " : "pcs resource clear ") + word(resource);
    }

    String remove(String constraint) {
        return (crmsh ? "crm configure delete " : "pcs constraint remove ") + word(constraint);
    }

    String enableDevice(String device) {
        return (crmsh ? "crm resource start " : "pcs stonith enable ") + word(device);
    }

    public String standby(String node, boolean on) {
        return crmsh ? "crm node %s %s".formatted(on ? "standby" : "online", word(node))
                : "pcs node %s %s".formatted(on ? "standby" : "unstandby", word(node));
    }

    public String maintenance(String node, boolean on) {
        return crmsh ? "crm node %s %s".formatted(on ? "maintenance" : "ready", word(node))
                : "pcs node %s %s".formatted(on ? "maintenance" : "unmaintenance", word(node));
    }

    public String start(String node) {
        return crmsh ? "crm cluster start " + word(node) : "pcs cluster start " + word(node);
    }

    public String stop(String node) {
        return crmsh ? "crm cluster stop " + word(node) : "pcs cluster stop " + word(node);
    }
}
