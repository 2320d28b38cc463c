package org.quorate.importing.draft;

/// The reason why a line of the input is not used, although it is no error. A line with several reasons is listed under the first.
public enum SkipReason {
    PAGER("prompt of a pager"),
    COMMENT("comment"),
    COMMENTED_COMMAND("pcs or crm command that is commented out"),
    HARMLESS_COMMAND("command that does not change the cluster configuration"),
    BEFORE_SETUP("unknown command before the cluster is set up"),
    FAILED_COMMAND("command that failed"),
    COMMAND_BESIDE_LISTING("command beside a listing, which is read instead"),
    SUPERSEDED("superseded by another listing in the text"),
    REPEATED("repeats other lines"),
    INCOMPLETE_OBJECT("object that pcs prints incompletely"),
    STATUS("cluster status, such as where resources run"),
    NOT_CONFIGURATION("not part of the cluster configuration"),
    COMMAND_OUTPUT("command output"),
    TEXT("text that is neither a command nor configuration"),
    EDITS_COROSYNC_CONF("edits corosync.conf, so its settings are unknown"),
    EDITS_SBD_SETTINGS("edits the SBD settings, so they are unknown");

    private final String description;

    SkipReason(String description) {
        this.description = description;
    }

    public String description() {
        return description;
    }
}
