package org.quorate.importing.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the pcs commands that Quorate exports for a selection. They compare and skip objects that exist.
/// An import treats each object as new, and leaves the placeholders of secrets unfilled.
final class SelectionGuards {

    private static final String DEFINITION = "is_new() { if has ";
    private static final Pattern GUARD = Pattern.compile(
            "[()]|set -e; trap .*|(has|is_new)\\(\\) \\{.*|if is_new .*; then|fi|\\S+ cibadmin --delete --xpath '//rsc_defaults/.*");
    private static final Pattern COMPARISON = Pattern.compile(
            "(exists|require)\\(\\) \\{.*|differs=|if exists .*; then| +require .*|\\[ -z \"\\$differs\" ] \\|\\| .*");
    private static final Pattern SECRETS =
            Pattern.compile("SECRET_\\w+=.*|fill_secrets .*|compared=.*|CIB_file=\\$compared .*");
    /// The first line of a long function, or of the commands for an object that exists.
    private static final Pattern SKIPPED_BLOCK = Pattern.compile("(require|fill_secrets)\\(\\) \\{|else");

    private SelectionGuards() {
    }

    /// Returns the lines with a comment in the place of each guard, and of each command for an object that exists.
    static List<String> without(List<String> lines) {
        if (lines.stream().noneMatch(line -> line.startsWith(DEFINITION))) {
            return lines;
        }
        List<String> result = new ArrayList<>();
        boolean isInBlock = false;
        for (String line : lines) {
            isInBlock |= SKIPPED_BLOCK.matcher(line).matches();
            boolean isGuard = Stream.of(GUARD, COMPARISON, SECRETS).anyMatch(form -> form.matcher(line).matches());
            result.add(isInBlock || isGuard ? "#" : line);
            isInBlock &= !line.equals("fi") && !line.equals("}");
        }
        return result;
    }
}
