package org.quorate.cli.output;

import java.util.Map;

/// Settings for text that people read on standard output.
///
/// @param width     the column at which lines wrap
/// @param hasColour whether text may have colour and emphasis
/// @param isVerbose whether details are printed
public record Display(int width, boolean hasColour, boolean isVerbose) {

    /// For a file or a pipe.
    public static final Display PLAIN = new Display(100, false, false);

    /// Enables colour on a terminal, unless the environment disables it.
    static Display of(boolean isTerminal, Map<String, String> environment) {
        boolean isDisabled = !environment.getOrDefault("NO_COLOR", "").isEmpty() || environment.getOrDefault("TERM", "").equals("dumb");
        return new Display(PLAIN.width, isTerminal && !isDisabled, false);
    }

    Display withoutColour() {
        return new Display(width, false, isVerbose);
    }

    public Display verbose() {
        return new Display(width, hasColour, true);
    }
}
