package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;

/// An import takes the value that ansible-playbook gives to the role, or warns of the source that it does not follow.
class AnsiblePrecedenceTest {
    private static final String ROLE = "linux-system-roles.ha_cluster";
    private static final String PLAY = "- hosts: db\n  gather_facts: false\n";
    private static final String HOSTS = "db: {hosts: {fir1: , fir2: }}\n";

    @TempDir
    Path folder;

    private void write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(folder.resolve(name), text);
    }

    private static Answer imported(Path folder) {
        return Answer.typing("", "import", folder.toString(), "-o", "-");
    }

    /// Runs a role that only prints an expression, and returns the value of each call.
    private List<String> seenByRole(String expression, Path inventory, List<String> playbooks) throws IOException {
        write("roles/" + ROLE + "/tasks/main.yml", "- {debug: {msg: 'seen={{ %s }}'}, run_once: true}\n".formatted(expression));
        List<String> command = new ArrayList<>(List.of("LC_ALL=C.UTF-8", "ANSIBLE_HOME=" + folder, "ANSIBLE_ROLES_PATH=" + folder.resolve(
                "roles"),
                RealTool.require("ansible-playbook").program().toString(), "--connection=local", "--inventory=" + inventory));
        command.addAll(playbooks);
        Outcome outcome = RealTool.require("env").run(folder, command);
        assertThat(outcome.exit()).as(outcome.said()).isZero();
        return Pattern.compile("seen=([\\w-]+)").matcher(outcome.output()).results().map(match -> match.group(1)).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"vars-files", "group-priority", "group-depth", "role-parameter"})
    void theImportHasTheValueOfAnsible(String name) throws IOException {
        Path source = Path.of("src/test/resources/cases/upstream", name).toAbsolutePath();
        Answer answer = imported(source);
        assertThat(answer.out()).as(answer.err()).contains("no-quorum-policy: ignore");
        assertThat(answer.err()).doesNotContain("more than once", "not followed");
        assertThat(seenByRole("ha_cluster_cluster_properties[0].attrs[0].value", source.resolve("hosts.yml"),
                List.of(source.resolve("site.yml").toString()))).containsExactly("ignore");
    }

    /// Each play has places that are neighbours in the precedence. Facts outlast a play, so the plays that set them come last.
    @Test
    void thePlacesInAPlayOverrideEachOtherAsInAnsible() throws IOException {
        String fact = "pre_tasks: [{set_fact: {NAME: fact}}]\n";
        List<String> plays = List.of("vars_files: [more/first.yml]\nvars: {NAME: play}\nroles: [ROLE]",
                "vars_files: [more/first.yml, ./more/second.yml]\nroles: [ROLE]",
                "roles: [{role: ROLE, vars: {NAME: entry}}]\nvars_files: more/first.yml",
                "roles: [{role: ROLE, NAME: parameter, vars: {NAME: entry}}]",
                "roles: [{role: ROLE, which: parameter}]\nvars: {NAME: '{{ which }}', which: play}",
                "tasks: [{block: [{import_role: {name: ROLE}}], vars: {NAME: block}}]\nvars_files: [more/first.yml]",
                "tasks: [{block: [{import_role: {name: ROLE}, vars: {NAME: task}}], vars: {NAME: block}}]",
                "vars: {NAME: play}\ntasks: [{include_role: {name: ROLE}}, {debug: {}, vars: {NAME: other}}]",
                fact + "tasks: [{import_role: {name: ROLE}, vars: {NAME: task}}]",
                fact + "roles: [{role: ROLE, vars: {NAME: entry}}]",
                fact + "tasks: [{block: [{include_role: {name: ROLE}}], vars: {NAME: block}}]",
                fact + "tasks: [{ansible.builtin.include_role: {name: ROLE}, vars: {NAME: include}}]",
                fact + "roles: [{role: ROLE, NAME: parameter}]");
        write("hosts.yml", HOSTS);
        write("host_vars/fir1.yml", "ha_cluster_cluster_name: host\n");
        write("more/first.yml", "ha_cluster_cluster_name: first\n");
        write("more/second.yml", "ha_cluster_cluster_name: second\n");
        List<String> names = new ArrayList<>();
        StringBuilder all = new StringBuilder();
        for (String play : plays) {
            String text = PLAY + play.replace("NAME", "ha_cluster_cluster_name").replace("ROLE", ROLE).indent(2);
            write("site.yml", text);
            Answer answer = imported(folder);
            names.add(Pattern.compile("(?m)^  name: (\\w+)$").matcher(answer.out()).results().map(match -> match.group(1)).findFirst()
                    .orElse(answer.err()));
            all.append(text);
        }
        write("site.yml", all.toString());

        assertThat(names).isEqualTo(seenByRole("ha_cluster_cluster_name", folder.resolve("hosts.yml"), List.of("site.yml")));
    }

    @Test
    void aFileOfVarsFilesBesideThePlaybookIsReadOnce() throws IOException {
        write("hosts.yml", HOSTS);
        write("prod.yml", "ha_cluster_cluster_name: file\n");
        write("site.yml", PLAY + "  roles: [" + ROLE + "]\n  vars_files: [prod.yml]\n  vars: {ha_cluster_cluster_name: play}\n");
        Answer answer = imported(folder);
        assertThat(answer.out()).as(answer.err()).contains("name: file\n");
        assertThat(answer.err()).doesNotContain("more than once", "not used");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            vars_files: [../outside.yml]                              | ../outside.yml of vars_files is not followed
            vars_files: ["{{ stage }}.yml"]                           | {{ stage }}.yml of vars_files
            vars_files: [[a.yml, b.yml]]                              | a.yml or b.yml of vars_files
            pre_tasks: [{include_vars: prod.yml}]                     | include_vars prod.yml
            pre_tasks: [{block: [{import_tasks: {file: more.yml}}]}]  | import_tasks more.yml
            pre_tasks: [{ansible.builtin.group_by: {key: prod}}]      | group_by
            pre_tasks: [{set_fact: {ha_cluster_cluster_name: other}}] | whether it runs
            post_tasks: [{set_fact: {ha_cluster_cluster_name: late}}] | set for another play, task or role
            vars_prompt: [{name: ha_cluster_cluster_name}]            | asks for ha_cluster_cluster_name
            """)
    void aSourceThatIsNotFollowedIsNamed(String line, String warning) throws IOException {
        write("hosts.yml", HOSTS);
        write("group_vars/db.yml", "ha_cluster_cluster_name: fir\n");
        write("site.yml", PLAY + "  roles: [" + ROLE + "]\n  " + line + "\n");
        assertThat(imported(folder).err()).contains(warning);
    }

    @Test
    void theQueriesOfAnExportedPlaybookGetNoWarning() throws IOException {
        write("site.yml", Answer.to("export", "src/test/resources/cases/upstream/plain.yaml", "--format", "ansible").out());
        assertThat(imported(folder).err()).contains("Imported 3 cluster nodes").doesNotContain("cluster command", "not imported");
    }

    @Test
    void aWrappingRoleAndAnotherPrecedenceAreNamed() throws IOException {
        write("hosts.yml", HOSTS);
        write("site.yml", PLAY + "  roles: [cluster]\n  vars:\n    ha_cluster_cluster_name: fir\n- import_playbook: more.yml\n");
        write("roles/cluster/vars/main.yml", "ha_cluster_cluster_name: other\n");
        write("ansible.cfg", "[defaults]\nhash_behaviour = merge\n");
        assertThat(imported(folder).err()).contains("The role cluster is not read", "main.yml: The ha_cluster variables of this file",
                "ansible.cfg: This file changes", "import_playbook more.yml");
    }

    @Test
    void whatAVaultOfTheNodesMayDefineIsUnknown() throws IOException {
        String vault = "$ANSIBLE_VAULT;1.1;AES256\n6162636465\n";
        write("hosts.yml", HOSTS);
        write("site.yml", PLAY + "  roles: [" + ROLE + "]\n");
        write("group_vars/db/main.yml", "ha_cluster_cluster_properties: [{attrs: [{name: no-quorum-policy, value: stop}]}]\n");
        write("group_vars/mail.yml", vault);
        assertThat(imported(folder).out()).contains("no-quorum-policy").doesNotContain("unknown");

        write("group_vars/db/vault.yml", vault);
        assertThat(imported(folder).out()).containsPattern("unknown:[^:]*resources[^:]*constraints")
                .doesNotContainPattern("unknown:[^:]*properties[],]");
    }
}
