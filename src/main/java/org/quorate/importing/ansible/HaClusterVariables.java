package org.quorate.importing.ansible;

import java.util.Set;
import java.util.regex.Pattern;
import org.quorate.importing.draft.CibDraft;
import org.quorate.model.ClusterPart;

/// Reads the variables of the role from playbooks, inventories, variable files, or what `ha_cluster_info` exports.
public final class HaClusterVariables {

    private static final Pattern KEY = Pattern.compile("(?m)^[ \\t-]*[\"']?ha_cluster(?:_\\w+)?[\"']?:");

    private HaClusterVariables() {
    }

    /// Whether a text has such variables.
    public static boolean is(String text) {
        return KEY.matcher(text).find();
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
        Playbook playbook = new Playbook(documents.roots(), usage);
        usage.attempt(Set.of(), () -> draft.name(playbook.variable("cluster_name").text()));
        Members members = new Members(playbook, new ClusterHosts(documents.roots(), playbook, usage), usage);
        if (members.names().isEmpty()) {
            draft.lacks(ClusterPart.NODES);
        }
        usage.attempt(Set.of(ClusterPart.FENCE_DEVICES), () -> members.sbd().ifPresent(draft::sbd));
        usage.attempt(Set.of(ClusterPart.QUORUM_DEVICES), () -> draft.corosync(members.corosyncConf(draft.name(), draft.sbd())));
        new RoleTasks(playbook, usage).run(members, draft);
        playbook.warnOfUnknownVariables();
        usage.finish(documents, text);
        return draft;
    }
}
