package org.quorate.importing;

import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.designfile.DesignText;
import org.quorate.importing.ansible.HaClusterVariables;
import org.quorate.importing.ansible.InventoryText;
import org.quorate.importing.ansible.VariableFile;
import org.quorate.importing.crmsh.CrmConfiguration;
import org.quorate.importing.pcs.ClusterConfig;
import org.quorate.importing.pcs.PcsConfig;
import org.quorate.importing.pcs.PcsJson;
import org.quorate.importing.pcs.PcsStatus;
import org.quorate.importing.shell.ShellLines;
import org.quorate.importing.survey.Domain;
import org.quorate.importing.survey.MachineText;

/// What a text is, seen from its content and never from its name.
public enum Form {
    /// a design of Quorate
    DESIGN,
    /// XML; whether it is a usable CIB is seen when it is read
    CIB,
    /// one or several sections of a CIB
    SECTIONS,
    /// `pcs config` or a part of it
    PCS,
    /// what `pcs ... --output-format=json` prints
    PCS_JSON,
    /// a list of pcs commands
    PCS_COMMANDS,
    /// `pcs status --full`
    PCS_STATUS,
    /// variables of Ansible's role ha_cluster
    HA_CLUSTER,
    /// an Ansible inventory or one of its variable files, which adds hosts or variables to a playbook
    INVENTORY,
    /// `crm configure show`
    CRMSH,
    /// corosync.conf, or what `pcs cluster config` prints of it
    COROSYNC,
    /// the settings of sbd, or what a node says of its machine and programs
    SURVEY, EMPTY, UNKNOWN;

    private static final Pattern COROSYNC_SECTION = Pattern.compile("(?m)^[ \\t]*+(?:totem|nodelist|quorum)\\s*\\{");

    public static Form of(String text) {
        int start = 0;
        while (start < text.length() && isBlank(text.charAt(start))) {
            start++;
        }
        if (start == text.length()) {
            return EMPTY;
        } else if (VariableFile.isLabelled(text)) {
            return HaClusterVariables.is(text) ? HA_CLUSTER : INVENTORY;
        } else if (text.charAt(start) == '<') {
            return Domain.is(text) ? SURVEY : Sections.is(text) ? SECTIONS : CIB;
        } else if (DesignText.looksLikeDesign(text)) {
            return DESIGN;
        } else if (InventoryText.is(text)) {
            return INVENTORY;
        } else if (HaClusterVariables.isDocument(text)) {
            return HA_CLUSTER;
        }
        // a script may contain any other form in a here-document, and a playbook may contain commands
        Optional<String> program = ShellLines.program(text);
        if (program.isPresent() && !HaClusterVariables.is(text) && (!PcsConfig.is(text) || text.contains("<<"))) {
            return program.get().equals("pcs") ? PCS_COMMANDS : CRMSH;
        }
        if (COROSYNC_SECTION.matcher(text).find() || ClusterConfig.is(text)) {
            return COROSYNC;
        }
        if (PcsJson.is(text)) {
            return PCS_JSON;
        }
        if (HaClusterVariables.is(text)) {
            return HA_CLUSTER;
        }
        if (PcsConfig.is(text)) {
            return PCS;
        }
        if (CrmConfiguration.is(text)) {
            return CRMSH;
        }
        return PcsStatus.is(text) ? PCS_STATUS : MachineText.essence(text).isEmpty() ? UNKNOWN : SURVEY;
    }

    /// Whether a text builds a cluster: commands and variables do, and what a tool has printed of one does not.
    public static boolean builds(String text) {
        Form form = of(text);
        return form == PCS_COMMANDS || form == HA_CLUSTER || form == CRMSH && CrmConfiguration.mayBeWrittenByHand(text);
    }

    private static boolean isBlank(char c) {
        return c == ' ' || c == '\n' || c == '\r' || c == '\t';
    }

    /// Whether it says something of a cluster that exists.
    public boolean isOfCluster() {
        return isConfiguration() || this == COROSYNC || isSupplement();
    }

    /// Whether it only adds to another file.
    public boolean isSupplement() {
        return this == SURVEY || this == INVENTORY;
    }

    /// Whether it says what a CIB says.
    public boolean isConfiguration() {
        return this == CIB || isListing();
    }

    /// Whether a tool prints it for people to read; a CIB says more.
    public boolean isListing() {
        return this == PCS || this == PCS_JSON || this == HA_CLUSTER || this == CRMSH || isLastResort();
    }

    /// Whether it gives way to another form beside it, which says more.
    boolean isLastResort() {
        return this == SECTIONS || this == PCS_COMMANDS || this == PCS_STATUS;
    }
}
