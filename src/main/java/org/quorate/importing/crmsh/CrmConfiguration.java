package org.quorate.importing.crmsh;

import java.util.EnumSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.importing.draft.CibDraft;
import org.quorate.importing.draft.InitialCluster;
import org.quorate.importing.shell.CrmCommandTable;
import org.quorate.importing.shell.ShellLines;
import org.quorate.importing.shell.ShellScript;
import org.quorate.model.ClusterPart;

/// Reads the output of `crm configure show`, a file of crmsh commands, or a shell script that calls `crm`.
public final class CrmConfiguration {

    /// Begins the statement that keeps crmsh from loading an export without Quorate's checks. It is no part of the configuration.
    public static final String STOP = "do-not-load";

    private static final Pattern DEFINITION = Pattern.compile("(?m)^(?:configure +)?"
            + "(?:(?:node|primitive|rsc_template|group|clone|ms|master|bundle|location|colocation|collocation|order|rsc_ticket"
            + "|rsc_defaults|op_defaults|fencing_topology|acl_target|xml) +[^:={\\s]|property +[^:=\\s]+(?::|=| *\\\\$))");

    private CrmConfiguration() {
    }

    /// Whether a text is one of these.
    public static boolean is(String text) {
        return ShellLines.program(text).map("crm"::equals).orElseGet(() -> DEFINITION.matcher(text).find());
    }

    /// Whether it has commands, and is not what crmsh has printed.
    public static boolean hasCommands(String text) {
        return ShellLines.hasClusterChanges(text) || isCommandFile(Statement.split(text, 1));
    }

    /// Whether it may be written by hand. crmsh prints nodes and properties for every cluster, and nobody writes half an object.
    public static boolean mayBeWrittenByHand(String text) {
        List<Statement> statements = Statement.ofListing(text);
        boolean isPrinted = statements.stream().map(Statement::keyword).toList().containsAll(List.of("node", "property"));
        return hasCommands(text) || !(isPrinted || isCutOff(statements));
    }

    private static boolean isCutOff(List<Statement> statements) {
        return !statements.isEmpty() && statements.getLast().isCutOff();
    }

    private static boolean isCommandFile(List<Statement> statements) {
        return statements.stream().map(Statement::keyword).distinct().anyMatch(keyword -> !Loading.isDefinition(keyword)
                && (CrmCommandTable.has(CrmCommandTable.ROOT, keyword) || CrmCommandTable.has(CrmCommandTable.CONFIGURE, keyword)));
    }

    public static CibDraft read(String text) {
        CibDraft draft = new CibDraft();
        CrmObjects objects = run(text, new Shadows(), draft);
        List<Statement> statements = Statement.ofListing(text);
        boolean isCutOff = isCutOff(statements);
        // Every cluster has nodes, which crmsh prints first, and properties, which it prints after the resources and constraints.
        // A file that was written by hand can do without properties if it has a fence device.
        boolean endsEarly = objects.in("crm_config").isEmpty() && !hasFenceDevice(objects);
        boolean isExcerpt = !hasCommands(text) && (objects.in("nodes").isEmpty() || endsEarly);
        if (isCutOff || isExcerpt) {
            EnumSet.complementOf(EnumSet.of(ClusterPart.NODES, ClusterPart.PARAMETERS, ClusterPart.OPERATIONS)).forEach(draft::lacks);
        }
        if (isCutOff) {
            // the last object is incomplete
            ClusterPart.in(ObjectWords.SECTIONS.getOrDefault(statements.getLast().keyword(), "resources")).forEach(draft::lacks);
        }
        if (objects.in("nodes").isEmpty()) {
            draft.lacks(ClusterPart.NODES);
        }
        if (hasCommands(text)) {
            noteUntouched(objects, draft);
        }
        return draft;
    }

    /// Returns the configuration of a cluster after the commands. Bare definitions replace objects, as in `crm configure load update`.
    public static CibDraft apply(String text, InitialCluster cluster) {
        CibDraft draft = new CibDraft();
        Shadows shadows = new Shadows();
        shadows.live().load(cluster);
        CrmObjects objects = run(text, shadows, draft);
        if (!objects.unpredictableMoves().isEmpty()) {
            draft.lacks(ClusterPart.CONSTRAINTS);
        }
        return draft;
    }

    private static CrmObjects run(String text, Shadows shadows, CibDraft draft) {
        StatementLog log = new StatementLog(draft);
        if (ShellLines.hasClusterChanges(text)) {
            ShellScript.commands(text, draft.lines()).forEach(new CrmSession(log, shadows)::run);
        } else if (hasCommands(text)) {
            new CrmSession(log, shadows).runFile(Statement.split(text, 1));
        } else {
            new Loading(shadows.live(), log, false).update(Statement.ofListing(text));
        }
        shadows.uncommitted().forEach((name, change) -> log.warn(change,
                "This change of the shadow CIB %s never reaches the cluster, and is not imported. Add 'cib commit %s'.".formatted(name,
                        name)));
        CrmObjects objects = shadows.live();
        objects.writeTo(draft);
        return objects;
    }

    private static boolean hasFenceDevice(CrmObjects objects) {
        return objects.in("resources").stream().anyMatch(each -> CrmObject.has(each.element(), "class", "stonith"));
    }

    /// Commands do not show the parts of the configuration that they leave alone.
    private static void noteUntouched(CrmObjects objects, CibDraft draft) {
        Stream.of("crm_config", "nodes", "resources", "constraints", CrmObject.TOPOLOGY, "tags", "rsc_defaults", "op_defaults")
                .filter(section -> !objects.hasUsed(section)).forEach(section -> ClusterPart.in(section).forEach(draft::lacks));
        if (!hasFenceDevice(objects)) {
            draft.lacks(ClusterPart.FENCE_DEVICES);
        }
        if (!objects.unpredictableMoves().isEmpty()) {
            draft.lacks(ClusterPart.CONSTRAINTS);
        }
    }
}
