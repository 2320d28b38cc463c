package org.quorate.cli;

import org.quorate.rules.Checker;
import picocli.CommandLine.Option;

/// `--exhaustive`
final class ExhaustiveOption {

    @Option(names = "--exhaustive", description = "Finish a search for failures that reaches its limit. This can take minutes or hours.")
    private boolean isExhaustive;

    Checker apply(Checker checker) {
        return isExhaustive ? checker.exhaustive() : checker;
    }
}
