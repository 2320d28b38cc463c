package org.quorate.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.platform.FileNames;
import org.quorate.profile.Places;
import org.quorate.profile.Profiles;
import org.quorate.rules.Checker;
import org.quorate.rules.Rules;
import picocli.CommandLine.Option;

/// The `--profile` option, which selects a team's rules and severities.
final class ProfileOption {

    @Option(names = "--profile", paramLabel = "FILE",
            description = "A profile with your team's severities and custom rules (default: the design's profile, "
                    + "or profile.yaml in your configuration folder).")
    private @Nullable Path profile;

    /// Returns the option as it was typed.
    Stream<String> arguments() {
        return Stream.ofNullable(profile).flatMap(file -> Stream.of("--profile", file.toString()));
    }

    /// What judges a design.
    ///
    /// @param file of the design
    Checker checker(Rules standard, Design design, String file) throws IOException, UnusableFileException {
        return new Profiles(standard, Optional.ofNullable(profile), Places.ofUser().profile()).checker(design, FileNames.path(file));
    }

    /// The same, but a prediction continues without a broken profile that was not given with the option. `check` reports that profile.
    Checker checkerForPrediction(Design design, String file) throws IOException, UnusableFileException {
        return profile != null ? checker(Rules.standard(), design, file)
                : new Profiles(Rules.standard(), Optional.empty(), Places.ofUser().profile()).usable(design, FileNames.path(file));
    }

    /// The rules that count for every design.
    Rules rules() throws IOException, UnusableFileException {
        return checker(Rules.standard(), Design.EMPTY, "").rules();
    }
}
