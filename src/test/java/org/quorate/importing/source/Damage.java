package org.quorate.importing.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.UnaryOperator;

/// The ways in which mail, chat, terminals and guides change a text without losing a word.
enum Damage {
    WRAPPED_LINE, WRAPPED_TEXT, CUT_AT_MARGIN, JOINED_LINES, QUOTED, QUOTED_IN_REPLY, LETTER, DOUBLE_SPACED, UNINDENTED, INDENTED,
    NO_BREAK_SPACE, NO_BREAK_SPACES, INVISIBLE, CURLY_QUOTES, DASH, CAPITAL, SPEAKER, INLINE_CODE, SENTENCE, FENCED, PROMPTS, ONE_PROMPT,
    NUMBERED, LIST, COLOURED, PADDED;

    private static final List<String> PROMPT_STYLES = List.of("$ ", "# ", "[root@alder ~]# ", "alder:~ # ", "root@alder:/etc# ", "% ",
            "(venv) [root@alder ~]# ", "[10:42:07] root@alder:~# ", "\u279c  ~ ", "\u276f ", "bash-5.1# ");

    /// Returns the damaged lines.
    List<String> of(List<String> text, Random random) {
        List<String> lines = new ArrayList<>(text);
        List<Integer> starts = new ArrayList<>();
        for (int index = 0; index < text.size(); index++) {
            if (!text.get(index).isBlank() && (index == 0 || !text.get(index - 1).endsWith("\\"))) {
                starts.add(index);
            }
        }
        int start = random.nextInt(4) == 0 ? starts.getLast() : pick(random, starts);
        int any = random.nextBoolean() ? start : random.nextInt(text.size());
        int width = pick(random, List.of(60, 72, 76, 80));
        String line = text.get(any);
        List<Integer> commands = starts.stream().filter(index -> text.get(index).matches("(?:pcs|crm) .*")).toList();
        switch (this) {
            case WRAPPED_LINE -> lines.set(any, withBlankReplaced(line, "\n", random));
            case WRAPPED_TEXT -> lines.replaceAll(each -> each.replaceAll("(?=.{%d})(.{1,%d}\\S) ".formatted(width, width - 2), "$1\n"));
            case CUT_AT_MARGIN -> lines.replaceAll(each -> each.replaceAll("(.{%d})(?=.)".formatted(width), "$1\n"));
            case JOINED_LINES -> {
                if (start > 0) {
                    lines.set(start - 1, text.get(start - 1) + " " + lines.remove(start).strip());
                }
            }
            case QUOTED -> lines.replaceAll(prefixed(pick(random, List.of("> ", ">> ", "> > ", " > "))));
            case QUOTED_IN_REPLY -> {
                lines.replaceAll(prefixed("> "));
                lines.addFirst("On Monday, Anna wrote:");
                lines.add("\nI have seen this before.".repeat(text.size() + 1));
            }
            case LETTER -> {
                lines.addFirst(pick(random, List.of("Hi all,\n\nthis is what we have on the first\nnode of the cluster:\n", "My setup:")));
                lines.add(pick(random, List.of("\nWhy does it not fail over?\n\nThanks\nAnna", "\nany idea what is wrong?\n-- \nAnna")));
            }
            case DOUBLE_SPACED -> lines.replaceAll(each -> each + "\n");
            case UNINDENTED -> lines.replaceAll(String::strip);
            case INDENTED -> lines.replaceAll(prefixed("    "));
            case NO_BREAK_SPACE -> lines.set(any, withBlankReplaced(line, pick(random, List.of("\u00a0", "\u202f", "\u2009")), random));
            case NO_BREAK_SPACES -> lines.replaceAll(each -> each.replace(' ', '\u00a0'));
            case INVISIBLE -> lines.set(any, new StringBuilder(line).insert(random.nextBoolean() ? 0 : random.nextInt(line.length() + 1),
                    pick(random, List.of("\u200b", "\ufeff", "\u200e", "\u00ad", "\u2060"))).toString());
            case CURLY_QUOTES -> lines.replaceAll(
                    each -> each.replaceAll("\"([^\"]*)\"", "\u201c$1\u201d").replaceAll("'([^']*)'", "\u2018$1\u2019"));
            case DASH -> lines.replaceAll(each -> each.replaceAll(" --?(?=\\w)", " \u2013"));
            case CAPITAL -> lines.set(start, text.get(start).substring(0, 1).toUpperCase(Locale.ROOT) + text.get(start).substring(1));
            case SPEAKER -> lines.set(start,
                    pick(random, List.of("anna: ", "[10:42] <anna> ", "[10:42] Anna Berg: ", "Run: ")) + text.get(start));
            case INLINE_CODE -> lines.set(start, pick(random, List.of("`%s`", "Then run `%s` on one node.", "Then I ran %s", "**%s**"))
                    .formatted(text.get(start)));
            case SENTENCE -> lines.add(start, pick(random, List.of("\nThen we have this:\n", "\nThe rest is as in the manual.\n")));
            case FENCED -> {
                String fence = pick(random, List.of("```", "```bash", "```text"));
                if (!commands.isEmpty()) {
                    lines.add(pick(random, commands), "```\n\nContinue on the same node:\n\n" + fence);
                }
                lines.addFirst("# Our cluster\n\n" + fence);
                lines.add("```");
            }
            case PROMPTS, ONE_PROMPT -> {
                String prompt = pick(random, PROMPT_STYLES);
                commands.stream().filter(index -> this == PROMPTS || index == start)
                        .forEach(index -> lines.set(index, prompt + text.get(index)));
            }
            case NUMBERED -> {
                String format = pick(random, List.of("%5d  %s", "%6d\t%s", "%5d  2027-01-05 10:42:07 %s"));
                for (int index = 0; index < text.size(); index++) {
                    lines.set(index, format.formatted(index + 95, text.get(index)));
                }
            }
            case LIST -> {
                String format = pick(random, List.of("%d. ", "%d) ", "- ", "* ", "\u2022 ", "Step %d: "));
                commands.forEach(index -> lines.set(index, format.formatted(commands.indexOf(index) + 1) + text.get(index)));
            }
            case COLOURED -> lines.replaceAll(each -> each.replaceFirst("\\w+", "\u001b[33m$0\u001b[0m"));
            case PADDED -> lines.replaceAll(each -> each + "   ");
        }
        return String.join("\n", lines).lines().toList();
    }

    private static UnaryOperator<String> prefixed(String prefix) {
        return line -> prefix + line;
    }

    /// Prefers the last blank, because a command is often complete without its last word.
    private static String withBlankReplaced(String line, String replacement, Random random) {
        int blank = line.lastIndexOf(' ', random.nextBoolean() ? line.length() : random.nextInt(line.length() + 1));
        return blank < 0 ? line : line.substring(0, blank) + replacement + line.substring(blank + 1);
    }

    private static <T> T pick(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
