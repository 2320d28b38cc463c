package org.quorate.cli;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.Draft;
import org.quorate.designfile.yaml.Place;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.NamedText;

/// Adds to what is wrong with the form of a design the misspelt names and words in the rest of it, so that one round of corrections
/// settles both. Other rules wait until the design is whole.
final class Misspelt {

    private Misspelt() {
    }

    static UnusableFileException with(UnusableFileException wrong, NamedText text) {
        Draft draft = DesignText.draft(text.text());
        List<FileProblem> words =
                draft.rest().stream()
                        .flatMap(rest -> ProfileOption.usable(rest.design(), text.name()).check(rest.design()).findings().stream()
                                .filter(finding -> finding.has(Trait.MISSPELLING) && !speaksOf(draft.lost(), finding))
                                .map(finding -> problem(finding, rest.places().of(finding)))).toList();
        return new UnusableFileException(wrong.file(), Stream.concat(wrong.problems().stream(), words.stream())
                .sorted(Comparator.comparingInt(FileProblem::line).thenComparingInt(FileProblem::column)).toList());
    }

    private static boolean speaksOf(Set<String> lost, Finding finding) {
        return finding.target().value().filter(lost::contains).isPresent();
    }

    private static FileProblem problem(Finding finding, Place place) {
        String meant = finding.fixes().stream().map(fix -> fix.label() + ".").findFirst()
                .or(() -> finding.because().stream().findFirst()).map(" "::concat).orElse("");
        return new FileProblem(Severity.ERROR, place.line(), place.column(), finding.rule() + " " + finding.message() + meant);
    }
}
