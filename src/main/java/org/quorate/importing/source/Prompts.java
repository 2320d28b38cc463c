package org.quorate.importing.source;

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

    /// `(venv)`, `[10:42:07]`
    private static final String DECORATION = "\\s*+(?:\\([\\w.-]{1,40}\\) ?|\\[?\\d\\d:\\d\\d(?::\\d\\d)?\\]? ){0,2}";
    /// `[root@n1 ~]#`, `root@n1:/etc#`, `n1:~ #`, and the arrows of zsh
    private static final Pattern FULL = Pattern.compile(DECORATION + "(?:\\[[\\w.-]++@[\\w.-]++[ :][^\\]]{0,80}\\] ?[#$]"
            + "|[\\w.-]++@[\\w.-]++[^#$\"<>]{0,80}[#$]|[\\w.-]++:[~/][^#$\"<>]{0,80}[#>]|\u279c  \\S++|[\u279c\u276f\u2192])"
            + "(?: (.*)|((?:sudo|pcs|crm) .*))?");
    /// `$`, `#`, `node1#`, `[all]#`. Other text can look the same, so a known command must follow.
    private static final Pattern SHORT = Pattern.compile(DECORATION + "((?:\\[[^\\]]{1,40}\\] ?|[\\w.@:~/-]{1,40}+ ?)?[#$%>]) *(.*)");
    private static final Pattern HOST = Pattern.compile(DECORATION + "(?:\\[?[\\w.-]++@|(?=[\\w.-]++:[~/]))([\\w.-]++)");
    private static final Pattern SHELL_SYNTAX = Pattern.compile("(?:[A-Za-z_]\\w*=|\\./|for \\w+ in |while .*; *do|if .*; *then).*");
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

    /// The host that the prompt of a line names, or an empty string.
    static String host(String line) {
        Matcher host = HOST.matcher(line);
        return host.lookingAt() ? host.group(1) : "";
    }

    /// Whether the line is a pcs or crm command behind a comment sign.
    static boolean isCommentedCommand(String line) {
        return line.stripLeading().startsWith(HASH) && KnownCommands.configures(ShellLines.outline(line.replaceFirst("[\\s#]+", "")));
    }

    static boolean isCommand(String text) {
        List<String> words = ShellLines.outline(text);
        if (KnownCommands.isClusterTool(words)) {
            return ShellLines.isClusterCommand(text);
        }
        boolean isSentence = text.matches("[^'\"]*\\w'\\w[^']*");
        return SHELL_SYNTAX.matcher(text).matches() || !words.isEmpty() && KnownCommands.isProgram(words.getFirst()) && !isSentence;
    }
}
