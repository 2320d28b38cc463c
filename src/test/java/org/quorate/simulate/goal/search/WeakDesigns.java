package org.quorate.simulate.goal.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.model.ServiceGoal;
import org.quorate.simulate.goal.GoalMatrix;

/// Reads the cabled designs, and gives them goals.
public final class WeakDesigns {

    private WeakDesigns() {
    }

    /// @param replacements pairs of a regular expression that must occur, and its replacement
    public static Design read(String name, String... replacements) {
        try {
            String text = Files.readString(Path.of("src/test/resources/paths", name + ".yaml"));
            for (int i = 0; i < replacements.length; i += 2) {
                assertThat(text).containsPattern(replacements[i]);
                text = text.replaceAll(replacements[i], replacements[i + 1]);
            }
            return DesignText.parse(name, text).design();
        } catch (IOException | UnusableFileException unreadable) {
            throw new IllegalStateException(unreadable);
        }
    }

    public static Design requiring(Design design, FailureKind... kinds) {
        return design.withGoals(List.of(new ServiceGoal(List.of(), List.of(kinds), Optional.empty())));
    }

    public static GoalMatrix matrix(Design design) {
        return GoalSearch.of(Facts.of(design.topology())).required(design, LocalDate.EPOCH);
    }
}
