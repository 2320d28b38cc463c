package org.quorate.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.cli.Answer;
import org.quorate.cli.SimulateAnswer;
import org.quorate.finding.UnusableFileException;
import org.quorate.rules.catalogue.RuleCatalogue;

class OwnAgentsTest {

    private static final String DESIGN = """
            quorate: 2
            settings: {profile: team.yaml}
            topology:
              hosts: [{name: node1..node3}]
            cluster:
              nodes: [{node: node1..node3}]
              resources:
                - {primitive: power, agent: "stonith:fence_shop", parameters: {machines: node1}}
            """;

    @TempDir
    Path folder;

    @Test
    void checkAndSimulateReadTheTargetsThatTheProfileNames() throws IOException {
        String design = Files.writeString(folder.resolve("shop.yaml"), DESIGN).toString();
        Files.writeString(folder.resolve("team.yaml"), "severities: {NET-05: off}");
        assertThat(Answer.to("check", design).places("FEN-03")).isEmpty();
        assertThat(SimulateAnswer.to(design, "--fail", "node2").unfenced()).isEmpty();

        Files.writeString(folder.resolve("team.yaml"), "quorate: 3\nagents:\n  fence_shop: cuts power chassis; targets machines\n");
        assertThat(Answer.to("check", design).places("FEN-03")).hasSize(2);
        assertThat(SimulateAnswer.to(design, "--fail", "node2").unfenced()).hasSize(1);
    }

    @Test
    void predictionsTakeTheProfileOption() throws IOException {
        String design = Files.writeString(folder.resolve("shop.yaml"), DESIGN).toString();
        String other =
                Files.writeString(folder.resolve("other.yaml"), "quorate: 3\nagents:\n  fence_shop: cuts power chassis; targets machines\n")
                        .toString();

        assertThat(SimulateAnswer.to(design, "--fail", "node2", "--profile", other).unfenced()).hasSize(1);
        assertThat(Answer.to("sweep", design, "--profile", folder.resolve("absent.yaml").toString()).code()).isEqualTo(2);
    }

    @Test
    void aFullAgentNameAndPlaceholdersNeedNoQuotes() throws UnusableFileException {
        assertThat(ProfileText.parse("p", "quorate: 3\nagents:\n  ocf:shop:vip: owns address {ip}\n", RuleCatalogue.standard()).agents())
                .isEqualTo(Map.of("ocf:shop:vip", "owns address {ip}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"quorate: 10", "quorate: new", "quorate: 4\nagents: {a: connects clients 80}",
            "quorate: 3\nagents: {a: is nothing}", "quorate: 3\nagents: {a: [is server]}"})
    void aMistakeIsRefused(String profile) {
        assertThatThrownBy(() -> ProfileText.parse("p", profile, RuleCatalogue.standard())).isInstanceOf(UnusableFileException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "quorate: 3", "quorate: 9"})
    void everyVersionCanUseEveryStatement(String version) throws Exception {
        String profile = version + "\nagents: {a: is keeps-data, b: connects clients 80/tcp}";

        assertThat(ProfileText.parse("p", profile, RuleCatalogue.standard()).agents()).containsKeys("a", "b");
    }

    @Test
    void format4DescribesTraffic() throws IOException {
        String design =
                Files.writeString(folder.resolve("shop.yaml"), DESIGN.replace("machines: node1", "url: 'https://power:8443/'")).toString();
        Files.writeString(folder.resolve("team.yaml"), "quorate: 4\nagents:\n  fence_shop: connects fencing {url|port}/tcp {url|server}\n");

        assertThat(Answer.to("export", design, "--format", "flows").out()).contains("Fencing,node2,,power,power,tcp,8443,\n");
    }
}
