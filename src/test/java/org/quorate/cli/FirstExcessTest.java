package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Input past a limit gets one message, which names the limit and the first line that exceeds it.
class FirstExcessTest {

    private static final String HOSTS = "quorate: 2\ntopology:\n  hosts:\n";
    private static final String CIB = """
            <cib validate-with="pacemaker-3.0"><configuration><crm_config/><nodes/><resources>
              <clone id="c"><primitive id="p" class="ocf" provider="heartbeat" type="Dummy"/>
                <meta_attributes id="m">
                  <nvpair id="n" name="clone-max" value="1001"/>
            </meta_attributes></clone></resources><constraints/></configuration></cib>
            """;

    @TempDir
    private Path folder;

    private static String lines(int count, IntFunction<String> line) {
        return IntStream.range(0, count).mapToObj(line).collect(Collectors.joining("\n", "", "\n"));
    }

    private Path file(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private Answer imported(Path input) {
        return Answer.to("import", input.toString(), "-o", folder.resolve("out.yaml").toString());
    }

    static Stream<Arguments> inputs() {
        return Stream.of(Arguments.of("ranges.csv", "Name,Rack\n" + lines(4000, "r%dn[1-1000],R1"::formatted), 7, "5000 rows"),
                Arguments.of("last.csv", "Name,Rack\n" + lines(5, "r%dn[1-1000],R1"::formatted) + "one,R1\n", 7, "5000 rows"),
                Arguments.of("switches.csv", "Switch,Uplink\n" + lines(40, "s%dn[1-1000],core"::formatted), 7, "5000 rows"),
                Arguments.of("rows.csv", "Name,Rack\n" + lines(6000, "n%d,R1"::formatted), 5002, "5000 rows"),
                Arguments.of("columns.csv", "Hosts\nName" + ",x".repeat(500) + "\nn1,1\n", 2, "500 columns"),
                Arguments.of("cib.xml", CIB, 4, "1000 instances"),
                Arguments.of("pcs.sh", "pcs resource create p ocf:heartbeat:Dummy\npcs resource clone p clone-max=1001\n", 2,
                        "1000 instances"),
                Arguments.of("config.crm", "node n1\nprimitive p ocf:heartbeat:Dummy\nclone c p meta clone-max=1001\n", 3,
                        "1000 instances"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("inputs")
    void anImportNamesTheLineAndTheLimit(String name, String text, int line, String limit) throws IOException {
        Answer answer = imported(file(name, text));

        assertThat(answer.code()).isEqualTo(2);
        assertThat(answer.err().lines().filter(each -> each.contains(name + ":"))).singleElement().asString()
                .contains(name + ":" + line + ":", limit);
    }

    @Test
    void theRangesOfADesignAreCountedBeforeAnyIsRead() throws IOException {
        String ranges = lines(4000, "    - {name: r%dn1..r%<dn1000, cores: many}"::formatted);

        Answer answer = Answer.to("check", file("design.yaml", HOSTS + ranges).toString());

        assertThat(answer.code()).isEqualTo(2);
        assertThat(answer.err()).contains("design.yaml:404:", "limit of 2 million values").doesNotContain("many");
    }

    @Test
    void defaultsCountForEachItem() throws IOException {
        String defaults = "    - defaults: {ports: [%s]}\n".formatted("{}, ".repeat(9995));

        Answer answer = Answer.to("check", file("design.yaml", HOSTS + defaults + lines(300, "    - {name: n%d}"::formatted)).toString());

        assertThat(answer.err()).contains("design.yaml:205:", "limit of 2 million values");
    }

    @Test
    void aLongDesignStillNamesItsError() throws IOException {
        String text = HOSTS + "    - {name: n1, cores: many}\n" + lines(2500, _ -> "# " + "x".repeat(80));

        assertThat(Answer.to("check", file("design.yaml", text).toString()).err()).contains("design.yaml:4:", "many");
    }

    @Test
    void skippedPartsOfAFolderAreNamed() throws IOException {
        file("play/hosts.yml", "all:\n  hosts:\n    n1:\n    n2:\n");
        file("play/site.yml", "- hosts: all\n  vars: {ha_cluster_cluster_name: c}\n  roles: [linux-system-roles.ha_cluster]\n");
        file("play/group_vars/all/" + "a/".repeat(8) + "deep.yml", "ha_cluster_cluster_name: d\n");
        file("node/cib.xml", CIB.replace("1001", "1").replace("<nodes/>", "<nodes><node id=\"1\" uname=\"n1\"/></nodes>"));
        file("node/n1/cpuinfo", "\n".repeat((4 << 20) + 1));

        assertThat(imported(folder.resolve("node")).err()).contains("limit of 4 MiB");
        Files.delete(folder.resolve("out.yaml"));
        assertThat(imported(folder.resolve("play")).err()).contains("limit of 8 nested folders");
    }
}
