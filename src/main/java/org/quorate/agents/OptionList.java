package org.quorate.agents;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Splits mount options, a command line, an environment or the query of a URL into its values.
public final class OptionList {

    private static final String QUOTED = "\"[^\"]*+\"|'[^']*+'|[\"']";
    private static final Pattern WORD = Pattern.compile("(?:[^\\s\"']++|" + QUOTED + ")++");
    private static final Pattern ITEM = Pattern.compile("(?:[^,\"']++|" + QUOTED + ")++");
    private static final Pattern QUERY_ITEM = Pattern.compile("(?<=[?&])[^&]++");
    private static final Pattern SPACE = Pattern.compile("\\s");
    /// The `=` at the end of a Base64 text makes no pair.
    private static final Pattern PAIR = Pattern.compile("(-{0,2}[A-Za-z_][\\w.-]{0,60})=(?=[^=])|(-p)(?=.)");
    private static final Pattern IN_QUOTES = Pattern.compile("\"[^\"]*+\"|'[^']*+'");

    /// The place of a value in the text, without its quotes.
    ///
    /// @param name its key, or the flag before it; empty: it stands alone
    record Option(String name, int start, int end) {}

    private final String text;

    private OptionList(String text) {
        this.text = text;
    }

    /// Returns the words of a text that has spaces, and otherwise the items between its commas.
    public static List<String> words(String text) {
        return split(text).stream().map(MatchResult::group).toList();
    }

    /// Returns the value of a parameter without the arguments that follow a command.
    public static String withoutArguments(String parameter, String text) {
        return HarmlessWords.OPTIONS.has(parameter) ? SPACE.split(text, 2)[0] : text;
    }

    private static List<MatchResult> split(String text) {
        return (SPACE.matcher(text).find() ? WORD : ITEM).matcher(text).results().toList();
    }

    static List<Option> of(String text) {
        OptionList list = new OptionList(text);
        List<Option> options = new ArrayList<>();
        String flag = "";
        for (MatchResult word : split(text)) {
            boolean isArgument = !flag.isEmpty() && (!word.group().startsWith("-") || SecretParameters.isSecret(flag));
            if (!isArgument && word.group().startsWith("-") && HarmlessWords.WORD.has(word.group())) {
                flag = word.group();
                continue;
            }
            Option whole = list.unquoted(isArgument ? flag : "", word.start(), word.end());
            options.add(isArgument && !HarmlessWords.PAIRS.has(flag) ? whole : list.pair(whole).orElse(whole));
            flag = "";
        }
        return options;
    }

    static List<Option> ofQuery(String url) {
        OptionList list = new OptionList(url);
        return QUERY_ITEM.matcher(url).results().map(item -> new Option("", item.start(), item.end()))
                .flatMap(item -> list.pair(item).stream()).toList();
    }

    private Optional<Option> pair(Option word) {
        Matcher name = PAIR.matcher(text).region(word.start(), word.end());
        return name.lookingAt() ? Optional.of(unquoted(name.group(name.group(1) == null ? 2 : 1), name.end(), word.end()))
                : Optional.empty();
    }

    private Option unquoted(String name, int start, int end) {
        return IN_QUOTES.matcher(text).region(start, end).matches() ? new Option(name, start + 1, end - 1) : new Option(name, start, end);
    }
}
