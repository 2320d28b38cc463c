package org.quorate.export.ansible;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Remote;
import org.quorate.cib.SecretPlaceholder;
import org.quorate.export.pcs.ScriptSnippet;
import org.quorate.export.pcs.StoredPasswords;
import org.quorate.export.pcs.command.PcsPlan.Part;
import org.quorate.export.pcs.command.PcsPlanner;
import org.quorate.export.pcs.command.PcsVersion;
import org.quorate.export.pcs.command.Roles;
import org.quorate.export.pcs.command.ScriptText;
import org.quorate.export.pcs.command.Secrets;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.export.pcs.command.Spelling;
import org.quorate.export.pcs.command.Step;
import org.quorate.importing.ansible.HaClusterVariables;
import org.quorate.model.Cluster;
import org.quorate.model.ElementId;
import org.quorate.model.Value;

/// Writes the tasks that add what the role has no variables for. Each task changes the CIB in one step.
///
/// @param rest the steps that the role does not carry out
record CibTasks(Facts facts, List<Part> rest, List<Join> joins, PcsVersion version, StoredPasswords stored) {
    private static final String GUEST_OPTION = "CIB_file=work.xml crm_resource --resource=%s --meta %s";

    /// The watchdog timeout comes first, so that no failure of another task leaves watchdog fencing off.
    /// Other properties come with it, because the order of their sets counts.
    List<Object> tasks() {
        List<Object> tasks = new ArrayList<>();
        boolean setsTimeout = !parts(WatchdogTimeout::isSetBy).isEmpty();
        Predicate<Step> isFirst = step -> setsTimeout && WatchdogTimeout.addsProperties(step);
        Cluster cluster = facts.topology().cluster();
        task("Set the watchdog timeout", parts(isFirst), WatchdogTimeout.release(cluster)).ifPresent(task -> {
            task.put("vars", Map.of(HaClusterVariables.TEMPORARY_PROPERTIES,
                    List.copyOf(WatchdogTimeout.temporaryProperties(cluster).keySet())));
            tasks.add(task);
        });
        task("Add settings that the role does not support", parts(step -> !isFirst.test(step) && stage(step) == 0),
                guestOptions(0)).ifPresent(tasks::add);
        for (int stage : IntStream.rangeClosed(1, joins.size()).toArray()) {
            tasks.add(joins.get(stage - 1).check(facts));
            task("Add the remote and guest nodes, and what needs them", parts(step -> stage(step) == stage), guestOptions(stage))
                    .ifPresent(tasks::add);
        }
        return tasks;
    }

    /// Returns the number of the join that creates an object, or 0 if it is created before the first.
    static int stage(List<Join> joins, ElementId object) {
        return stageOfFirst(joins, join -> join.objects().contains(object));
    }

    private int stage(Step step) {
        if (step.addsGuest()) {
            return stageOfFirst(joins, join -> join.nodes().stream().anyMatch(node -> step.from().contains(node.resource().id())));
        }
        return step.from().stream().mapToInt(object -> stage(joins, object)).max().orElse(0);
    }

    private static int stageOfFirst(List<Join> joins, Predicate<Join> test) {
        return IntStream.range(0, joins.size()).filter(index -> test.test(joins.get(index))).findFirst().orElse(-1) + 1;
    }

    /// A VM that is created from XML would be a guest node at once. It therefore lacks `remote-node` until it has been checked.
    private List<String> guestOptions(int stage) {
        List<Step> additions = parts(Step::addsGuest).stream().flatMap(part -> part.steps().stream()).toList();
        List<String> lines = new ArrayList<>();
        for (Remote guest : facts.remotes().stream().filter(Join::isGuest).toList()) {
            ElementId vm = guest.resource().id();
            if (additions.stream().anyMatch(step -> step.from().contains(vm))) {
                continue;
            }
            String resource = ShellQuoting.word(guest.resource().name());
            if (stage == stage(joins, vm)) {
                lines.add(GUEST_OPTION.formatted(resource, "--delete-parameter=remote-node"));
            }
            if (stage == stageOfFirst(joins, join -> join.nodes().contains(guest))) {
                lines.add(GUEST_OPTION.formatted(resource,
                        "--set-parameter=remote-node --parameter-value=" + ShellQuoting.word(guest.node().name())));
            }
        }
        return lines;
    }

    private List<Part> parts(Predicate<Step> selected) {
        return rest.stream().map(part -> part.withSteps(part.steps().stream().filter(selected).toList()))
                .filter(part -> !part.steps().isEmpty()).toList();
    }

    private Optional<Map<String, Object>> task(String name, List<Part> parts, List<String> lastCommands) {
        if (parts.isEmpty() && lastCommands.isEmpty()) {
            return Optional.empty();
        }
        Secrets secrets = PcsPlanner.secrets(parts);
        ScriptText script = new ScriptText();
        script.lines("""
                umask 077
                cd "$(mktemp -d)"
                trap 'rm -rf "$PWD"' EXIT
                cibadmin --query >before.xml
                cp before.xml work.xml""");
        if (version.hasRoleVariables()) {
            Roles.VARIABLES.forEach(script::line);
        }
        secrets.variables().forEach((secret, variable) -> script.line(stored.text(secret).isPresent()
                ? "IFS= read -r %1$s; printf -v %1$s %%b \"$%1$s\"".formatted(variable)
                : "IFS= read -r " + variable));
        script.parts(parts, Spelling.excerpt(version), "");
        lastCommands.forEach(script::line);
        if (!secrets.names().isEmpty()) {
            script.lines("\n" + ScriptSnippet.read("pcs/fill-secrets.bash"));
            script.line("fill_secrets work.xml " + String.join(" ", secrets.assignments()));
        }
        script.lines("""

                crm_diff --no-version --original before.xml --new work.xml >diff.xml || [[ $? == 1 ]]
                if [[ -s diff.xml ]]; then cibadmin --patch --xml-file diff.xml; fi""");
        List<String> commands = List.of(script.result(List.of()).text());
        if (secrets.names().isEmpty()) {
            return Optional.of(ShellTask.of(name, commands, "run_once", true));
        }
        // Ansible would put an environment on a command line, as it does with the script.
        String lines = secrets.variables().keySet().stream().map(this::inputLine).collect(Collectors.joining("\n"));
        return Optional.of(ShellTask.of(name, commands, "run_once", true, "no_log", true, "args", Map.of("stdin", lines)));
    }

    /// A stored text is escaped for printf, because Jinja evaluates the input.
    private String inputLine(String secret) {
        return stored.text(secret).map(text -> text.replace("\\", "\\\\").replace("{", "\\x7b"))
                .orElse(SecretPlaceholder.of(new Value.Secret(secret)));
    }
}
