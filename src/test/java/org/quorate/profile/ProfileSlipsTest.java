package org.quorate.profile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.agents.DescriptionSlips;
import org.quorate.analysis.Facts;
import org.quorate.cli.Answer;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.rules.Rules;
import org.quorate.rules.catalogue.RuleCatalogue;

class ProfileSlipsTest {

    private static final Rules RULES = RuleCatalogue.standard();
    private static final String HEAD = "quorate: 3\nagents:\n  ";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            vip: owns address {a}, is strict-address | vip          | owns address {a}; is strict-address
            vip: owns address {a} and is server      | vip          | owns address {a}; is server
            vip: owns address {a} is server          | vip          | owns address {a}; is server
            vip: owns address {a}, is sever          | vip          | owns address {a}
            vip: owns address {a}.                   | vip          | owns address {a}
            vip: owns address $a; is server          | vip          | is server
            pdu: targets hosts,machines              | pdu          | targets hosts machines
            ocf::shop:vip: is server                 | ocf:shop:vip | is server
            OCF:shop:vip: is server                  | ocf:shop:vip | is server
            vip,web: is server                       | vip, web     | is server
            shop:vip: is server                      | shop:vip     | is server
            ocf:vip: is server                       | ocf:vip      | is server
            ocf:shop:*: is server                    | ocf:shop:*   | is server
            """)
    void aSlipGetsAWarningAtItsLine(String written, String names, String statements) throws UnusableFileException {
        Profile profile = ProfileText.parse("team.yaml", HEAD + written, RULES);

        assertThat(profile.agents()).isEqualTo(Map.of(names, statements));
        assertThat(profile.warnings()).extracting(FileProblem::line).containsOnly(3);
    }

    @Test
    void theBuiltInDescriptionsHaveNoSlips() throws IOException {
        List<String> slips = new ArrayList<>();
        Files.readString(Path.of("src/main/resources/agents/catalogue.txt")).replace("\n ", " ").lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#")).map(line -> line.split(": ", 2)).forEach(line -> {
                    boolean holdsDefaultTimes = line[0].matches("((typical|method):[a-z]+(, )?)+");
                    if (!holdsDefaultTimes) {
                        DescriptionSlips.names(line[0], slips::add);
                    }
                    Stream.of(line[1].split("; *"))
                            .filter(each -> each.matches("(is|owns|uses|provides|sets|score|rejoins|targets|connects) .*"))
                            .forEach(each -> DescriptionSlips.statements(each, slips::add));
                });

        assertThat(slips).isEmpty();
    }

    @Test
    void commandsAndTheWindowUseTheProfileAndWarn(@TempDir Path folder) throws IOException {
        Path profile = Files.writeString(folder.resolve("team.yaml"), HEAD + "ocf::shop:vip: owns address {address}, is strict-address");
        String design = Files.writeString(folder.resolve("shop.yaml"), """
                quorate: 2
                settings: {profile: team.yaml}
                cluster:
                  nodes: [{node: n1..n3}]
                  resources:
                    - {primitive: vip1..vip2, agent: "ocf:shop:vip", parameters: {address: 192.0.2.50}}
                """).toString();
        Answer check = Answer.to("check", design);

        assertThat(check.out()).contains("RES-25").doesNotContain("NOD-13");
        for (Answer answer : List.of(check, Answer.to("simulate", design), Answer.to("export", design, "--format", "pcs"))) {
            assertThat(answer.err()).containsOnlyOnce("team.yaml:3:3:");
        }
        assertThat(new Profiles(RULES, Optional.empty(), profile).check(Design.EMPTY, Facts.of(Design.EMPTY.topology()), Optional.empty())
                .findings()).anyMatch(finding -> finding.rule().equals("profile") && finding.severity() == Severity.WARNING);
    }
}
