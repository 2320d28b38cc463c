package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// `quorate diff`: how it ends, and what it says.
class DiffCommandTest {

    private static final String SAMPLE = "src/test/resources/fixed-designs/three-node-remotes-guests.yaml";

    @TempDir
    private Path folder;
    private String changed = "";

    @BeforeEach
    void change() throws IOException {
        changed = file("changed.yaml", Files.readString(Path.of(SAMPLE)).replaceFirst("stop, timeout: 90s", "stop, timeout: 600s"));
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    @Test
    void endsWithOneWhereDesignsDiffer() {
        Answer same = Answer.to("diff", SAMPLE, SAMPLE);
        assertThat(same.code()).isZero();
        assertThat(same.out()).isEqualTo("No configuration differences.\n");

        Answer other = Answer.to("diff", SAMPLE, changed);
        assertThat(other.code()).isEqualTo(1);
        assertThat(other.out()).contains("~ resource vm-guest1", "~ stop timeout: 90s -> 600s", "0 to add, 1 to change, 0 to remove.");
    }

    @Test
    @Tag("wording")
    void aChangeThatAddsErrorsPromisesNothingAboutServices() throws IOException {
        String cluster = "quorate: 2\ncluster:\n  nodes: [{node: node1..node3}]\n  properties: {no-quorum-policy: %s}\n";

        assertThat(Answer.to("diff", file("stop.yaml", cluster.formatted("stop")), file("ignore.yaml", cluster.formatted("ignore"))).out())
                .startsWith("This change adds errors: ").doesNotContain("Applying the change interrupts no service");
    }

    @Test
    @Tag("wording")
    void theVerdictComesFirstAndImprovementsNeedVerbose() throws IOException {
        String cluster = """
                quorate: 2
                cluster:
                  nodes: [{node: node1..node3}]
                  resources:
                    - {primitive: web, agent: "ocf:pacemaker:Dummy"}
                    - {primitive: power, agent: "stonith:fence_virsh", parameters: {ip: 192.0.2.1, username: u, pcmk_host_list: %s}}
                """;
        String all = file("all.yaml", cluster.formatted("node1 node2 node3"));
        String two = file("two.yaml", cluster.formatted("node1 node2"));
        Path saved = folder.resolve("diff.txt");

        String unsafe = Answer.to("diff", all, two).out();
        Answer.to("diff", all, two, "-o", saved.toString());

        assertThat(unsafe).startsWith("Risky change: 0 to add, 1 to change, 0 to remove.\nWorse afterwards: ")
                .containsSubsequence("\n\nRisks during the change\n  - node3 can no longer be fenced.", "\n\nWorse after the change\n",
                        "  error Fencing of node3\n    Before: can be fenced\n", "    Cause of these 4: resource power",
                        "\n\nACTION   RESOURCE  NODES\nRestart  power ", "\n\nChanges\n  ~ resource power  - pcmk_host_list: node3\n");
        assertThat(saved).hasContent(unsafe);
        assertThat(Answer.to("diff", two, all).out()).contains("Nothing gets worse.", "Use --verbose").doesNotContain("Fencing of node3");
        assertThat(Answer.to("diff", two, all, "--verbose").out()).contains("Better after the change", "  improved Fencing of node3\n");
    }

    @Test
    void whatIsNoPartOfTheClusterIsListedBesideIt() throws IOException {
        String other = file("goal.yaml", Files.readString(Path.of(SAMPLE)).replace("survive: 1", "survive: 2"));
        Answer answer = Answer.to("diff", SAMPLE, other);
        assertThat(answer.code()).isZero();
        assertThat(answer.out()).contains("Design only", "~ survive: 1 -> 2")
                .startsWith("The cluster is the same, but the designs differ in intentions.\n");
        assertThat(Answer.to("diff", SAMPLE, other, "--format", "json").out()).contains("besides", "intentions");
    }

    @Test
    void anotherNodeIdNeedsAnOutageAndAHand() throws IOException {
        String text = Files.readString(Path.of(SAMPLE));
        String renumbered = file("ids.yaml", text.replaceFirst("nodeId: 3", "nodeId: 7"));
        assertThat(Answer.to("diff", SAMPLE, renumbered).out()).contains("~ node node3 nodeid: 3 -> 7",
                "2. In corosync.conf on every node");
        assertThat(Answer.to("diff", SAMPLE, renumbered, "--format", "pcs", "--allow-unsafe").out())
                .contains("2. In corosync.conf on every node, set node node3 nodeid to 7 (now 3).").doesNotContain("THIS-FILE");
    }

    @Test
    void anUnknownImpactIsNoAllClear() throws IOException {
        String design = "quorate: 4\ncluster:\n  name: ash\n  nodes: [{node: n1..n3, addresses: ['192.0.2.{n}']}]\n";
        String tuned = file("tuned.yaml", design + "  corosync: {totem: {window_size: 5}}\n");

        assertThat(Answer.to("diff", file("plain.yaml", design), tuned).out()).startsWith("Review before applying")
                .contains("does not know the full impact of changing totem window_size").doesNotContain("Nothing gets worse");
    }

    @Test
    void aReloadAndALiveMigrationInterruptNothing() throws IOException {
        String design = """
                quorate: 4
                cluster:
                  nodes: [{node: a}, {node: b}]
                  resources: [{primitive: vm, agent: "ocf:heartbeat:Dummy", meta: {allow-migrate: "true"}},
                              {primitive: web, agent: "ocf:heartbeat:Dummy", parameters: {fake: one}}]
                  properties: {stonith-enabled: "false"}
                  constraints: [{location: here, resource: vm, node: a, score: 500}, {location: there, resource: web, node: a, score: 500}]
                """;
        String before = file("before.yaml", design);
        String after = file("after.yaml", design.replace("fake: one", "fake: two").replace("vm, node: a", "vm, node: b"));
        JsonNode report = new ObjectMapper().readTree(Answer.to("diff", before, after, "--format", "json").out());

        assertThat(report.get("resources")).singleElement().extracting(each -> each.get("action").asString() + " " + each.get("interrupts"))
                .isEqualTo("move false");
        assertThat(report.at("/reloads/0/resource").asString()).isEqualTo("web");
        assertThat(Answer.to("diff", before, after).out()).contains("interrupts no service", "Migrate  vm", "Reload   web");
    }

    @Test
    void whatPacemakerDoesBeginsWithTheStatusOfACib() throws IOException {
        String now = "src/test/resources/cases/status-now.xml";
        String banned = file("banned.xml", Files.readString(Path.of(now)).replace("<constraints/>",
                "<constraints><rsc_location id='no' rsc='web' node='n2' score='-INFINITY'/></constraints>"));
        assertThat(Answer.to("diff", now, banned).out()).as("web has failed on n1").containsPattern("Stop +web");
    }

    @Test
    void writesTheSmallestScript() {
        Answer script = Answer.to("diff", SAMPLE, changed, "--format", "pcs");
        assertThat(script.code()).isEqualTo(1);
        assertThat(script.out().lines().filter(line -> line.startsWith("    new ")))
                .containsExactly("    new resource update vm-guest1 op stop timeout=600s");
    }

    @Test
    void refusesAnUnsafeScript() throws IOException {
        String without =
                file("without.yaml", Files.readString(Path.of(SAMPLE)).replace("stonith-enabled: \"true\"", "stonith-enabled: \"false\""));

        Answer refused = Answer.to("diff", SAMPLE, without, "--format", "pcs");
        assertThat(refused.code()).isEqualTo(2);
        assertThat(refused.out()).isEmpty();
        assertThat(refused.err()).contains("risk: node1", "--allow-unsafe");

        assertThat(Answer.to("diff", SAMPLE, without).out()).contains("Fencing of node1\n    Before: can be fenced\n    After:  ");

        Answer allowed = Answer.to("diff", SAMPLE, without, "--format", "pcs", "--allow-unsafe");
        assertThat(allowed.code()).isEqualTo(1);
        assertThat(allowed.out()).contains("new property set stonith-enabled=false");
    }

    @Test
    void aCibSaysNothingOfRacks() throws IOException {
        String cib = folder.resolve("cib.xml").toString();
        assertThat(Answer.to("export", SAMPLE, "--format", "cib", "-o", cib).code()).isZero();

        assertThat(Answer.to("diff", SAMPLE, cib).out()).isEqualTo("No configuration differences.\n");
        assertThat(Answer.to("diff", cib, changed).out()).contains("~ stop timeout: 90s -> 600s").doesNotContain("rack");
    }

    @Test
    void norOfHostsThatADesignDoesNotHave() throws IOException {
        String design = file("bare.yaml", """
                quorate: 2
                cluster:
                  nodes: [{node: node1}, {node: node2}]
                  resources: [{primitive: far, agent: "ocf:pacemaker:remote"}]
                """);
        String cib = folder.resolve("cib.xml").toString();
        Answer.to("export", design, "--format", "cib", "-o", cib);

        assertThat(Answer.to("diff", cib, design).out()).isEqualTo("No configuration differences.\n");
    }

    @Test
    void aChangedPasswordIsSeenAndNotShown() throws IOException {
        String cib = """
                <cib validate-with="pacemaker-3.7"><configuration><crm_config/><nodes><node id="1" uname="node1"/></nodes><resources>
                <primitive id="f1" class="stonith" type="fence_ipmilan"><instance_attributes id="i">
                <nvpair id="p" name="password" value="hunter2"/></instance_attributes></primitive></resources><constraints/></configuration>
                </cib>""";
        String before = file("before.xml", cib);
        String after = file("after.xml", cib.replace("hunter2", "hunter3"));

        assertThat(Answer.to("diff", before, before).code()).isZero();
        Answer changes = Answer.to("diff", before, after);
        assertThat(changes.code()).isEqualTo(1);
        assertThat(changes.out()).contains("~ password: QUORATE-SECRET(f1-password) -> QUORATE-SECRET(f1-password-new)");
        Answer script = Answer.to("diff", before, after, "--format", "pcs", "--allow-unsafe");
        assertThat(script.out()).contains("new stonith update f1 password=\"$SECRET_F1_PASSWORD_NEW\"");
        assertThat(changes.out() + changes.err() + script.out() + script.err()).doesNotContain("hunter");
    }

    private static String cib(String first, String second, String status) {
        return """
                <cib validate-with="pacemaker-3.7"><configuration><crm_config/><nodes><node id="1" uname="node1"/></nodes><resources>
                <primitive id="a" class="ocf" provider="shop" type="till"><instance_attributes id="ai">
                <nvpair id="ap" name="geheim" value="%s"/><nvpair id="au" name="user" value="clerk"/></instance_attributes></primitive>
                <primitive id="b" class="ocf" provider="shop" type="till"><instance_attributes id="bi">
                <nvpair id="bp" name="geheim" value="%s"/></instance_attributes></primitive></resources><constraints/></configuration>
                <status>%s</status></cib>""".formatted(first, second, status);
    }

    static Stream<Arguments> markedSecrets() {
        String status = """
                <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="1"><lrm_resources>
                <lrm_resource id="a" class="ocf" provider="shop" type="till"><lrm_rsc_op id="a_last_0" operation="start" call-id="1"
                rc-code="0" op-status="0" interval="0" op-secure-params=" geheim  user "/>
                </lrm_resource></lrm_resources></lrm></node_state>""";
        return Stream.of(Arguments.of(cib("hunter2", "hunter4", ""), cib("lrm://", "hunter4", "")),
                Arguments.of(cib("lrm://", "hunter2", ""), cib("lrm://", "hunter3", "")),
                Arguments.of(cib("QUORATE-SECRET(till)", "hunter2", ""), cib("hunter4", "hunter3", "")),
                Arguments.of(cib("******", "hunter2", ""), cib("******", "hunter3", "")),
                Arguments.of(cib("hunter2", "hunter4", status), cib("hunter3", "hunter4", "")));
    }

    @ParameterizedTest
    @MethodSource("markedSecrets")
    void whatEitherCibMarksAsASecretIsNotShown(String one, String other) throws IOException {
        String first = file("one.xml", one);
        String second = file("other.xml", other.replace("clerk", "cashier"));
        assertThat(Answer.to("diff", first, first).code()).isZero();
        for (String format : List.of("text", "json", "pcs")) {
            for (Answer answer : List.of(Answer.to("diff", first, second, "--format", format, "--allow-unsafe"),
                    Answer.to("diff", second, first, "--format", format, "--allow-unsafe"))) {
                assertThat(answer.out() + answer.err()).contains("geheim").containsAnyOf("clerk", "cashier").doesNotContain("hunter");
            }
        }
    }

    @Test
    void onlyTheMarkedSecretThatChangesIsADifference() throws IOException {
        Answer answer = Answer.to("diff", file("one.xml", cib("hunter2", "hunter4", "")), file("other.xml", cib("lrm://", "hunter4", "")));
        assertThat(answer.out()).contains("~ geheim: QUORATE-SECRET(a-geheim) -> lrm://", "0 to add, 1 to change, 0 to remove.");
    }

    @Test
    void hasTheDocumentedFields() throws IOException {
        JsonNode report = new ObjectMapper().readTree(Answer.to("diff", SAMPLE, changed, "--format", "json").out());

        assertThat(report.propertyNames()).containsExactly("same", "elsewhere", "changes", "kept", "besides", "resources",
                "reloads", "consequences", "cutShort", "unknownImpact", "unsafe", "steps");
        assertThat(report.at("/changes/0/object").asString()).isEqualTo("resource vm-guest1");
        assertThat(report.at("/changes/0/values/0/after").asString()).isEqualTo("600s");
    }
}
