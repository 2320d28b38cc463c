package org.quorate.agents;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.text.DataFile;

/// The kinds of lines in `agents/harmless.txt`, which describes them.
final class HarmlessWords {

    static final HarmlessWords OPTIONS = new HarmlessWords("options");
    static final HarmlessWords COMMAND = new HarmlessWords("command");
    static final HarmlessWords PAIRS = new HarmlessWords("pairs");
    static final HarmlessWords DOUBTFUL = new HarmlessWords("doubtful");
    static final HarmlessWords NAME = new HarmlessWords("name");
    static final HarmlessWords OPTION = new HarmlessWords("option");
    static final HarmlessWords WORD = new HarmlessWords("word");

    /// No name or word is longer, and a longer text could make a pattern slow.
    private static final int LONGEST = 200;

    private final Pattern pattern;
    private final Pattern withinParameter;

    private HarmlessWords(String kind) {
        List<String> patterns = DataFile.lines(HarmlessWords.class, "/agents/harmless.txt").filter(line -> line.startsWith(kind + " "))
                .flatMap(line -> Stream.of(line.split(" ", -1)).skip(1)).toList();
        pattern = anyOf(patterns.stream());
        withinParameter = anyOf(patterns.stream().filter(each -> each.contains(":")));
    }

    private static Pattern anyOf(Stream<String> patterns) {
        return Pattern.compile(patterns.collect(Collectors.joining(")|(?:", "(?:", ")")));
    }

    boolean has(String text) {
        return text.length() <= LONGEST && pattern.matcher(text).matches();
    }

    /// Tests the name of an option, alone and within its parameter.
    boolean has(String parameter, String option) {
        return has(option) || withinParameter.matcher(parameter + ":" + option).matches();
    }
}
