package org.quorate.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.output.Streams;
import org.quorate.cli.output.Terminal;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.platform.FileNames;
import org.quorate.profile.Places;
import org.quorate.profile.Profiles;
import org.quorate.rules.Checker;
import org.quorate.rules.Rules;
import org.quorate.rules.catalogue.RuleCatalogue;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The `--profile` option, which selects a team's rules and severities.
final class ProfileOption {

    @Option(names = "--profile", paramLabel = "FILE",
            description = "A profile with your team's severities and custom rules (default: the design's profile, "
                    + "or profile.yaml in your configuration folder).")
    private @Nullable Path profile;

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    private final Set<String> reportedSlips = new HashSet<>();

    /// Returns the option as it was typed.
    Stream<String> arguments() {
        return Stream.ofNullable(profile).flatMap(file -> Stream.of("--profile", file.toString()));
    }

    /// What judges a design.
    ///
    /// @param file of the design
    Checker checker(Rules standard, Design design, String file) throws IOException, UnusableFileException {
        return new Profiles(standard, Optional.ofNullable(profile), Places.ofUser().profile()).checker(design, FileNames.path(file),
                this::warn);
    }

    private void warn(String slip) {
        if (reportedSlips.add(slip)) {
            Objects.requireNonNull(command).commandLine().getErr().println(warning(slip));
        }
    }

    private static String warning(String text) {
        return Terminal.line("warning: " + text);
    }

    /// The same, but a prediction continues without a broken profile that was not given with the option. `check` reports that profile.
    Checker checkerForPrediction(Design design, String file) throws IOException, UnusableFileException {
        try {
            return checker(RuleCatalogue.standard(), design, file);
        } catch (IOException | UnusableFileException unusable) {
            if (profile != null) {
                throw unusable;
            }
            return usable(design, file);
        }
    }

    /// Returns the checker of a command without the option. It warns of an unusable profile and continues, because Git runs `diff`
    /// and `merge` on copies in other folders.
    static Checker checkerOf(Design design, String file, Streams streams) {
        try {
            return Profiles.ofUser().checker(design, FileNames.path(file), slip -> streams.err().println(warning(slip)));
        } catch (IOException | UnusableFileException unusable) {
            streams.err().println(warning("The profile cannot be used, so its rules are skipped. " + unusable.getMessage()));
            return usable(design, file);
        }
    }

    /// Returns the checker with the design's profile, or without it if it is unusable.
    static Checker usable(Design design, String file) {
        return Profiles.ofUser().usable(design, FileNames.path(file));
    }

    /// The rules that count for every design.
    Rules rules() throws IOException, UnusableFileException {
        return checker(RuleCatalogue.standard(), Design.EMPTY, "").rules();
    }
}
