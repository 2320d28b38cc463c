package org.quorate.importing.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Reads the pcs commands that Quorate exports for a selection. They compare and skip objects that exist.
/// An import treats each object as new.
final class SelectionGuards {

    private static final String DEFINITION = "is_new() { if has ";
    private static final Pattern GUARD = Pattern.compile(
            "[()]|set -e; trap .*|(has|is_new)\\(\\) \\{.*|if is_new .*; then|fi|\\S+ cibadmin --delete --xpath '//rsc_defaults/.*");
    private static final Pattern COMPARISON = Pattern.compile(
            "(exists|require)\\(\\) \\{.*|differs=|if exists .*; then| +require .*|\\[ -z \"\\$differs\" ] \\|\\| .*");

    private SelectionGuards() {
    }

    /// Returns the lines with a comment in the place of each guard, and of each command for an object that exists.
    static List<String> without(List<String> lines) {
        if (lines.stream().noneMatch(line -> line.startsWith(DEFINITION))) {
            return lines;
        }
        List<String> result = new ArrayList<>();
        boolean isForExisting = false;
        for (String line : lines) {
            isForExisting = line.equals("else") || (isForExisting && !line.equals("fi"));
            boolean isGuard = GUARD.matcher(line).matches() || COMPARISON.matcher(line).matches();
            result.add(isForExisting || isGuard ? "#" : line);
        }
        return result;
    }
}
