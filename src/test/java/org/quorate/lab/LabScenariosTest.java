package org.quorate.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.ProofSize;

/// Runs `lab test` on the samples and blueprints.
@Tag("full")
class LabScenariosTest {

    @TempDir
    Path folder;

    @Test
    void threeNodes() throws IOException {
        sample("three-node-remotes-guests");
    }

    @Test
    void twoNodes() throws IOException {
        sample("two-node-qdevice");
    }

    @Test
    void twoSites() throws IOException {
        sample("stretched-two-site");
    }

    static List<Arguments> blueprintsAndPlatforms() {
        List<Arguments> all = List.of(Arguments.of("postgresql-paf", "bare-metal"), Arguments.of("nfs-drbd", "bare-metal"),
                Arguments.of("gfs2-kvm-guests", "bare-metal"), Arguments.of("hana-scale-up", "azure"),
                Arguments.of("hana-scale-out", "bare-metal"), Arguments.of("ensa2", "aws"), Arguments.of("sqlserver-ag", "bare-metal"),
                Arguments.of("lustre-remotes", "bare-metal"), Arguments.of("openstack-compute", "bare-metal"));
        return ProofSize.CURRENT.sample(all);
    }

    @ParameterizedTest
    @MethodSource("blueprintsAndPlatforms")
    void blueprints(String name, String platform) throws IOException {
        LabUser user = new LabUser(folder);
        user.output("new", "--template", name, "--set", "platform=" + platform, "--set", "distribution=debian-12", "-o", "design.yaml");
        System.out.println(user.output("lab", "test", "--quiet", "design.yaml", "--scenario", "1"));
    }

    @ParameterizedTest
    @CsvSource({"gateway, unreachable:192.0.2.254@n1, return:192.0.2.254, false", "fence-over-cut-link, fibre, sw0-main, false",
            "san-one-switch, sw-san, return:sw-san, false", "client-switch, sw-public, return:sw-public, true"})
    void paths(String name, String first, String second, boolean isUnavailable) throws IOException {
        LabUser user = new LabUser(folder);
        String output = user.output("lab", "test", "--quiet", user.copy("src/test/resources/paths/" + name + ".yaml"), "--do", first,
                "--then", second);
        System.out.println(output);
        assertThat(output.contains("unavailable")).isEqualTo(isUnavailable);
    }

    @ParameterizedTest
    @CsvSource({"lost-node.xml, node2", "pair-on-one-switch.yaml, core"})
    void failedFencing(String file, String failure) throws IOException {
        LabUser user = new LabUser(folder);
        System.out.println(user.output("lab", "test", "--quiet", user.copy("src/test/resources/cases/recovery/" + file), "--do", failure));
    }

    private void sample(String name) throws IOException {
        LabUser user = new LabUser(folder);
        List<String> arguments = new ArrayList<>(List.of("lab", "test", "--quiet", user.copy("samples/" + name + ".yaml")));
        if (!ProofSize.CURRENT.isFull()) {
            arguments.addAll(List.of("--scenario", "1"));
        }
        String output = user.output(arguments.toArray(String[]::new));
        System.out.println(name + ": " + output);
    }
}
