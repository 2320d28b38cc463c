package org.quorate.app.panel.preview;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.quorate.export.pcs.Runner;

/// Finds where the commands of a pcs script begin, after its header, variables and checks.
@NullMarked
public final class FirstCommand {

    private static final Pattern COMMAND = Pattern.compile(" *(pcs|new|new_xml|replace_xml|drop_xml) ");

    private FirstCommand() {
    }

    /// Returns the line, counted from 0; the first line if the script has no command outside its runner.
    public static int in(String script) {
        List<String> lines = Runner.omittedFrom(script).lines().toList();
        for (int line = 0; line < lines.size(); line++) {
            if (COMMAND.matcher(lines.get(line)).lookingAt()) {
                return line;
            }
        }
        return 0;
    }
}
