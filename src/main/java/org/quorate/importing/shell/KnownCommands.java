package org.quorate.importing.shell;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.quorate.text.DataFile;

/// The lists of commands in the resource `commands.txt`.
public enum KnownCommands {
    HARMLESS, WRITES_FILES, CHANGES_SHELL, EDITOR, TEST, PRINTS, PRINTS_NO_LISTING, CREATES, CHANGES_COROSYNC, OPENS_CRM, CRM_STATEMENT,
    CHANGES_THE_CLUSTER, UNSUPPORTED, SUSPECT_WORD, SENTENCE_WORD;

    /// The options of pcs and crm that take the next word as their value.
    private static final Set<String> OPTIONS_WITH_VALUE = Set.of("-f", "-u", "-p", "-c", "-D", "--output-format");

    /// For each command, the alternatives for each of its first words.
    private final List<List<Set<String>>> patterns = section("[" + name().toLowerCase(Locale.ROOT).replace('_', ' ') + "]");

    /// Whether a command is on this list.
    public boolean has(List<String> command) {
        List<String> words = significant(command);
        return patterns.stream().anyMatch(pattern -> matches(pattern, words));
    }

    /// Whether any list has a command of this program.
    public static boolean isProgram(String name) {
        String program = program(name);
        return EnumSet.complementOf(EnumSet.of(CRM_STATEMENT, SUSPECT_WORD, SENTENCE_WORD, CHANGES_SHELL)).stream()
                .anyMatch(list -> list.patterns.stream().anyMatch(pattern -> pattern.getFirst().contains(program)));
    }

    /// Whether it is a pcs or crm command that a reader must apply.
    public static boolean configures(List<String> command) {
        return CHANGES_THE_CLUSTER.has(command) && !isQuery(command);
    }

    public static boolean isQuery(List<String> command) {
        return HARMLESS.has(command) || isClusterTool(command) && (command.contains("--help") || command.contains("-h"));
    }

    public static boolean isClusterTool(List<String> command) {
        return !command.isEmpty() && program(command.getFirst()).matches("pcs|crm");
    }

    /// The name of a program without a system directory. A program in any other directory is not the known one.
    static String program(String word) {
        return word.replaceFirst("^(?:/usr)?(?:/local)?/s?bin/", "");
    }

    private static List<String> significant(List<String> command) {
        if (command.isEmpty()) {
            return command;
        }
        List<String> words = new ArrayList<>(List.of(program(command.getFirst())));
        boolean ignoresOptions = isClusterTool(command);
        for (int i = 1; i < command.size(); i++) {
            if (!ignoresOptions || !command.get(i).startsWith("-")) {
                words.add(command.get(i));
            } else if (OPTIONS_WITH_VALUE.contains(command.get(i))) {
                i++;
            }
        }
        return words.getFirst().equals("crm") ? CrmCommandTable.spelledOut(words) : words;
    }

    private static boolean matches(List<Set<String>> pattern, List<String> words) {
        for (int i = 0; i < pattern.size(); i++) {
            if (pattern.get(i).contains("$")) {
                return i == words.size();
            } else if (i == words.size() || !pattern.get(i).contains("*") && !pattern.get(i).contains(words.get(i))) {
                return false;
            }
        }
        return true;
    }

    private static List<List<Set<String>>> section(String heading) {
        return DataFile.lines(KnownCommands.class, "commands.txt").dropWhile(line -> !line.equals(heading)).skip(1)
                .takeWhile(line -> !line.startsWith("["))
                .map(line -> Arrays.stream(line.split(" ")).map(word -> Set.of(word.split("\\|"))).toList()).toList();
    }
}
