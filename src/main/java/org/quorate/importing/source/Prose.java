package org.quorate.importing.source;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.importing.shell.KnownCommands;

/// Recognises the lines that people and programs write for a reader.
final class Prose {

    private static final String NO_ROLE = "(?!Promoted|Unpromoted|Master|Slave|Started)";
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*+\"?|'[^']*+'|\\s#\\s.*");
    private static final Pattern PUNCTUATED = Pattern.compile("(?:\\p{L} \\S*[\\w`)][.?!]|^\\p{Lu}\\p{Ll}++(?: \\p{Ll}++)*+[,.!])\\s*+$");
    /// `Warning: ...`, `alder: Starting`, `Adding vip web`. `Promoted db-clone` and `Website with vip` can be parts of a command.
    private static final Pattern MESSAGE = Pattern.compile("\\s*+(?:(?i:error|warning|info|notice|-?bash):|\\S+: ++\\p{Lu}\\p{Ll}"
            + "|" + NO_ROLE + "(?:\\p{Lu}\\p{Ll}*+|CIB) (?!with |then |op |meta |-)[^\\s=]++(?: |$))");
    /// `vip_start_0 on alder 'error' (1): call=18`, `vip start on alder returned 'error'`
    private static final Pattern FAILED_ACTION = Pattern.compile("\\s*+(?:\\S+_\\d++ (?:on |\\(node=)|(?:\\S++ ){2,3}on \\S++ returned )");
    private static final Pattern LETTER_LINE = Pattern.compile("(?!\\w+:$|No |Target|Quorum:)\\p{Lu}[^={}]*|-- ?");
    /// A heading, directive, label or underline, or several words that start with a capital. A lone word can be a value.
    private static final Pattern TITLE = Pattern.compile("#++ [^={}]*+|\\.\\. .*|\\p{L}++:\\s*+|[\\s=_~^*-]++"
            + "|" + NO_ROLE + "\\p{Lu}[^\\s=:]*+ ++[^\\s={}:(][^={}:(]*+:?\\s*+");
    private static final Pattern PASSWORD_DIALOGUE =
            Pattern.compile("\\s*+(?:\\[sudo[^\\]]*+\\] [^:]*+:|(?:\\S+'s p|P)assword:|Sorry, try again\\.)\\s*+");

    private Prose() {
    }

    /// Whether the line ends like a sentence, has a word that only sentences have, or reports a failed action.
    static boolean isSentence(String line) {
        String unquoted = unquoted(line);
        return PUNCTUATED.matcher(unquoted).find() || FAILED_ACTION.matcher(line).lookingAt()
                || Stream.of(unquoted.toLowerCase(Locale.ROOT).split("[\\s,]+"))
                        .anyMatch(word -> KnownCommands.SENTENCE_WORD.has(List.of(word)));
    }

    /// Whether the line could be part of a letter. A heading of pcs is not.
    static boolean isLetterLine(String line) {
        return LETTER_LINE.matcher(line).matches();
    }

    static boolean isTitle(String line) {
        return TITLE.matcher(line).matches();
    }

    /// The line without its quoted values and its final comment.
    static String unquoted(String line) {
        return QUOTED.matcher(line).replaceAll("_");
    }

    /// Whether the line starts like the output of a program.
    static boolean isMessage(String line) {
        return MESSAGE.matcher(line).lookingAt() || isPasswordDialogue(line);
    }

    /// Whether sudo, su or ssh prints the line before the output of a command.
    static boolean isPasswordDialogue(String line) {
        return PASSWORD_DIALOGUE.matcher(line).matches();
    }
}
