package org.quorate.platform;

import java.io.File;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Expands `*` in arguments on Windows, whose shells leave that to the program. As in bash, a pattern without a match is
/// kept, and `*` matches no leading dot.
///
/// `?` is no wildcard: the launcher puts it in place of letters outside the code page, so it could select and overwrite another file.
public final class Wildcards {

    /// Splits an argument before and after the first name that has a wildcard.
    private static final Pattern PARTS = Pattern.compile("([^*]*[/\\\\]|)([^/\\\\*]*[*][^/\\\\]*)(.*)");

    private Wildcards() {
    }

    public static String[] expand(OperatingSystem system, String... arguments) {
        return system != OperatingSystem.WINDOWS ? arguments : Stream.of(arguments).flatMap(argument -> {
            List<String> files = argument.startsWith("-") || !PARTS.matcher(argument).matches() ? List.of() : matches("", argument);
            return files.isEmpty() ? Stream.of(argument) : files.stream();
        }).toArray(String[]::new);
    }

    private static List<String> matches(String prefix, String pattern) {
        Matcher parts = PARTS.matcher(pattern);
        if (!parts.matches()) {
            return new File(prefix + pattern).exists() ? List.of(prefix + pattern) : List.of();
        }
        String folder = prefix + parts.group(1);
        String name = parts.group(2);
        Pattern wanted = Pattern.compile(
                (name.startsWith(".") ? "(?iu)" : "(?iu)(?!\\.)") + Pattern.quote(name).replace("*", "\\E.*\\Q"));
        return Stream.ofNullable(new File(folder + ".").list()).flatMap(Arrays::stream).filter(wanted.asMatchPredicate()).sorted()
                .flatMap(found -> matches(folder + found, parts.group(3)).stream()).toList();
    }
}
