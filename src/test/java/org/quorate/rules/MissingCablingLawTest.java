package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.designfile.DesignText;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.rules.catalogue.RuleCatalogue;

/// Removing cabling from a sound design causes no warning, except that a node lacks the port that its peers have for a floating address.
class MissingCablingLawTest {

    private static final int DESIGNS = 12;
    /// Ports, the ports of BMCs, the switch of a port, and the networks of a site link.
    private static final List<Pattern> DETAILS = Stream.of("(?m)^ +\\{network: .*\n", ", port: \\{[^}]*}", ", through: [\\w-]+",
            "(?<=to: .), networks: \\[[^]]*]").map(Pattern::compile).toList();
    /// These are removed everywhere or nowhere: removing only some would describe a different network.
    private static final List<String> LISTS =
            List.of(", uplinks: \\[[^]]*]", "(?<=place: .), networks: \\[[^]]*]", "  siteLinks:\n(    .*\n)+");

    private final Checker checker = new Checker(RuleCatalogue.standard());

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void lessDetailCausesNoWarning(boolean hasAddresses) throws IOException, UnusableFileException {
        String file = Files.readString(Path.of("src/test/resources/paths/three-rooms.yaml"));
        String sound = hasAddresses ? file : file.replaceAll(", addresses: \\[[^]]*]|, address: 10\\.0\\.[01]\\.\\d", "");
        assertThat(warnings(sound)).isEmpty();
        Random random = new Random(1);
        for (int i = 0; i < DESIGNS; i++) {
            String reduced = reduce(sound, random);
            assertThat(warnings(reduced)).as(reduced).isEmpty();
        }
    }

    private static String reduce(String design, Random random) {
        String text = design;
        for (Pattern detail : DETAILS) {
            double share = random.nextDouble();
            text = detail.matcher(text).replaceAll(_ -> random.nextDouble() < share ? "" : "$0");
        }
        for (String list : LISTS) {
            text = random.nextInt(4) == 0 ? text.replaceAll(list, "") : text;
        }
        return text;
    }

    private List<String> warnings(String text) throws UnusableFileException {
        return checker.check(DesignText.parse("design", text).design()).findings().stream().filter(each -> each.severity() != Severity.INFO)
                .filter(each -> !(each.rule().equals("NET-16") && each.caseId().equals(Optional.of("floating"))))
                .map(each -> each.rule() + " " + each.message()).toList();
    }
}
