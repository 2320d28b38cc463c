package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.rules.catalogue.RuleCatalogue;

/// The index of the rules in the docs names every rule. `-Dgolden.update=true` writes it anew.
class RuleDocsTest {

    private static final Path INDEX = Path.of("docs/rules/README.md");
    private static final String PAGES = "../../src/main/resources/rules/";

    private static final String HEAD = """
            # Design rules

            Quorate has %d rules. %d of them check designs; the exporters enforce the others. Each rule links to a page that explains
            the impact, the fix, and when to accept the finding. `./quorate explain FEN-24` prints the same page.
            """;

    private static final String EXEMPT_HEAD = """

            ## Fixes that change where resources can run

            | The fix | Rules |
            | --- | --- |
            """;

    @Test
    void theIndexIsUpToDate() throws IOException {
        Rules rules = RuleCatalogue.standard();
        String index = index(rules);
        if (Boolean.getBoolean("golden.update")) {
            Files.writeString(INDEX, index);
        }
        assertThat(index).as("every rule belongs to a concern").contains(rules.ids().stream().map("[%s]"::formatted).toList());
        assertThat(Files.readString(INDEX)).as("-Dgolden.update=true writes it anew").isEqualTo(index);
    }

    private static String index(Rules rules) {
        StringBuilder text = new StringBuilder(HEAD.formatted(rules.ids().size(), rules.checks().size()));
        concerns().forEach((concern, title) -> {
            text.append("\n## %s\n\n| Rule | Severity | Summary |\n| --- | --- | --- |\n".formatted(title));
            rules.pages().stream().filter(page -> page.id().startsWith(concern)).sorted(Comparator.comparing(RulePage::id))
                    .map(RuleDocsTest::row).forEach(text::append);
        });
        text.append(EXEMPT_HEAD);
        for (FixExemption exemption : FixExemption.values()) {
            List<String> ids = rules.ids().stream()
                    .filter(id -> RuleCatalogue.standard().declaration(id).fixExemption.equals(Optional.of(exemption)))
                    .sorted().toList();
            text.append("| %s | %s |\n".formatted(purpose(exemption), String.join(", ", ids)));
        }
        return text.toString();
    }

    private static String purpose(FixExemption exemption) {
        return switch (exemption) {
            case PROTECTS_DATA -> "Protects data";
            case LIFTS_LEFTOVER_BAN -> "Lifts a ban or standby that is left over";
            case LIFTS_REPORTED_BAN -> "Lifts the ban that the finding reports";
            case REPAIRS_NODE -> "Repairs a remote or guest node";
        };
    }

    private static String row(RulePage page) {
        String severity = page.kind() == RulePage.Kind.CHECK ? page.severity().word() : page.kind().term();
        return "| [%s](%s%s.md) %s | %s | %s |\n".formatted(page.id(), PAGES, page.id(), page.title(), severity, page.summary());
    }

    private static Map<String, String> concerns() {
        Map<String, String> concerns = new LinkedHashMap<>();
        concerns.put("QUO", "Quorum and votes");
        concerns.put("FEN", "Fencing");
        concerns.put("REM", "Remote and guest nodes");
        concerns.put("NOD", "Cluster nodes");
        concerns.put("NET", "Corosync network");
        concerns.put("RES", "Resources and constraints");
        concerns.put("CAP", "Capacity");
        concerns.put("DOM", "Failure domains");
        concerns.put("OPS", "Operations");
        concerns.put("GOAL", "Goals");
        concerns.put("EXP", "Exports");
        return concerns;
    }
}
