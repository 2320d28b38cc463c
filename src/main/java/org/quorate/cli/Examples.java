package org.quorate.cli;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.text.DataFile;

/// What people do with each subcommand, for its help and its manual page. Each line is a call behind `quorate`, and what it is for.
final class Examples {

    static final List<String> ALL = DataFile.text(Examples.class, "examples.txt").lines().toList();

    private Examples() {
    }

    /// For a subcommand, none if it has no example.
    static String[] of(String subcommand) {
        return having(subcommand).flatMap(Examples::lines).toArray(String[]::new);
    }

    /// The first one of each subcommand.
    static String[] first(String... subcommands) {
        return Stream.of(subcommands).flatMap(each -> having(each).limit(1)).flatMap(Examples::lines).toArray(String[]::new);
    }

    /// The first call of a subcommand, as it is typed.
    static Optional<String> call(String subcommand) {
        return having(subcommand).flatMap(Examples::lines).skip(1).findFirst().map(String::strip);
    }

    private static Stream<String> having(String subcommand) {
        return ALL.stream().filter(line -> line.startsWith(subcommand + " "));
    }

    private static Stream<String> lines(String example) {
        String[] parts = example.split(" {2,}", 2);
        return Stream.of("  # " + parts[1], "  quorate " + parts[0]);
    }
}
