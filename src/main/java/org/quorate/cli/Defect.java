package org.quorate.cli;

import org.quorate.cli.output.Version;
import org.quorate.designfile.FailureText;

/// A defect in Quorate: the details go to a log file, the user gets one line.
final class Defect {

    private Defect() {
    }

    static String report(Throwable defect) {
        return "quorate: " + FailureText.ofDefect(defect, Version.text());
    }
}
