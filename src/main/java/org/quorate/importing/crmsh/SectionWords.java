package org.quorate.importing.crmsh;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.quorate.importing.draft.Part;

/// What follows the first words of an object: `params a=1 meta b=2 op monitor interval=10s`.
final class SectionWords {

    private static final Map<String, String> SETS = Map.of("params", "instance_attributes", "attributes", "instance_attributes", "meta",
            "meta_attributes", "utilization", "utilization", "op_params", "instance_attributes", "op_meta", "meta_attributes");
    private static final Set<String> OF_OPERATIONS =
            Set.of("interval", "timeout", "role", "on-fail", "enabled", "start-delay", "interval-origin",
                    "record-pending", "description", "requires");
    private static final Pattern REFERENCE = Pattern.compile("@([^:=]+)(?::(.+))?");
    private static final String DESCRIPTION = "description=";

    private SectionWords() {
    }

    /// Whether a word begins a section.
    static boolean begins(String word) {
        return SETS.containsKey(word) || word.equals("operations") || word.equals("op") || word.startsWith(DESCRIPTION);
    }

    static void read(Part object, Words words) {
        Optional<Part> operation = Optional.empty();
        while (words.hasNext()) {
            String word = words.next();
            if (word.startsWith(DESCRIPTION)) {
                // that of an operation is printed a second time, on a line of its own
                operation.orElse(object).set("description", word.substring(DESCRIPTION.length()));
            } else if (word.equals("operations")) {
                String[] id = words.next().split("=", 2);
                object.the("operations").set(id[0].replace("$", ""), id.length > 1 ? id[1] : "");
            } else if (word.equals("op")) {
                operation = Optional.of(operation(object.the("operations").add("op"), words));
            } else if (SETS.containsKey(word)) {
                Part owner = word.startsWith("op_") && operation.isPresent() ? operation.get() : object;
                set(owner.add(SETS.get(word)), words);
            } else {
                throw new UnclearTextException();
            }
        }
    }

    private static Part operation(Part operation, Words words) {
        // crmsh writes this interval where none is typed
        operation.set("name", words.next()).set("interval", "0");
        while (words.hasNext() && (!begins(words.peek()) || words.peek().startsWith(DESCRIPTION))) {
            String[] pair = words.next().split("=", 2);
            String value = pair.length > 1 ? pair[1] : "";
            if (pair[0].equals("$id")) {
                operation.set("id", value);
            } else if (OF_OPERATIONS.contains(pair[0])) {
                operation.set(pair[0], value);
            } else {
                // crmsh 3 has the parameters of an operation among its own options
                operation.the("instance_attributes").pair(pair[0], value);
            }
        }
        return operation;
    }

    /// `$id=x 10: rule #uname eq node1 a=1 b`
    static void set(Part set, Words words) {
        while (words.hasNext() && !begins(words.peek()) && !words.peek().equals("to") && !words.peek().equals("}")) {
            String word = words.next();
            int equals = word.indexOf('=');
            if (word.equals("rule")) {
                RuleWords.read(set, words);
            } else if (word.startsWith("$id=") || word.startsWith("$id-ref=")) {
                set.set(word.substring(1, equals), word.substring(equals + 1));
            } else if (equals < 0 && word.endsWith(":")) {
                set.set("score", RuleWords.score(word.substring(0, word.length() - 1)));
            } else if (equals < 0 && REFERENCE.matcher(word).matches()) {
                String[] reference = word.substring(1).split(":", 2);
                Part pair = set.add("nvpair").set("id-ref", reference[0]);
                if (reference.length > 1) {
                    pair.set("name", reference[1]);
                }
            } else if (equals < 0) {
                set.add("nvpair").set("name", word);
            } else {
                pair(set, word.substring(0, equals), word.substring(equals + 1));
            }
        }
    }

    /// `$ID:NAME=V` is a pair that another one refers to.
    private static void pair(Part set, String name, String value) {
        int colon = name.indexOf(':');
        if (name.startsWith("$") && colon > 0) {
            set.pair(name.substring(colon + 1), value).set("id", name.substring(1, colon));
        } else {
            set.pair(name, value);
        }
    }
}
