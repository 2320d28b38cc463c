package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Imports folders that keep the role's variables in `group_vars` and `host_vars`.
class AnsibleFolderTest {

    private static final String PLAY = "- hosts: shop\n  roles: [rhel-system-roles.ha_cluster]\n";
    private static final String INVENTORY = "[shop]\nalder\nbirch\n[mail]\ncedar\n[site:children]\nshop\nmail\n";
    private static final String FENCE_DEVICE = """
            ha_cluster_resource_primitives:
              - id: bmc
                agent: stonith:fence_ipmilan
                instance_attrs:
                  - attrs:
                      - {name: ip, value: "{{ bmc_address }}"}
                      - {name: password, value: "{{ vault_bmc }}"}
            """;

    @TempDir
    Path folder;

    @BeforeEach
    void writePlaybook() throws IOException {
        write("site.yml", PLAY);
        write("hosts", INVENTORY);
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(folder.resolve(name), text);
    }

    private Answer imported() {
        return Answer.typing("", "import", folder.toString(), "-o", "-");
    }

    private void assertOverrides(String file, String name) throws IOException {
        write(file, "---\nha_cluster_cluster_name: " + name + "\n");
        assertName(name);
    }

    private void assertName(String name) {
        Answer answer = imported();
        assertThat(answer.out()).as(answer.err()).contains("name: " + name + "\n");
        assertThat(answer.err()).doesNotContain("more than once");
    }

    @Test
    void theRulesRunOnTheVariablesOfAGroup() {
        assertThat(CheckAnswer.to("src/test/resources/cases/reports/playbook").errors()).anyMatch(rule -> rule.startsWith("FEN-"));
    }

    @Test
    void anAssumedEncodingIsNamed() throws IOException {
        Path variables = Files.createDirectory(folder.resolve("group_vars")).resolve("all");
        Files.writeString(variables, "# Größe\nha_cluster_cluster_name: shop\n", StandardCharsets.ISO_8859_1);

        assertThat(imported().err()).contains("all:1: The text is not UTF-8");
    }

    @Test
    void eachPlaceOverridesThoseBeforeIt() throws IOException {
        write("hosts", INVENTORY + "[shop:vars]\nha_cluster_cluster_name=inventory\n");
        assertOverrides("group_vars/all", "everyone");
        assertOverrides("group_vars/site.yaml", "parent");
        assertOverrides("group_vars/shop/a.yml", "child");
        assertOverrides("group_vars/shop/b/main.yml", "later");
        assertOverrides("host_vars/alder/main.yml", "host");
        write("site.yml", PLAY + "  vars: {ha_cluster_cluster_name: play}\n");
        assertName("play");
    }

    @Test
    void filesThatAnsibleDoesNotApplyToTheNodesAreNamed() throws IOException {
        write("group_vars/shop.yml", "ha_cluster_cluster_name: shop\n");
        write("group_vars/shop.yaml", "ha_cluster_cluster_name: hidden\n");
        write("group_vars/mail.yml",
                "ha_cluster_cluster_name: mail\nha_cluster_resource_primitives: [{id: smtp, agent: 'systemd:exim'}]\n");
        assertName("shop");
        assertThat(imported().out()).doesNotContain("smtp", "cedar");
        assertThat(imported().err()).contains("shop.yaml", "mail.yml");
    }

    @Test
    void aHostHasItsOwnValuesInSharedTemplates() throws IOException {
        write("group_vars/shop.yml", "ring: 192.0.2.1\nha_cluster:\n  corosync_addresses: ['{{ ring }}']\n");
        write("host_vars/birch.yml", "ring: 192.0.2.2\n");
        assertThat(imported().out()).containsSubsequence("alder", "192.0.2.1", "birch", "192.0.2.2");
    }

    @Test
    void theFilesBesideThePlaybookOverrideThoseOfTheInventoryFolder() throws IOException {
        Files.delete(folder.resolve("hosts"));
        write("inventories/production/hosts", INVENTORY);
        assertOverrides("group_vars/all.yml", "everyone");
        assertOverrides("inventories/production/group_vars/shop.yml", "inventory");
        assertOverrides("group_vars/site.yml", "playbook");
        assertThat(imported().out()).contains("birch");
    }

    @Test
    void aVaultIsNamedAndNoSecretAppears() throws IOException {
        write("group_vars/all.yml", FENCE_DEVICE + "bmc_address: 198.51.100.1\n");
        write("group_vars/shop/vars.yml", "bmc_address: 198.51.100.2\n");
        for (String vault : new String[] {"vault_bmc: 6162636465\nother: hunter2\n", "$ANSIBLE_VAULT;1.1;AES256\n6162636465\n"}) {
            write("group_vars/shop/vault.yml", vault);
            Answer answer = imported();
            assertThat(answer.out()).as(answer.err()).contains("198.51.100.2", "secret");
            assertThat(answer.out() + answer.err()).doesNotContain("6162636465", "hunter2");
        }
        assertThat(imported().err()).contains("vault.yml: This file is not read");
    }
}
