package org.quorate.advice.cure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.quorate.advice.Advise;
import org.quorate.advice.Plan;
import org.quorate.analysis.Facts;
import org.quorate.cli.GoalCases;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.Equipment;
import org.quorate.model.FencingLevel;
import org.quorate.model.Topology;
import org.quorate.rules.DesignCheck;
import org.quorate.simulate.safety.CheckedDesign;

/// Reads a first draft, and applies the plan for its goals.
public final class DraftCase {

    private DraftCase() {
    }

    /// @param replacements pairs of an old and a new text
    public static Design read(String name, String... replacements) throws IOException {
        String text = Files.readString(Path.of("src/test/resources/cases/drafts", name + ".yaml"));
        for (int i = 0; i < replacements.length; i += 2) {
            assertThat(text).contains(replacements[i]);
            text = text.replace(replacements[i], replacements[i + 1]);
        }
        return GoalCases.parsed(text);
    }

    /// Returns the design after its plan, which must be safe and leave no error.
    static Design finished(Design draft) {
        Plan plan = Advise.goals(draft);
        assertThat(plan.isUnsafe()).isFalse();
        Design after = plan.edit().orElseThrow().apply(draft);
        CheckedDesign checked = DesignCheck.of(Advise.CHECKER, after);
        assertThat(checked.goals().misses()).isEmpty();
        assertThat(checked.findings()).noneMatch(finding -> finding.severity() == Severity.ERROR);
        return after;
    }

    static List<List<String>> levels(Design design, String node) {
        return Facts.of(design.topology()).fencing().levels(node).stream().map(FencingLevel::devices).toList();
    }

    /// Returns the connections of an object as `pdu:outlet`.
    static List<String> cords(Design design, String name) {
        Topology topology = design.topology();
        return topology.named(Equipment.class, name).orElseThrow().supplies().stream().map(supply -> topology
                .find(supply.source().orElseThrow()).orElseThrow().name() + supply.outlet().map(":"::concat).orElse("")).toList();
    }
}
