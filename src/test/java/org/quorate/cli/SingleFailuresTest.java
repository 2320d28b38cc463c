package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.Designs;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// The matrix, the count, the JSON and `diff` know the same single failures.
class SingleFailuresTest {

    private static final String ONE_PORT = "src/test/resources/cases/one-port.yaml";
    private static final String WITH_PING = "src/test/resources/cases/one-port-ping.yaml";

    @TempDir
    Path folder;

    @Test
    @Tag("wording")
    void theCountIncludesAPortAndNamesThoseThatNeedAMove() {
        assertThat(Answer.to("sweep", ONE_PORT).out().replaceAll("\\s+", " ")).contains(
                "1 of 20 single failures leaves services stopped or unavailable.",
                "2 more do so if resources run on other nodes (host:elm2/port3 and host:elm3/port3).");
    }

    @Test
    void aPortIsACutSet() throws IOException {
        JsonNode sweep = json("sweep", ONE_PORT);

        assertThat(sweep.at("/cutSets/service/shop")).hasToString("[[\"host:elm1/port3\"]]");
        assertThat(sweep.at("/failures")).filteredOn(each -> !each.get("unavailable").isEmpty())
                .extracting(each -> each.at("/failed/0").asString())
                .containsExactly("host:elm1/port3");
    }

    @Test
    void soIsACrashThatIsNotRecovered() throws IOException {
        Designs designs = cluster().operation("web", "monitor", "10s", "on-fail", "stop");

        assertThat(json("sweep", saved("stops", designs)).at("/cutSets/service/web")).hasToString("[[\"crash:web\"]]");
        assertThat(consequences(saved("restarts", cluster().operation("web", "monitor", "10s")), saved("stops", designs)))
                .contains("warning If web crashes");
    }

    @Test
    void aFailoverThatBecomesAnOutageIsWorse() throws IOException {
        assertThat(consequences(WITH_PING, ONE_PORT)).containsExactly("warning If host:elm1/port3 fails");
    }

    @Test
    void soIsAnOutageThatNeedsAMoveFirst() throws IOException {
        String ports = """
                    - name: elm%d
                      controller: {address: 10.20.9.%1$d}
                      ports: [{network: ring0, address: 10.20.0.%1$d}, {network: ring1, address: 10.20.1.%1$d}, {network: front}%s]
                """;
        String design = Files.readString(Path.of(ONE_PORT)).replace("10.20.5.0/24}", "10.20.5.0/24, bonded: true}")
                .replaceFirst("(?s)    - name: elm1\\.\\.elm3.*?(?=cluster:\n)", "HOSTS");
        String second = ", {network: front}";
        String two = ports.formatted(1, second) + ports.formatted(2, second);
        Path bonded = Files.writeString(folder.resolve("bonded.yaml"), design.replace("HOSTS", two + ports.formatted(3, second)));
        Path single = Files.writeString(folder.resolve("single.yaml"), design.replace("HOSTS", two + ports.formatted(3, "")));

        assertThat(consequences(bonded.toString(), single.toString())).contains("warning Availability of shop (network)");
    }

    @Test
    void longerRecoveriesAreOneInfoWithTheirCause() throws IOException {
        String fast = saved("fast", cluster().resource("db").operation("web", "monitor", "10s").operation("db", "monitor", "10s"));
        String slow = saved("slow", cluster().resource("db").operation("web", "monitor", "40s").operation("db", "monitor", "30s")
                .param("fence-node1", "username", "other"));

        assertThat(consequences(fast, slow)).containsExactly("info Recovery time of web and db (crash)");
        assertThat(json("diff", fast, slow).at("/consequences/0/because")).hasToString("[\"resource web\"]");
        assertThat(consequences(slow, fast)).isEmpty();
    }

    @Test
    void aSlowerFailureDoesNotHideBehindTheSlowestOfItsKind() throws IOException {
        String fast = saved("fast", shop("10s"));
        String slow = saved("slow", shop("100s"));

        assertThat(consequences(fast, slow)).containsExactly("info Recovery time of shop (crash)");
        JsonNode slower = json("diff", fast, slow).at("/consequences/0");
        assertThat(slower.toString()).contains("12 s if ip crashes", "57 s if ip crashes");
        assertThat(slower.get("because")).hasToString("[\"resource ip\"]");
        assertThat(consequences(slow, fast)).isEmpty();
    }

    @Test
    void norBehindAnOutageOfItsKind() throws IOException {
        String fast = saved("fast", shop("10s").operation("web", "monitor", "20s", "on-fail", "stop"));
        String slow = saved("slow", shop("100s").operation("web", "monitor", "20s", "on-fail", "stop"));

        assertThat(consequences(fast, slow)).containsExactly("info Recovery time of shop (crash)");
    }

    @Test
    void aFailureThatDidNotInterruptAServiceIsSlower() throws IOException {
        String apart = saved("apart", webAndDatabase());
        String ordered = saved("ordered", webAndDatabase().order("db", "web"));

        assertThat(json("diff", apart, ordered).get("consequences").toString()).contains("web continues if db crashes");
    }

    @Test
    void aServiceOnAnotherNodeIsNotSlower() throws IOException {
        String first = saved("first", cluster().location("web", "node1", "INFINITY").location("web", "node2", "-INFINITY"));
        String second = saved("second", cluster().location("web", "node2", "INFINITY").location("web", "node1", "-INFINITY"));

        assertThat(consequences(first, second)).noneMatch(each -> each.contains("Recovery time"));
    }

    @Test
    void aRemoteNodeThatCouldNotStartHasNothingToLose() throws IOException {
        Path repaired = Path.of("src/test/resources/slips/designs/sbd-disk.yaml");
        Path stopped = Files.writeString(folder.resolve("stopped.yaml"),
                Files.readString(repaired).replace("  resources:\n", "  properties: {symmetric-cluster: false}\n  resources:\n"));

        assertThat(consequences(stopped.toString(), repaired.toString())).noneMatch(each -> each.startsWith("warning If"));
    }

    private static Designs shop(String intervalOfIp) {
        return cluster().resource("ip").operation("ip", "monitor", intervalOfIp).operation("web", "monitor", "200s")
                .group("shop", "ip", "web");
    }

    private static Designs webAndDatabase() {
        return cluster().resource("db").operation("db", "monitor", "10s").operation("web", "monitor", "200s");
    }

    @Test
    void fewerServingInstancesAreWorse() throws IOException {
        String three = saved("three", cluster().clone("webs", "web").meta("webs", "clone-max", "3"));
        String two = saved("two", cluster().clone("webs", "web").meta("webs", "clone-max", "2").location("webs", "node3", "-INFINITY"));

        assertThat(consequences(three, two)).contains("info Instances of webs (crash, host)");
    }

    private static Designs cluster() {
        return Designs.cluster().hosts(3).fenceEach().resourceDefault("resource-stickiness", "100").resource("web");
    }

    private String saved(String name, Designs designs) throws IOException {
        return Files.writeString(folder.resolve(name + ".yaml"), DesignText.print(designs.design(), Comments.NONE)).toString();
    }

    private static List<String> consequences(String before, String after) throws IOException {
        return json("diff", before, after).get("consequences").valueStream()
                .map(each -> each.get("severity").asString() + " " + each.get("topic").asString()).toList();
    }

    private static JsonNode json(String... arguments) throws IOException {
        return new ObjectMapper()
                .readTree(Answer.to(Stream.concat(Stream.of(arguments), Stream.of("--format", "json")).toArray(String[]::new)).out());
    }
}
