package org.quorate.importing.ansible;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.importing.ansible.Play.Task;
import org.quorate.importing.ansible.VariableFile.Owner;
import org.quorate.importing.draft.CibDraft;
import org.quorate.model.ClusterPart;

/// Reports the sources of variables that Ansible uses and Quorate does not read.
record UnreadSources(List<VariableFile> files, Usage usage) {

    private static final List<String> MODULES =
            List.of("include_vars", "include_tasks", "import_tasks", "include", "import_playbook", "add_host", "group_by");
    private static final String ADVICE = " Compare the design with the cluster, or import the output of ha_cluster_info.";
    /// The variables that describe each part, without the prefix `ha_cluster_`.
    private static final Map<ClusterPart, List<String>> VARIABLES = Map.ofEntries(
            Map.entry(ClusterPart.NODE_ATTRIBUTES, List.of("node_options")),
            Map.entry(ClusterPart.PROPERTIES, List.of("cluster_properties")),
            Map.entry(ClusterPart.RESOURCES, List.of("resource_primitives")),
            Map.entry(ClusterPart.FENCE_DEVICES, List.of("resource_primitives")),
            Map.entry(ClusterPart.CONSTRAINTS,
                    List.of("constraints_location", "constraints_colocation", "constraints_order", "constraints_ticket")),
            Map.entry(ClusterPart.FENCING_LEVELS, List.of("stonith_levels")),
            Map.entry(ClusterPart.RESOURCE_DEFAULTS, List.of("resource_defaults")),
            Map.entry(ClusterPart.OPERATION_DEFAULTS, List.of("resource_operation_defaults")),
            Map.entry(ClusterPart.RIGHTS, List.of("acls")), Map.entry(ClusterPart.ALERTS, List.of("alerts")),
            Map.entry(ClusterPart.QUORUM_DEVICES, List.of("quorum")));

    void warn(List<YamlNode> documents) {
        List<Play> plays = Play.in(documents);
        boolean callsRole = plays.stream().anyMatch(play -> play.roleCall().isPresent());
        documents.stream().flatMap(document -> document.items().stream()).forEach(item -> warnOfModule(new Task(item, false, List.of())));
        for (Play play : plays) {
            play.tasks().forEach(this::warnOfModule);
            play.tasksBeforeRole().forEach(this::warnOfFacts);
            if (!callsRole) {
                play.tasks().forEach(task -> task.role().filter(name -> !Play.namesRole(name)).ifPresent(name -> usage.warn(name.line(),
                        "The role %s is not read. If it calls ha_cluster, it can set other values.".formatted(name.text()) + ADVICE)));
            }
            if (!callsRole || play.roleCall().isPresent()) {
                play.variableFiles().forEach(this::warnOfFile);
                play.node().get("vars_prompt").ifPresent(prompts -> prompts.items().forEach(this::warnOfPrompt));
            }
        }
    }

    private void warnOfModule(Task task) {
        for (String module : MODULES) {
            task.arguments(module).ifPresent(arguments -> usage.warn(arguments.line(),
                    "Quorate does not follow %s, which can change the role's variables."
                            .formatted((module + " " + fileIn(arguments)).strip()) + ADVICE));
        }
    }

    private static String fileIn(YamlNode arguments) {
        return arguments.get("file").or(() -> arguments.get("dir")).orElse(arguments).text();
    }

    private void warnOfFacts(Task task) {
        task.arguments("set_fact").filter(facts -> Playbook.hasRoleVariables(facts) || facts.text().contains("ha_cluster"))
                .ifPresent(facts -> usage.warn(facts.line(),
                        "This task sets variables of the role, and only Ansible knows whether it runs for the nodes." + ADVICE));
    }

    private void warnOfFile(YamlNode entry) {
        if (files.stream().noneMatch(file -> file.isOf(Owner.PLAY, entry.text()))) {
            List<String> names = entry.isCollection() ? entry.items().stream().map(YamlNode::text).toList() : List.of(entry.text());
            usage.warn(entry.line(), "The entry %s of vars_files is not followed. Its variables would override the play and the inventory. "
                    .formatted(String.join(" or ", names)) + "Name one file inside the playbook's folder, and import that folder.");
        }
    }

    private void warnOfPrompt(YamlNode prompt) {
        Optional<YamlNode> variable = prompt.get("name").filter(name -> !name.text().endsWith("password"));
        variable.ifPresent(name -> usage.warn(name.line(), "The play asks for %s, and the answer is unknown.".formatted(name.text())
                + ADVICE));
    }

    /// A vault can define any variable. A part is therefore unknown, not empty, if no readable file has one of its variables.
    static void markUnknownParts(Playbook playbook, CibDraft draft) {
        Stream.of(ClusterPart.values()).filter(VARIABLES::containsKey)
                .filter(part -> VARIABLES.getOrDefault(part, List.of()).stream().noneMatch(playbook::defines)).forEach(draft::lacks);
    }
}
