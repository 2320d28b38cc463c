package org.quorate.importing.pcs.command;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.cib.XmlElement;
import org.quorate.importing.draft.Part;
import org.quorate.importing.draft.RuleExpression;
import org.quorate.model.CibBoolean;

/// The words and flags of one pcs command, consumed from left to right. Whatever does not fit is a [Refusal].
final class Arguments {

    static final String NAME = "(?s)[^=]+";
    private static final Pattern PAIR = Pattern.compile("(?s)[^=]+=.*");
    private static final Pattern FLAG = Pattern.compile("(?s)--.+|-[fpu].*");
    /// Flags that do not affect the configuration.
    private static final Set<String> NEUTRAL = Set.of("--start", "--enable", "--agent-validation", "--no-cluster-uuid", "--wait", "--yes",
            "--debug", "--skip-offline", "--request-timeout", "--no-watchdog-validation", "--no-keys-sync", "--async");
    private static final Set<String> WITH_VALUE = Set.of("-f", "-p", "-u", "--group", "--before", "--after", "--node", "--name",
            "--request-timeout", "--token", "--transport", "--rrpmode", "--token_coefficient", "--join", "--consensus", "--netmtu",
            "--miss_count_const", "--fail_recv_const", "--encryption", "--wait_for_all", "--auto_tie_breaker", "--last_man_standing",
            "--last_man_standing_window", "--addr0", "--addr1", "--mcast0", "--mcast1", "--mcastport0", "--mcastport1", "--ttl0", "--ttl1",
            "--watchdog", "--device", "--corosync_conf");

    private final Deque<String> words = new ArrayDeque<>();
    private final Map<String, List<String>> flags = new LinkedHashMap<>();
    private final boolean forced;
    private final boolean offline;
    private final boolean printed;

    /// @param all the words after `pcs`
    Arguments(List<String> all) {
        Deque<String> rest = new ArrayDeque<>(all);
        while (!rest.isEmpty() && !rest.getFirst().equals("--")) {
            String word = rest.removeFirst();
            if (!FLAG.matcher(word).matches()) {
                words.add(word);
            } else {
                readFlag(word, rest);
            }
        }
        rest.stream().skip(1).forEach(words::add);
        flags.keySet().removeAll(NEUTRAL);
        forced = flag("--force");
        offline = flag("-f");
        printed = !offline && (all.indexOf("--") == 0 || Collections.indexOfSubList(all, List.of("--force", "--")) >= 0);
    }

    private void readFlag(String word, Deque<String> rest) {
        String[] parts = word.startsWith("--") || word.length() == 2 ? word.split("=", 2)
                : new String[] {word.substring(0, 2), word.substring(2)};
        String name = parts[0];
        if (name.equals("--clone") || name.equals("--cloneopt")) {
            // pcs 0.9 replaces these flags with the keyword, so the options after them belong to the clone.
            words.add("clone");
            Stream.of(parts).skip(1).forEach(words::add);
        } else if (name.equals("--master") && words.stream().limit(2).toList().equals(List.of("resource", "create"))) {
            words.add(name);
        } else if (parts.length == 1 && WITH_VALUE.contains(name)) {
            Refusal.unless(!rest.isEmpty(), "%s requires a value", name);
            flags.computeIfAbsent(name, _ -> new ArrayList<>()).add(rest.removeFirst());
        } else {
            flags.computeIfAbsent(name, _ -> new ArrayList<>()).add(parts.length == 1 ? "" : parts[1]);
        }
    }

    private Arguments(Arguments command, List<String> part) {
        words.addAll(part);
        forced = command.forced;
        offline = command.offline;
        printed = command.printed;
    }

    boolean isForced() {
        return forced || printed;
    }

    /// Whether the command changes a file instead of the running cluster.
    boolean isOffline() {
        return offline;
    }

    /// Whether the command has the form that `--output-format=cmd` prints. Such a command describes an object that exists.
    boolean isPrinted() {
        return printed;
    }

    boolean flag(String name) {
        return flags.remove(name) != null;
    }

    List<String> values(String flag) {
        return Objects.requireNonNullElse(flags.remove(flag), List.of());
    }

    Optional<String> value(String flag) {
        return values(flag).reversed().stream().findFirst();
    }

    boolean hasMore() {
        return !words.isEmpty();
    }

    /// Returns the next words without consuming them.
    List<String> peek(int count) {
        return words.stream().limit(count).toList();
    }

    void end() {
        // The word is not quoted, because it may be the second half of a password.
        Refusal.unless(words.isEmpty(), "it has a word where pcs expects NAME=VALUE or the end of the command");
        flags.keySet().stream().findFirst().ifPresent(flag -> {
            throw new Refusal("the option %s is not supported with this command", flag.startsWith("--") ? flag : flag.substring(0, 2));
        });
    }

    /// @param expected names the word for the message, such as `a resource`
    String next(String expected) {
        Refusal.unless(hasMore() && !words.getFirst().isEmpty(), "pcs expects " + expected);
        return words.removeFirst();
    }

    /// Consumes the next word if it matches.
    Optional<String> nextIf(String pattern) {
        return hasMore() && words.getFirst().matches(pattern) ? Optional.of(words.removeFirst()) : Optional.empty();
    }

    boolean take(String pattern) {
        return nextIf(pattern).isPresent();
    }

    void expect(String keyword) {
        Refusal.unless(take(keyword), "pcs expects the word '%s'", keyword);
    }

    /// Consumes words as long as they match.
    List<String> all(String pattern) {
        return all(Pattern.compile(pattern).asMatchPredicate());
    }

    private List<String> all(Predicate<String> test) {
        List<String> all = new ArrayList<>();
        while (hasMore() && test.test(words.getFirst())) {
            all.add(words.removeFirst());
        }
        return all;
    }

    /// Consumes one or more words that are not pairs.
    List<String> names(String expected) {
        List<String> names = all(NAME);
        Refusal.unless(!names.isEmpty(), "pcs expects " + expected);
        return names;
    }

    /// Consumes the words before the next keyword.
    Arguments until(String... keywords) {
        return new Arguments(this, all(word -> !Arrays.asList(keywords).contains(word)));
    }

    /// Consumes `NAME=VALUE` words. A name must not have two different values.
    Map<String, String> pairs() {
        return pairs(new LinkedHashMap<>());
    }

    /// Like [#pairs()], for options that a command may specify in several places.
    Map<String, String> pairs(Map<String, String> into) {
        for (String pair : all(PAIR.asMatchPredicate())) {
            String[] parts = pair.split("=", 2);
            Refusal.unless(into.getOrDefault(parts[0], parts[1]).equals(parts[1]), "%s has two different values", parts[0]);
            into.put(parts[0], parts[1]);
        }
        return into;
    }

    /// Like [#pairs()], for a section of [PcsOptions].
    Map<String, String> options(String section) {
        return PcsOptions.checked(section, pairs());
    }

    /// Like [#pairs()], where only one name is allowed.
    Map<String, String> pairsOf(String name) {
        Map<String, String> pairs = pairs();
        pairs.keySet().forEach(other -> Refusal.unless(other.equals(name), "%s is not an option of this command", other));
        return pairs;
    }

    /// Consumes `NAME=VALUE` words for the commands in which the last value of a name wins.
    Map<String, String> lastValues() {
        Map<String, String> values = new LinkedHashMap<>();
        all(PAIR.asMatchPredicate()).stream().map(pair -> pair.split("=", 2)).forEach(parts -> values.put(parts[0], parts[1]));
        return values;
    }

    /// Consumes pairs that become XML attributes. pcs prints their booleans as numbers.
    Map<String, String> attributes() {
        Map<String, String> pairs = pairs();
        pairs.replaceAll((name, value) -> name.matches("enabled|record-pending|symmetrical|sequential|require-all")
                && value.matches("(?i)[01]|true|false") ? Boolean.toString(CibBoolean.isTrue(value)) : value);
        return pairs;
    }

    /// Consumes the remaining words as a rule expression, which may be one word or several.
    XmlElement rule() {
        List<String> rest = all(_ -> true);
        Part rule = Part.named("rule");
        try {
            RuleExpression.read(rule, rest.stream().map(word -> rest.size() > 1 && word.contains(" ") ? '"' + word + '"' : word)
                    .collect(Collectors.joining(" ")));
        } catch (IllegalArgumentException malformed) {
            throw new Refusal("its rule is not a valid expression (" + String.valueOf(malformed.getMessage()).replace("%", "%%") + ")");
        }
        return rule.element();
    }

    /// Removes an option from a map and returns its value, or the empty string.
    static String extract(Map<String, String> options, String name) {
        return Objects.requireNonNullElse(options.remove(name), "");
    }

    static String capitalized(String word) {
        return word.isEmpty() ? word : word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1).toLowerCase(Locale.ROOT);
    }
}
