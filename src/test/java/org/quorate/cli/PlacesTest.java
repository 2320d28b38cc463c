package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// Findings stand at the line and column of what they speak of.
class PlacesTest {

    private static final String DESIGN = """
            quorate: 1
            topology: {hosts: [{name: n1}, {name: n2}]}
            cluster:
              name: c
              corosync: {totem: {token: 10 000}}
              nodes:
                - {node: n1, nodeId: 1, machine: n1}
                - node: n2
                  machine: n2
              properties:
                no-quorum-policy: ignore
              resources:
                - primitive: f
                  agent: stonith:fence_ipmilan
                  parameters:
                    password: hunter2
                    pcmk_host_list: n1 n3
            """;

    @TempDir
    private Path folder;
    private String file = "";

    @BeforeEach
    void write() throws IOException {
        file = Files.writeString(folder.resolve("my shop.yaml"), DESIGN).toString();
    }

    @Test
    void aFindingStandsAtTheEntryThatItNamesElseAtItsElement() throws IOException {
        Answer answer = Answer.to("check", file);

        assertThat(answer.places("FEN-09")).containsExactly("my shop.yaml:17:25");
        assertThat(answer.places("OPS-10")).containsExactly("my shop.yaml:16:9");
        assertThat(answer.places("NOD-02")).containsExactly("my shop.yaml:8:7");
        assertThat(answer.out()).contains("\n" + file + ":17:25: error FEN-09: "
                + Answer.to("check", file, "--format", "json").field("FEN-09", "message").replaceFirst("\\.$", "") + "\n");
    }

    @Test
    void aFindingOnTheClusterStandsAtItsOptionElseAtTheCluster() throws IOException {
        Answer answer = Answer.to("check", file);

        assertThat(answer.places("NET-15")).containsExactly("my shop.yaml:5:29");
        assertThat(answer.places("QUO-22")).containsExactly("my shop.yaml:11:5");
        Files.writeString(Path.of(file), DESIGN.replace("ignore", "stop"));
        assertThat(Answer.to("check", file).places("QUO-06")).containsExactly("my shop.yaml:3:1");
    }

    @Test
    void otherProgramsGetThePlaceInTheirForm() throws IOException {
        assertThat(Answer.to("check", file, "--format", "github").out()).contains(",line=17,col=25,title=FEN-09::");

        JsonNode location = result(new ObjectMapper().readTree(Answer.to("check", file, "--format", "sarif").out()).at("/runs/0/results"))
                .at("/locations/0/physicalLocation");
        assertThat(location.at("/region").toString()).isEqualTo("{\"startLine\":17,\"startColumn\":25}");
        assertThat(location.at("/artifactLocation/uri").asString()).startsWith("file:///").endsWith("my%20shop.yaml");
    }

    @Test
    void sarifHasWhyAFileIsNoDesign() throws IOException {
        String wrong = Files.writeString(folder.resolve("wrong.yaml"), "quorate: 2\ntopologie: {}\n").toString();

        for (String[] files : List.of(new String[] {wrong}, new String[] {file, wrong})) {
            Answer answer = Answer.to(Stream.concat(Stream.of("check", "--format", "sarif"), Stream.of(files)).toArray(String[]::new));
            JsonNode results = new ObjectMapper().readTree(answer.out()).at("/runs/0/results");
            JsonNode last = results.get(results.size() - 1);

            assertThat(answer.code()).isEqualTo(2);
            assertThat(last.at("/message/text").asString()).startsWith("topologie is not a valid key for a design.");
            assertThat(last.at("/locations/0/physicalLocation/region/startLine").asInt()).isEqualTo(2);
        }
    }

    /// Devices that follow from the hosts are written nowhere.
    @Test
    void aMistakeInWhatDevicesFollowFromStandsAtTheHost() throws IOException {
        String text = """
                quorate: 2
                topology:
                  feeds: [{name: a}]
                  pdus: [{name: p, feed: a, address: 10.0.9.9}]
                  hosts:
                    - {name: n1, controller: {address: 10.0.9.1}, supplies: [{source: p, outlet: 1}]}
                    - {name: n2, controller: {address: 10.0.9.1}, supplies: [{source: p, outlet: 1}]}
                cluster:
                  nodes: [{node: n1..n2}]
                  fencing: {by: [controller, pdus], secret: bmc}
                """;
        Answer answer = Answer.to("check", Files.writeString(folder.resolve("short.yaml"), text).toString());

        assertThat(answer.places("FEN-10")).containsExactly("short.yaml:7:40");
        assertThat(answer.places("FEN-11")).containsExactly("short.yaml:7:7");
    }

    @Test
    void aWatchdogThatNoHostHasIsSaid() throws IOException {
        String text = """
                quorate: 2
                topology: {hosts: [{name: n1..n2}]}
                cluster:
                  nodes: [{node: n1..n2}]
                  fencing: {by: [watchdog]}
                  properties: {stonith-watchdog-timeout: 10s}
                """;
        String without = Files.writeString(folder.resolve("without.yaml"), text).toString();
        String with =
                Files.writeString(folder.resolve("with.yaml"), text.replace("n1..n2}]}", "n1..n2, watchdog: /dev/watchdog}]}")).toString();

        assertThat(Answer.to("check", without).err())
                .contains(
                        "without.yaml:5:13: Watchdog fencing is selected, but no host has a watchdog. Add `watchdog: ");
        assertThat(Answer.to("check", with).err()).isEmpty();
    }

    @Test
    void whatFollowsFromAMisspeltNodeStandsBelowIt() throws IOException {
        String text = """
                quorate: 2
                topology:
                  networks: [{name: ring, purpose: cluster}]
                  hosts:
                    - {name: node1..node3, controller: {address: "10.0.9.{n}"}, ports: [{network: ring, address: "10.0.0.{n}"}]}
                cluster:
                  name: c
                  nodes: [{node: node1}, {node: node2}, {node: nod3}]
                  fencing: {by: [controller], secret: bmc}
                """;
        String out = Answer.to("check", Files.writeString(folder.resolve("short.yaml"), text).toString()).out();

        assertThat(out.lines().filter(line -> line.contains(": error ") || line.contains(": warning ")).findFirst().orElseThrow())
                .contains("NOD-07", "nod3", "node3");
        assertThat(String.join("\n", out.lines().filter(line -> line.endsWith("(same cause)")).toList())).contains("FEN-03", "NET-02");
    }

    private static JsonNode result(JsonNode results) {
        for (JsonNode result : results) {
            if (result.get("ruleId").asString().equals("FEN-09")) {
                return result;
            }
        }
        throw new AssertionError(results);
    }

    @Test
    void aFindingOnTheClusterStandsAtTheOptionOfAnImportedFile() throws IOException {
        String cib = Files.writeString(folder.resolve("cib.xml"), """
                <cib validate-with="pacemaker-3.9"><configuration>
                <crm_config><cluster_property_set id="o">
                <nvpair id="o-w" name="have-watchdog" value="false"/>
                <nvpair id="o-t" name="stonith-watchdog-timeout" value="10s"/>
                </cluster_property_set></crm_config>
                <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes><resources/><constraints/>
                </configuration></cib>
                """).toString();
        String conf = Files.writeString(folder.resolve("corosync.conf"), """
                nodelist {
                  node {
                    name: n1
                    nodeid: 1
                    ring0_addr: 10.0.0.1
                  }
                  node {
                    name: n2
                    nodeid: 2
                    ring0_addr: 10.0.0.2
                  }
                }
                quorum {
                  provider: corosync_votequorum
                  two_node: 1
                  wait_for_all: 0
                }
                """).toString();
        Answer answer = Answer.to("check", cib, conf);

        assertThat(answer.places("FEN-41")).containsExactly("cib.xml:4");
        assertThat(answer.places("QUO-05")).containsExactly("corosync.conf:16");
    }

    @ParameterizedTest
    @MethodSource
    void readersRecordTheLineOfAnOption(String text, int line) {
        assertThat(Answer.typing(text, "check", "-").places("FEN-32")).singleElement().asString().endsWith(":" + line);
    }

    static Stream<Arguments> readersRecordTheLineOfAnOption() {
        return Stream.of(Arguments.of("""
                pcs cluster setup shop n1 n2
                pcs stonith create f fence_ipmilan ip=192.0.2.1 method=onoff pcmk_host_list=n1
                pcs stonith update f method=cycle
                """, 3), Arguments.of("""
                node n1
                primitive other Dummy
                primitive f stonith:fence_ipmilan \\
                    params method=cycle pcmk_host_list=n1
                """, 4), Arguments.of("""
                Cluster Name: shop
                Pacemaker Nodes:
                 n1 n2
                Stonith Devices:
                  Resource: f (class=stonith type=fence_ipmilan)
                    Attributes: f-instance_attributes
                      ip=192.0.2.1
                      method=cycle
                Cluster Properties: cib-bootstrap-options
                  have-watchdog=false
                """, 8), Arguments.of("""
                <cib validate-with="pacemaker-3.9"><configuration><crm_config/><nodes><node id="1" uname="f"/></nodes><resources>
                <!-- <primitive id="f"> method -->\s
                <primitive id="f" class="stonith" type="fence_ipmilan"><instance_attributes id="a">
                <nvpair id="m"
                    name="method" value="cycle"/>
                </instance_attributes></primitive></resources><constraints/></configuration></cib>
                """, 4));
    }

    @Test
    void importedFilesHaveLines() {
        Answer answer = Answer.to("check", "samples/review-me");

        assertThat(answer.places("FEN-09")).containsExactly("cib.xml:58");
        assertThat(answer.places("NET-08")).containsExactly("corosync.conf:8");
    }
}
