package org.quorate.importing.ansible;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.importing.draft.CibDraft;
import org.quorate.model.ClusterPart;

/// Reads the variables of the role from playbooks, inventories, variable files, or what `ha_cluster_info` exports.
public final class HaClusterVariables {

    /// In Quorate's playbooks, lists the cluster properties that a task after the role resets. They are no part of the design.
    public static final String TEMPORARY_PROPERTIES = "quorate_temporary_properties";

    /// Source: linux-system-roles/ha_cluster defaults/main.yml
    private static final String DEFAULT_NAME = "my-cluster";
    private static final Pattern KEY = Pattern.compile("(?m)^[ \\t-]*+[\"']?ha_cluster(?:_\\w+)?[\"']?:");
    private static final Pattern ROLE = Pattern.compile("system[-_]roles\\.ha_cluster\\b");

    private HaClusterVariables() {
    }

    /// Whether a text has such variables.
    public static boolean is(String text) {
        return KEY.matcher(text).find();
    }

    /// Whether the whole text is YAML that has such variables or uses the role. Commands and files in it then belong to its tasks.
    public static boolean isDocument(String text) {
        if (!text.contains("ha_cluster") || !is(text) && !ROLE.matcher(text).find()) {
            return false;
        }
        try {
            List<YamlNode> roots = YamlDocuments.parse(text).roots();
            return roots.stream().allMatch(root -> root.isNull() || !root.entries().isEmpty() || !root.items().isEmpty())
                    && (is(text) || Playbook.hasPlay(roots));
        } catch (UnreadableException notYaml) {
            return false;
        }
    }

    /// Whether the text is a playbook that uses the role, but sets none of its variables.
    public static boolean isBarePlaybook(String text) {
        return !is(text) && isDocument(text) && !new Playbook(YamlDocuments.parse(text).roots(), new Usage(new CibDraft())).hasVariables();
    }

    /// Returns a bare playbook with the same lines, but no longer recognised as one.
    public static String withoutRole(String playbook) {
        return ROLE.matcher(playbook).replaceAll("role");
    }

    /// Returns the files that the plays of a text name in `vars_files`, as they are written. Lists of alternatives are omitted.
    public static List<String> variableFiles(String text) {
        try {
            return Play.in(YamlDocuments.parse(text).roots()).stream().flatMap(play -> play.variableFiles().stream())
                    .filter(name -> !name.isCollection() && !Templates.isTemplate(name)).map(YamlNode::text).toList();
        } catch (UnreadableException notYaml) {
            return List.of();
        }
    }

    public static CibDraft read(String text) {
        CibDraft draft = new CibDraft();
        Usage usage = new Usage(draft);
        YamlDocuments documents;
        try {
            documents = YamlDocuments.parse(text);
        } catch (UnreadableException malformed) {
            usage.rejectAll(malformed, text);
            return draft;
        }
        List<YamlNode> roots = new ArrayList<>(documents.roots());
        List<VariableFile> files = VariableFile.takeFrom(roots);
        List<List<YamlNode>> scopes = scopesOfNodes(roots, files);
        List<YamlNode> used = new ArrayList<>(roots);
        boolean hasUnusedVariables = false;
        for (VariableFile file : files) {
            if (scopes.stream().anyMatch(ofNode -> ofNode.contains(file.variables()))) {
                used.add(file.variables());
            } else if (Playbook.hasRoleVariables(file.variables()) && !Playbook.removesCluster(file.variables())) {
                hasUnusedVariables = true;
                usage.warn(file.variables().line(), "This file is not imported, because it applies to no known cluster node.");
            }
        }
        Playbook playbook = new Playbook(used, scopes.isEmpty() ? List.of() : scopes.getFirst(), usage);
        if ((!is(text) || hasUnusedVariables) && !playbook.hasVariables()) {
            usage.rejectAll(new UnreadableException(1, "The playbook has no ha_cluster variables. Add the file that defines them."), text);
            return draft;
        }
        usage.attempt(Set.of(), () -> draft.name(playbook.variable("cluster_name").text()));
        Members members = new Members(playbook, new ClusterHosts(roots, files, playbook, usage), usage);
        if (members.names().isEmpty()) {
            draft.lacks(ClusterPart.NODES);
        }
        // A file of variables without a play or hosts may be one of several, so what it omits is unknown.
        boolean usesDefaults = Playbook.hasPlay(documents.roots()) || !members.names().isEmpty();
        if (usesDefaults && !playbook.variable("cluster_name").exists()) {
            draft.name(DEFAULT_NAME);
        }
        usage.attempt(Set.of(ClusterPart.FENCE_DEVICES), () -> members.sbd().ifPresent(draft::sbd));
        usage.attempt(Set.of(ClusterPart.QUORUM_DEVICES), () -> {
            if (usesDefaults || members.configuresCorosync()) {
                draft.corosync(members.corosyncConf(draft.name(), draft.sbd()));
            }
        });
        new RoleTasks(playbook, usage, Playbook.hasPlay(documents.roots())).run(members, draft);
        if (!scopes.isEmpty() && scopes.getFirst().stream().anyMatch(VariableFile::isVault)) {
            UnreadSources.markUnknownParts(playbook, draft);
        }
        new UnreadSources(files, usage).warn(roots);
        playbook.warnOfUnknownVariables();
        usage.finish(documents, text);
        return draft;
    }

    /// The nodes decide which files apply, so they are found first. The real reading reports the problems.
    private static List<List<YamlNode>> scopesOfNodes(List<YamlNode> roots, List<VariableFile> files) {
        Usage unreported = new Usage(new CibDraft());
        List<YamlNode> all = Stream.concat(roots.stream(), files.stream().map(VariableFile::variables)).toList();
        return new ClusterHosts(roots, files, new Playbook(all, unreported), unreported).scopes();
    }
}
