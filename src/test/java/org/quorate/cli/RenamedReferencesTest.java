package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks that `rename` rewrites each reference, or refuses and names it.
class RenamedReferencesTest {

    private static final String CLUSTER = """
            quorate: 8
            cluster:
              nodes: [{node: node1}, {node: node2}]
              resources:
                - {primitive: db-main, agent: "ocf:heartbeat:Dummy", parameters: [{id: shared, values: {fake: node1}}]}
                - {primitive: mail, agent: "ocf:heartbeat:pgsql", parameters: {rep_mode: sync}}
                - {primitive: box, agent: "ocf:heartbeat:VirtualDomain", meta: {remote-node: elm}}
            """;
    private static final String RULE = "{score: 5, expressions: [{attribute: \"#uname\", operation: eq, value: %s}]}";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"- {primitive: a, agent: 'ocf:heartbeat:IPaddr2', parameters: [{rule: RULE, values: {nic: eth1}}]}",
            "- {primitive: a, agent: 'ocf:heartbeat:IPaddr2', meta: [{rule: RULE, values: {priority: 1}}]}",
            "- {template: a, agent: 'ocf:heartbeat:IPaddr2', parameters: [{rule: RULE, values: {nic: eth1}}]}",
            "operationDefaults: [{rule: RULE, values: {timeout: 9s}}]"})
    void aRuleFollowsItsNodeWhereverItIs(String line) throws IOException {
        String before = line.replace("RULE", RULE.formatted("NODE1"));

        assertThat(renamed(before, "node1", "lion")).contains("value: lion").doesNotContain("NODE1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            pgsql  | node_list: node1 node10                           | node_list: lion node10
            galera | wsrep_cluster_address: "gcomm://node1,node2"      | gcomm://lion,node2
            galera | wsrep_cluster_address: "gcomm://node1", cluster_host_map: "node1:node1" | gcomm://node1"
            galera | wsrep_cluster_address: "gcomm://node1", cluster_host_map: "node1:node1" | lion:node1
            """)
    void theNodeListsOfAgentsFollow(String agent, String parameters, String expected) throws IOException {
        String resource = "- {primitive: a, agent: \"ocf:heartbeat:%s\", parameters: {%s}}".formatted(agent, parameters);

        assertThat(renamed(resource, "node1", "lion")).contains(expected, "fake: node1");
    }

    @Test
    void aSharedListFollowsAlthoughItsOwnerIsNoFenceDevice() throws IOException {
        String lines = """
                - {primitive: a, agent: "ocf:heartbeat:Dummy", parameters: [{id: hosts, values: {pcmk_host_list: node1 node2}}]}
                    - {primitive: power, agent: "stonith:fence_xvm", parameters: [{sameAs: hosts}]}""";

        assertThat(renamed(lines, "node1", "lion")).contains("pcmk_host_list: lion node2");
    }

    @Test
    void aParameterFollowsIfARuleComparesItWithTheNode() throws IOException {
        String rule = RULE.formatted("fake, valueSource: param");

        assertThat(renamed("constraints: [{location: l, resource: db-main, rules: [" + rule + "]}]", "node1", "lion"))
                .contains("fake: lion");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', quoteCharacter = '`', textBlock = """
            constraints: [{location: l, pattern: "^db-", node: node2, score: 1}]        ~ db-main ~ orders ~ ^db-|^orders$
            constraints: [{location: l, pattern: "!^db-", node: node2, score: 1}]       ~ db-main ~ a.b    ~ !^db-|^a\\
            constraints: [{location: l, pattern: "^x|^mail$", node: node2, score: 1}]   ~ mail    ~ post   ~ ^x|^post$
            fencingLevels: [{level: l, pattern: "^node", index: 1, devices: [power]}]   ~ node1   ~ lion   ~ ^node|^lion$
            fencingLevels: [{level: l, pattern: "^e", index: 1, devices: [power]}]      ~ elm     ~ oak    ~ ^e|^oak$
            acls: [{aclRole: r, permissions: [{kind: deny, xpath: "//*[@id='mail']"}]}] ~ mail    ~ post   ~ [@id='post']
            - {primitive: a, agent: "ocf:heartbeat:Dummy", meta: {container: box}}      ~ box     ~ crate  ~ container: crate
            """)
    void otherReferencesFollow(String line, String old, String name, String expected) throws IOException {
        assertThat(renamed(line, old, name)).contains(expected);
    }

    @Test
    void theGuestNodesOfABundleFollowIt() throws IOException {
        String lines = """
                - {bundle: pod, container: {engine: podman, options: {image: web}}, of: mail}
                  constraints: [{location: l, resource: db-main, node: pod-0, score: 1}]""";

        assertThat(renamed(lines, "pod", "crate")).contains("node: crate-0");
    }

    @Test
    void aPatternThatCannotFollowIsNamed() throws IOException {
        String submatch = "constraints: [{location: l, pattern: '^db-(.*)', rules: [{scoreAttribute: '%1', expressions: []}]}]";
        String level = "fencingLevels: [{level: l, pattern: '^node', index: 1, devices: [power]}]";

        assertRefused("constraints: [{location: l, pattern: '^db-', node: node2, score: 1}]", "mail", "db-mail", "pattern ^db- in");
        assertRefused(submatch, "db-main", "db-new", "pattern ^db-(.*) in");
        assertRefused(level, "elm", "node3", "pattern ^node in fencing level l");
    }

    @Test
    void anXpathThatCannotFollowIsNamed() throws IOException {
        String xpath = "//*[starts-with(@id,'db')]";

        assertRefused("acls: [{aclRole: r, permissions: [{kind: deny, xpath: \"" + xpath + "\"}]}]", "db-main", "orders", xpath);
    }

    @Test
    void noIdIsLostOrRepeated() throws IOException {
        String sharing = "- {primitive: a, agent: 'ocf:x:y', parameters: [{sameAs: mail-instance_attributes}]}";

        assertRefused(sharing, "mail", "post", "the reference to mail-instance_attributes");
        assertRefused(sharing, "a", "shared", "shared is already in use");
    }

    @Test
    void aRuleThatCannotFollowIsNamed() throws IOException {
        String location = "constraints: [{location: l, resource: box, rules: [" + RULE + "]}]";

        assertRefused(location.formatted("node2").replace("eq", "lt"), "node1", "tiger", "#uname lt node2");
        assertRefused(location.formatted("PRI").replace("#uname", "mail-status"), "mail", "post", "node attribute mail-status");
    }

    @Test
    void preservedXmlThatRefersToTheObjectIsNamed() throws IOException {
        String xml = "<rsc_novel id='odd' on='node1'/>";

        assertRefused("constraints: [{unmodelled: odd, xml: \"" + xml + "\"}]", "node1", "lion", "preserved XML");
    }

    @Test
    void aParameterOfUnknownMeaningThatContainsTheNodeIsNamed() throws IOException {
        String resource = "- {primitive: a, agent: 'ocf:x:y', parameters: {peers: 'node2,node1:7', other: node10, password: node1}}";

        Answer answer = Answer.to("rename", design(resource).toString(), "node1", "lion");

        assertThat(answer.code()).isZero();
        assertThat(answer.err().replaceAll("\\s+", " ")).contains("peers of a still contains node1").doesNotContain("other", "password");
    }

    @Test
    void aFixThatRenamesIsRefusedLikeARename() throws IOException {
        Path file = design("""
                - {primitive: oak, agent: "ocf:heartbeat:VirtualDomain", meta: {remote-node: oak}}
                  constraints: [{location: l, pattern: "^vm-", node: node2, score: -INFINITY}]""");
        String before = Files.readString(file);

        Answer answer = Answer.to("fix", file.toString(), "REM-01");

        assertThat((answer.out() + answer.err()).replaceAll("\\s+", " ")).contains("REM-01 was not applied:", "pattern ^vm- in");
        assertThat(file).hasContent(before);
    }

    private void assertRefused(String line, String old, String name, String expected) throws IOException {
        Path file = design(line);
        String before = Files.readString(file);
        Answer answer = Answer.to("rename", file.toString(), old, name);

        assertThat(answer.err().replaceAll("\\s+", " ")).contains(expected);
        assertThat(answer.code()).isEqualTo(2);
        assertThat(file).hasContent(before);
    }

    private String renamed(String line, String old, String name) throws IOException {
        Path file = design(line);
        Answer answer = Answer.to("rename", file.toString(), old, name);

        assertThat(answer.code()).as(answer.err()).isZero();
        return Files.readString(file);
    }

    /// @param line a further resource, or a further key of the cluster
    private Path design(String line) throws IOException {
        return Files.writeString(folder.resolve("shop.yaml"), CLUSTER + (line.startsWith("-") ? "    " : "  ") + line + "\n");
    }
}
