package org.quorate.importing.ansible;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.importing.ansible.VariableFile.Owner;

/// Finds the variables that a play gives to the role, in the order of Ansible's precedence.
///
/// Source: Ansible, "Understanding variable precedence"; compared with ansible-playbook 2.14
record Play(YamlNode node) {

    /// In the order in which they run.
    private static final List<String> SECTIONS = List.of("pre_tasks", "roles", "tasks", "post_tasks");
    private static final List<String> BLOCK_SECTIONS = List.of("block", "rescue", "always");

    /// A task, or an entry of `roles`.
    ///
    /// @param blockVariables of the blocks around it, innermost first
    record Task(YamlNode node, boolean isInRoles, List<YamlNode> blockVariables) {

        /// Returns the arguments of a module, which can be written with or without its collection.
        Optional<YamlNode> arguments(String module) {
            return Stream.of("", "ansible.builtin.", "ansible.legacy.").flatMap(prefix -> node.get(prefix + module).stream()).findFirst();
        }

        Optional<YamlNode> role() {
            return isInRoles ? Optional.of(node.get("role").or(() -> node.get("name")).orElse(node))
                    : arguments("include_role").or(() -> arguments("import_role")).map(role -> role.get("name").orElse(role));
        }

        boolean configuresCluster() {
            return role().filter(Play::namesRole).isPresent() && !Playbook.removesCluster(node)
                    && node.get("vars").filter(Playbook::removesCluster).isEmpty();
        }
    }

    static List<Play> in(List<YamlNode> documents) {
        return documents.stream().flatMap(document -> document.items().stream()).filter(item -> item.get("hosts").isPresent())
                .map(Play::new).toList();
    }

    static boolean namesRole(YamlNode name) {
        return name.text().matches("(?:name=)?(?:\\S*[./])?ha_cluster");
    }

    List<Task> tasks() {
        List<Task> tasks = new ArrayList<>();
        for (String section : SECTIONS) {
            node.get(section).ifPresent(list -> addTasks(list, section.equals("roles"), List.of(), tasks));
        }
        return tasks;
    }

    private static void addTasks(YamlNode list, boolean isInRoles, List<YamlNode> blockVariables, List<Task> tasks) {
        for (YamlNode item : list.items()) {
            if (item.get("block").isEmpty()) {
                tasks.add(new Task(item, isInRoles, blockVariables));
                continue;
            }
            List<YamlNode> inner = Stream.concat(item.get("vars").stream(), blockVariables.stream()).toList();
            BLOCK_SECTIONS.forEach(section -> item.get(section).ifPresent(block -> addTasks(block, false, inner, tasks)));
        }
    }

    /// Each call replaces the whole configuration, so the last one counts.
    Optional<Task> roleCall() {
        return tasks().reversed().stream().filter(Task::configuresCluster).findFirst();
    }

    /// Returns all tasks if the play does not call the role itself.
    List<Task> tasksBeforeRole() {
        List<Task> tasks = tasks();
        return roleCall().map(call -> tasks.subList(0, tasks.lastIndexOf(call))).orElse(tasks);
    }

    /// Returns the entries of `vars_files`. A list among them names alternatives.
    List<YamlNode> variableFiles() {
        return node.get("vars_files").filter(files -> !files.isNull()).map(files -> files.isCollection() ? files.items() : List.of(files))
                .orElse(List.of());
    }

    /// Returns the mappings of variables, the strongest first. All of them override the inventory.
    List<YamlNode> scopes(List<VariableFile> files) {
        List<YamlNode> scopes = new ArrayList<>();
        Optional<Task> call = roleCall();
        call.filter(Task::isInRoles).ifPresent(entry -> scopes.add(entry.node()));
        Optional<Task> include = call.filter(task -> task.arguments("include_role").isPresent());
        include.flatMap(task -> task.node().get("vars")).ifPresent(scopes::add);
        tasksBeforeRole().reversed().forEach(task -> task.arguments("set_fact").ifPresent(scopes::add));
        call.filter(_ -> include.isEmpty()).flatMap(task -> task.node().get("vars")).ifPresent(scopes::add);
        call.ifPresent(task -> scopes.addAll(task.blockVariables()));
        for (YamlNode name : variableFiles().reversed()) {
            files.stream().filter(file -> file.isOf(Owner.PLAY, name.text())).forEach(file -> scopes.add(file.variables()));
        }
        node.get("vars").ifPresent(scopes::add);
        return scopes;
    }
}
