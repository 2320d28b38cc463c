package org.quorate.cli.output;

import org.quorate.finding.Severity;

/// Colour and emphasis on a terminal. The text must have the same meaning without them.
public enum Style {
    PLAIN(""), BOLD("1"), DIM("2"), GOOD("1;32"), WARNING("1;33"), BAD("1;31");

    private final String code;

    Style(String code) {
        this.code = code;
    }

    static Style of(Severity severity) {
        return switch (severity) {
            case ERROR -> BAD;
            case WARNING -> WARNING;
            case INFO -> BOLD;
        };
    }

    String applyTo(String text) {
        return this == PLAIN || text.isEmpty() ? text : "\033[" + code + "m" + text + "\033[0m";
    }
}
