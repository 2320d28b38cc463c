package org.quorate.cases;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import org.quorate.analysis.Facts;
import org.quorate.cli.GoalCases;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.search.GoalSearch;

/// Loads the designs whose right results follow from the sources of agents.
final class UpstreamCases {

    private UpstreamCases() {
    }

    /// @param edits pairs of a text in the file and its replacement
    static Design design(String name, String... edits) {
        try {
            String text = Files.readString(Path.of("src/test/resources/cases/upstream", name + ".yaml"));
            for (int i = 0; i < edits.length; i += 2) {
                if (!text.contains(edits[i])) {
                    throw new IllegalArgumentException(name + " lacks " + edits[i]);
                }
                text = text.replace(edits[i], edits[i + 1]);
            }
            return GoalCases.parsed(text);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    static GoalCell cell(Design design, String service, FailureKind kind) {
        return GoalSearch.of(Facts.of(design.topology())).required(design, LocalDate.of(2027, 1, 1)).cell(service, kind).orElseThrow();
    }
}
