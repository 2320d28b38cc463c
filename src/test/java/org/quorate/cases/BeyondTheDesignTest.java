package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.cli.Answer;
import org.quorate.cli.JsonAnswers;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.source.Source;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Topology;

/// What predictions say of the things around a cluster: the time that is asked for, the addresses that it pings, who built its Pacemaker.
class BeyondTheDesignTest {

    private static final String SITES = "src/test/resources/fixed-designs/stretched-two-site.yaml";

    @Test
    @Tag("wording")
    void aRecoveryThatTakesLongerThanAskedForIsSaid() {
        assertThat(Answer.to("simulate", "src/test/resources/fixed-designs/scale-out-16-64-64.yaml", "--fail", "rack-a").lines("Goal:"))
                .containsExactly("Failover within 300 s is not met: failover takes about 655 s.");
        assertThat(Answer.to("sweep", SITES).out()).contains("about 319 s; the goal is 180 s");
        assertThat(Answer.to("simulate", "src/test/resources/fixed-designs/two-node-qdevice.yaml", "--fail", "node1").out())
                .contains("fenced")
                .doesNotContain("not met");
    }

    @Test
    void aFileSystemGoesWithTheStorageOfItsDevice() {
        assertThat(JsonAnswers.to("sweep", "src/test/resources/fixed-designs/two-node-qdevice.yaml").path("failures"))
                .filteredOn(failure -> JsonAnswers.texts(failure.path("failed")).equals(List.of("san-1"))).singleElement()
                .satisfies(failure -> assertThat(JsonAnswers.texts(failure.path("lost"))).contains("shop1"));
    }

    @Test
    void theSweepSilencesEachPingedAddress() {
        String cluster = """
                node 1: a
                node 2: b
                property stonith-enabled=false
                primitive web ocf:pacemaker:Dummy
                primitive gw ocf:pacemaker:ping params host_list="192.0.2.1 192.0.2.2" multiplier=100
                clone gw-clone gw
                location connected web rule -inf: not_defined pingd or pingd lt 200
                """;
        assertThat(JsonAnswers.items(JsonAnswers.typing(cluster, "sweep", "-").path("pinged")))
                .extracting(each -> each.path("address")
                        .asString(), each -> JsonAnswers.texts(each.path("by")), each -> JsonAnswers.texts(each.path("lost")))
                .containsExactly(tuple("192.0.2.1", List.of("gw"), List.of("web")), tuple("192.0.2.2", List.of("gw"), List.of("web")));
    }

    @ParameterizedTest
    @CsvSource({"2.1.5-9.el9_2-a3f44794f94, true", "2.0.3-5.el8_2.1-4b1f869f0f, true", "2.0.1-4.el8_0.4-0eb7991564, false",
            "2.1.5-a3f44794f94, false"})
    void thePacemakerOfRhelFencesSeveralNodesAtOnce(String version, boolean isConcurrent) {
        assertThat(Facts.of(Designs.cluster().nodes(3).property("dc-version", version).design().topology()).fencing()
                .isConcurrent()).isEqualTo(isConcurrent);
    }

    @Test
    void theArchiveOfOneNodeDoesNotSpeakForTheOthers() throws IOException, UnusableFileException {
        Design design = Importer.read(Source.read("src/test/resources/forms/archives/sosreport-node1-2026-01-01-example.tar.xz").files(),
                false).design();
        Topology topology = design.topology();
        Optional<String> first = topology.all(ClusterNode.class).findFirst().orElseThrow().platform();
        List<ClusterNode> alike = topology.all(ClusterNode.class).map(node -> Components.with(node, "platform", first)).toList();

        assertThat(Facts.of(topology).fencing().isConcurrent()).isFalse();
        assertThat(Facts.of(topology.withElements(topology.elements().with(alike))).fencing().isConcurrent())
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({"RHEL 9.4, '', true", "'', '', false", "RHEL 9.4, 2.1.5-a3f44794f94, false"})
    void platformsTellOfRhelWhereAllAreKnownAndTheCibIsSilent(String second, String version, boolean isOfRhel) {
        Designs cluster = Designs.cluster().nodes(2);
        Topology topology = (version.isEmpty() ? cluster : cluster.property("dc-version", version)).design().topology();
        List<ClusterNode> nodes = topology.all(ClusterNode.class).map(node -> Components.with(node, "platform",
                Optional.of(node.name().equals("node1") ? "RHEL 9.4" : second).filter(text -> !text.isEmpty()))).toList();

        assertThat(Facts.of(topology.withElements(topology.elements().with(nodes))).fencing().isOfRhel()).isEqualTo(isOfRhel);
    }

    @Test
    @Tag("wording")
    void theSweepSaysWhatItDoesNotCount() {
        String cluster = "node 1: a\nnode 2: b\nprimitive d Dummy\ngroup g d meta is-managed=false\nproperty stonith-enabled=false\n";

        assertThat(Answer.typing(cluster, "sweep", "-").out()).contains("Nothing recovers g after a failure",
                "Warning: Fencing is disabled");
    }
}
