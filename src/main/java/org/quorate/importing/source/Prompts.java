package org.quorate.importing.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.importing.shell.KnownCommands;
import org.quorate.importing.shell.ShellLines;

/// Recognises the shell prompts of one text.
final class Prompts {

    /// `[root@n1 ~]#`, `root@n1:/etc#`, `n1:~ #`
    private static final Pattern FULL = Pattern.compile("\\s*+(?:\\[[\\w.-]++@[\\w.-]++[ :][^\\]]{0,80}\\] ?[#$]"
            + "|[\\w.-]++@[\\w.-]++[^#$\"<>]{0,80}[#$]|[\\w.-]++:[~/][^#$\"<>]{0,80}[#>])(?: (.*)|((?:sudo|pcs|crm) .*))?");
    /// `$`, `#`, `node1#`, `[all]#`. Other text can look the same, so a known command must follow.
    private static final Pattern SHORT = Pattern.compile("\\s*+((?:\\[[^\\]]{1,40}\\] ?|[\\w.@:~/-]{1,40}+ ?)?[#$%>]) *(.*)");
    private static final Pattern SHELL_SYNTAX = Pattern.compile("(?:[A-Za-z_]\\w*=|\\./|for \\w+ in |while .*; *do|if .*; *then).*");
    /// `(END)`, `cib.txt (END)`, `lines 1-40/40 (END)`. Other prompts of a pager show that text is missing.
    private static final Pattern PAGER_END = Pattern.compile("\\s*+(?:[\\w./-]++ )??(?:lines \\d++-\\d++/\\d++ )?\\(END\\)\\s*+");
    private static final String HASH = "#";

    /// the short prompts that precede a pcs or crm command somewhere
    private final Set<String> confirmed;

    Prompts(List<String> lines) {
        List<String> found = lines.stream().filter(line -> line.contains("pcs") || line.contains("crm")).map(SHORT::matcher)
                .filter(prompt -> prompt.matches() && !KnownCommands.isProgram(prompt.group(1).replaceFirst(" ?.$", ""))
                        && ShellLines.isClusterCommand(prompt.group(2)))
                .map(prompt -> prompt.group(1)).toList();
        // in a script, # starts a comment
        boolean isScript = lines.getFirst().startsWith("#!")
                || lines.stream().filter(ShellLines::isClusterCommand).count() >= found.stream().filter(HASH::equals).count();
        confirmed = found.stream().filter(prompt -> !isScript || !prompt.equals(HASH)).collect(Collectors.toSet());
    }

    /// The text behind the prompt, if the line has one.
    Optional<String> typed(String line) {
        Matcher full = FULL.matcher(line);
        if (full.matches()) {
            return Optional.of(full.group(1) != null ? full.group(1).strip() : full.group(2) != null ? full.group(2) : "");
        }
        Matcher brief = SHORT.matcher(line);
        if (!brief.matches() || !confirmed.contains(brief.group(1)) && !line.startsWith("$ ")) {
            return Optional.empty();
        }
        String typed = brief.group(2);
        boolean isAmbiguous = brief.group(1).matches("[#>]") || !line.contains(brief.group(1) + " ");
        return !isAmbiguous || isCommand(typed) ? Optional.of(typed) : Optional.empty();
    }

    /// Whether the line has a prompt that a here-document or a quoted text is unlikely to contain.
    boolean isCertain(String line) {
        return FULL.matcher(line).matches()
                || !line.stripLeading().startsWith(">") && typed(line).filter(ShellLines::isClusterCommand).isPresent();
    }

    /// Returns the indexes of the lines with which a pager marks the end of a text and fills the screen above that mark.
    static List<Integer> ofPager(List<String> lines) {
        List<Integer> found = new ArrayList<>();
        boolean isAtEnd = false;
        for (int index = lines.size() - 1; index >= 0; index--) {
            String line = lines.get(index);
            isAtEnd = PAGER_END.matcher(line).matches() || isAtEnd && line.strip().equals("~");
            if (isAtEnd) {
                found.add(index);
            }
        }
        return found;
    }

    /// Whether the line is a pcs or crm command behind a comment sign.
    static boolean isCommentedCommand(String line) {
        return line.stripLeading().startsWith(HASH) && KnownCommands.configures(ShellLines.outline(line.replaceFirst("[\\s#]+", "")));
    }

    private static boolean isCommand(String text) {
        List<String> words = ShellLines.outline(text);
        if (KnownCommands.isClusterTool(words)) {
            return ShellLines.isClusterCommand(text);
        }
        boolean isSentence = text.matches("[^'\"]*\\w'\\w[^']*");
        return SHELL_SYNTAX.matcher(text).matches() || !words.isEmpty() && KnownCommands.isProgram(words.getFirst()) && !isSentence;
    }
}
