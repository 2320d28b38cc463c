package org.quorate.export.cib;

import java.util.ArrayList;
import java.util.List;
import org.quorate.cib.SecretPlaceholder;

/// The command in the last line of an export, which applies the file unless that would harm the cluster.
///
/// It can stand in an XML comment, so it has no long options. It prints only ids, so no secret.
///
/// @param command     applies THIS-FILE
/// @param conflicts   XPaths without the leading `//`, none of which may find anything in the cluster
/// @param alternative a sentence that names the way for a cluster with conflicts
public record ApplyCommand(String command, List<String> conflicts, String alternative) {

    private static final String FIND_CONFLICTS = """
            ids=$(sed -n 's/ ..>[^]]*$//; s/^[^ ]* *Conflict[:] //p' THIS-FILE | xargs -d '\\n' -n 1 cibadmin -Q -A 2>/dev/null \
            | grep -o ' id="[^"]*"' | head -n 9 | tr -d '\\n' || :);\s""";

    public ApplyCommand {
        conflicts = List.copyOf(conflicts);
    }

    /// Returns the lines that end the file, without comment marks.
    ///
    /// @param text the export
    public List<String> lines(String text) {
        List<String> lines = new ArrayList<>();
        List<String> refusals = new ArrayList<>();
        if (SecretPlaceholder.isIn(text)) {
            refusals.add(placeholderRefusal("THIS-FILE", "Replace each QUORATE-SECRET placeholder with its password."));
        }
        if (!conflicts.isEmpty()) {
            lines.add("The command stops at each of these conflicts. " + alternative);
            conflicts.forEach(path -> lines.add("  Conflict: //" + path.replaceAll("\\p{Cntrl}", "?")));
            refusals.add(refusal("[ -n \"$ids\" ]", "Conflicts with:$ids. " + alternative));
        }
        lines.add((conflicts.isEmpty() ? "" : FIND_CONFLICTS) + unless(refusals, command));
        return lines;
    }

    /// Returns a line that runs a command only if a file has no placeholder.
    public static String unlessPlaceholder(String file, String advice, String command) {
        return unless(List.of(placeholderRefusal(file, advice)), command);
    }

    /// The pattern does not match itself.
    private static String placeholderRefusal(String file, String advice) {
        return refusal("grep -q 'QUORATE-SECRET[(]' " + file, advice);
    }

    private static String refusal(String condition, String reason) {
        return "if %s; then echo \"Not applied. %s\" >&2; false; ".formatted(condition, reason);
    }

    private static String unless(List<String> refusals, String command) {
        return refusals.isEmpty() ? command : String.join("el", refusals) + "else " + command + "; fi";
    }
}
