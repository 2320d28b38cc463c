package org.quorate.profile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.agents.CostlyPatternException;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.AgentPatterns;
import org.quorate.designfile.DesignFile;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.Topology;
import org.quorate.platform.FileNames;
import org.quorate.rules.CheckResult;
import org.quorate.rules.Checker;
import org.quorate.rules.Rules;
import org.quorate.rules.catalogue.RuleCatalogue;

/// Finds the one profile that counts for a design: the given one, else the one that the design names, else the user's own.
///
/// @param given what was asked for; empty: nothing
/// @param own   where the user's may be
public record Profiles(Rules standard, Optional<Path> given, Path own) {

    /// Those of whoever runs the program, if no profile was asked for.
    public static Profiles ofUser() {
        return new Profiles(RuleCatalogue.standard(), Optional.empty(), Places.ofUser().profile());
    }

    /// Returns the checker for lessons, whose goals must not depend on the learner's profile.
    public static Checker forLessons() {
        return new Checker(RuleCatalogue.standard());
    }

    /// Judges a design. A profile that cannot be used is one more finding.
    public CheckResult check(Design design, Facts facts, Optional<Path> file) {
        return check(design, facts, file, UnaryOperator.identity());
    }

    /// @param adapted changes the profile's checker, for example with [Checker#forCluster]
    public CheckResult check(Design design, Facts facts, Optional<Path> file, UnaryOperator<Checker> adapted) {
        try {
            List<String> slips = new ArrayList<>();
            Checker checker = tried(checker(design, file, slips::add), design);
            CheckResult result = adapted.apply(checker).checkInParallel(design, facts);
            return withFinding(result, Severity.WARNING, slips);
        } catch (IOException | UnusableFileException | CostlyPatternException wrong) {
            return without(String.valueOf(wrong.getMessage()), design, facts);
        }
    }

    private CheckResult without(String reason, Design design, Facts facts) {
        return withFinding(new Checker(standard).check(design, facts), Severity.ERROR, List.of("The profile cannot be used. " + reason));
    }

    /// Adds one finding about the profile, with the first message as its title.
    private static CheckResult withFinding(CheckResult result, Severity severity, List<String> messages) {
        if (messages.isEmpty()) {
            return result;
        }
        Finding finding = new Finding("profile", severity, messages.getFirst(), List.of(), messages.subList(1, messages.size()), List.of());
        return new CheckResult(Stream.concat(Stream.of(finding), result.findings().stream()).sorted(Comparator.comparing(Finding::severity))
                .toList(), result.muted(), result.unjudged());
    }

    /// What judges a design; without a profile that cannot be used, which the check itself tells.
    public Checker usable(Design design, Optional<Path> file) {
        try {
            return checker(design, file);
        } catch (IOException | UnusableFileException unusable) {
            return new Checker(standard);
        }
    }

    /// The same for the window, which also continues without a profile whose patterns exceed their budget in this design.
    public Checker inWindow(Design design, Optional<Path> file) {
        try {
            return tried(usable(design, file), design);
        } catch (CostlyPatternException costly) {
            return new Checker(standard);
        }
    }

    private static Checker tried(Checker checker, Design design) {
        Topology described = checker.described(design).topology();
        if (!described.ownAgents().isEmpty()) {
            AgentPatterns.tryAll(Facts.of(described));
        }
        return checker;
    }

    /// What judges a design.
    ///
    /// @param file of the design, beside which the profile is looked for; empty: it has none
    /// @throws IOException           if the profile cannot be read; the message is a sentence for users
    /// @throws UnusableFileException if it has mistakes
    public Checker checker(Design design, Optional<Path> file) throws IOException, UnusableFileException {
        return checker(design, file, _ -> {});
    }

    /// @param warn receives each slip in the profile, with its file and line
    public Checker checker(Design design, Optional<Path> file, Consumer<String> warn) throws IOException, UnusableFileException {
        Optional<Path> named = given.or(() -> find(design, file));
        if (named.isEmpty()) {
            return new Checker(standard);
        }
        Profile profile = ProfileText.parse(FileNames.of(named.get()), DesignFile.readText(named.get()), standard);
        profile.warnings().forEach(
                slip -> warn.accept("%s:%d:%d: %s".formatted(FileNames.of(named.get()), slip.line(), slip.column(), slip.message())));
        return new Checker(standard.with(profile.rules()), profile.severities(), LocalDate::now).withAgents(profile.agents());
    }

    private Optional<Path> find(Design design, Optional<Path> file) {
        return design.settings().profile().map(name -> file.map(beside -> beside.resolveSibling(name)).orElse(Path.of(name)))
                .or(() -> Optional.of(own).filter(Files::exists));
    }
}
