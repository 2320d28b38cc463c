package org.quorate.importing.ansible;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.RealTool;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.importing.draft.CibDraft;

class ClusterHostsTest {

    private static final String SHOP = """
            shop:
              hosts:
                n1:
                  ha_cluster: {corosync_addresses: [192.0.2.11]}
                n2:
                  ha_cluster: {corosync_addresses: [192.0.2.12]}
                n3:
            """;

    private static String play(String hosts) {
        return "- {hosts: %s, gather_facts: false, vars: {ha_cluster_cluster_name: shop, target: shop}}\n".formatted(hosts);
    }

    private static CibDraft read(String... files) {
        String text = String.join("---\n", files);
        CibDraft draft = HaClusterVariables.read(text);
        draft.lines().close(text.lines().toList());
        return draft;
    }

    private static List<String> nodes(CibDraft draft) {
        return draft.section("nodes").children().stream().map(node -> node.get("uname").orElseThrow()).toList();
    }

    @Test
    void aHostWithoutVariablesIsANode() {
        for (CibDraft draft : List.of(read(play("shop"), SHOP), read(SHOP, play("all")), read(SHOP))) {
            assertThat(nodes(draft)).containsExactly("n1", "n2", "n3");
            assertThat(draft.corosync()).contains("192.0.2.12", "ring0_addr: n3").doesNotContain("two_node");
            assertThat(draft.problems()).isEmpty();
        }
    }

    @Test
    void theNodesAreTheHostsThatAnsibleLists(@TempDir Path folder) throws IOException {
        String inventory = SHOP + """
                ha_cluster: {children: {shop: , east: {hosts: {"e1:2222": , n3: }}}}
                west: {hosts: w1}
                all: {hosts: {lone: }, children: {east: {hosts: {e2: {ansible_user: admin}}}}}
                """;
        List<String> plays = Stream.of("all", "'*'", "shop", "ha_cluster", "east", "'shop:west'", "'n3, n1'", "n1 e1", "[west, shop]",
                "'all:!east'", "'shop:&east'", "'!shop'", "'n*'", "'e?'", "'{{ target }}'").map(ClusterHostsTest::play).toList();
        Files.writeString(folder.resolve("inventory.yml"), inventory);
        Files.writeString(folder.resolve("plays.yml"), String.join("", plays));

        String[] listed = RealTool.require("ansible-playbook").run(folder, "--list-hosts", "-i", "inventory.yml", "plays.yml").output()
                .split("hosts \\(\\d+\\):\n");

        assertThat(listed).hasSize(plays.size() + 1);
        for (int at = 0; at < plays.size(); at++) {
            assertThat(nodes(read(plays.get(at), inventory))).as(plays.get(at)).containsExactlyInAnyOrderElementsOf(
                    listed[at + 1].lines().takeWhile(line -> !line.isBlank()).map(String::strip).collect(Collectors.toSet()));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"quorum: {hosts: {q: {ha_cluster_cluster_present: false}}}",
            "quorum: {hosts: {q: }, vars: {ha_cluster_cluster_present: no}}\nall: {vars: {ha_cluster_cluster_present: yes}}"})
    void theQnetdHostIsNotANode(String group) {
        assertThat(nodes(read(play("all"), SHOP + group))).containsExactly("n1", "n2", "n3");
    }

    @Test
    void otherPlaysAddNoNodes() {
        assertThat(nodes(read("""
                - {hosts: all, roles: [timesync]}
                - {hosts: q, roles: [{role: linux-system-roles.ha_cluster, ha_cluster_cluster_present: false}]}
                - {hosts: shop, tasks: [{include_role: {name: fedora.linux_system_roles.ha_cluster}}]}
                """, SHOP + "quorum: {hosts: {q: }}"))).containsExactly("n1", "n2", "n3");
    }

    @Test
    void hostsInheritTheSettingsOfTheirGroup() {
        CibDraft draft = read("shop: {hosts: {n1: , n2: }, vars: {ha_cluster_sbd_enabled: yes, ha_cluster: {sbd_devices: [/dev/sdb]}}}");

        assertThat(nodes(draft)).containsExactly("n1", "n2");
        assertThat(draft.sbd().orElseThrow().disks()).containsExactly("/dev/sdb");
    }

    @Test
    void guessedNodesComeWithAWarning() {
        for (CibDraft draft : List.of(read(play("'{{ unknown }}'"), SHOP), read(play("shpo"), SHOP), read(SHOP + "web: {hosts: {w1: }}"),
                read(play("n1 n2 n3"), "ha_cluster_node_options: [{node_name: n1}, {node_name: n2}]"))) {
            assertThat(nodes(draft)).containsExactly("n1", "n2", "n3");
            assertThat(draft.problems()).extracting(FileProblem::severity).containsExactly(Severity.WARNING);
        }
    }

    @Test
    void rangesAndSubscriptsAreRefused() {
        for (CibDraft draft : List.of(read(play("'shop[0:1]'"), SHOP), read(play("'~n.'"), SHOP),
                read(play("shop"), SHOP + "    n[4:5]:"))) {
            assertThat(draft.problems()).extracting(FileProblem::severity).containsExactly(Severity.ERROR);
        }
    }
}
