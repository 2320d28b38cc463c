package org.quorate.importing.source;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.importing.shell.KnownCommands;

/// Recognises the lines that people and programs write for a reader.
final class Prose {

    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*+\"?|'[^']*+'|\\s#\\s.*");
    private static final Pattern PUNCTUATED = Pattern.compile("(?:\\p{L} \\S*[\\w`)][.?!]|^\\p{Lu}\\p{Ll}++(?: \\p{Ll}++)*+[,.!])\\s*+$");
    /// `Warning: ...`, `alder: Starting`, `Adding vip web`. `Promoted db-clone` and `Website with vip` can be parts of a command.
    private static final Pattern MESSAGE = Pattern.compile("\\s*+(?:(?i:error|warning|info|notice|-?bash):|\\S+: ++\\p{Lu}\\p{Ll}"
            + "|(?!Promoted|Unpromoted|Master|Slave|Started)(?:\\p{Lu}\\p{Ll}*+|CIB) (?!with |then |op |meta |-)[^\\s=]++(?: |$))");
    /// `vip_start_0 on alder 'error' (1): call=18`, `vip start on alder returned 'error'`
    private static final Pattern FAILED_ACTION = Pattern.compile("\\s*+(?:\\S+_\\d++ (?:on |\\(node=)|(?:\\S++ ){2,3}on \\S++ returned )");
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
