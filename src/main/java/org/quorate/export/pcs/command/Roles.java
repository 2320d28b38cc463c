package org.quorate.export.pcs.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/// Roles of promotable clones for a pcs 0.10, of which each release has its own words: the script sets `$PROMOTED` and
/// `$UNPROMOTED` to those that it finds.
///
/// Source: pcs's CHANGELOG.md: `Promoted` and `Unpromoted` are taken from 0.10.10 on
public final class Roles {
    public static final List<String> VARIABLES = List.of("# pcs before 0.10.10 uses the old role names",
            "PROMOTED=Promoted UNPROMOTED=Unpromoted",
            "case $(pcs --version 2>/dev/null) in 0.10.?) PROMOTED=Master UNPROMOTED=Slave ;; esac");

    private static final Set<String> ROLES = Set.of("Promoted", "Unpromoted");
    /// behind them `role=` is no parameter of an agent
    private static final Set<String> BEFORE_ROLES = Set.of("op", "set", "rule");

    private Roles() {
    }

    /// The words of a command, each by the given spelling unless it names such a role.
    static List<String> spelled(List<String> words, UnaryOperator<String> spelling) {
        boolean bare = words.size() > 2 && words.getFirst().equals("constraint") && words.get(2).equals("add");
        List<String> result = new ArrayList<>();
        boolean option = false;
        for (String word : words) {
            option |= BEFORE_ROLES.contains(word);
            if (bare && ROLES.contains(word)) {
                result.add(variable(word));
            } else if (option && word.startsWith("role=") && ROLES.contains(word.substring("role=".length()))) {
                result.add("role=" + variable(word.substring("role=".length())));
            } else {
                result.add(spelling.apply(word));
            }
        }
        return result;
    }

    static boolean areIn(List<String> words) {
        return !spelled(words, _ -> "").stream().allMatch(String::isEmpty);
    }

    private static String variable(String role) {
        return "\"$" + role.toUpperCase(java.util.Locale.ROOT) + "\"";
    }
}
