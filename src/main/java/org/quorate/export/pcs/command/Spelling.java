package org.quorate.export.pcs.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// How commands stand in a script: on one line if it is not too long, else broken before a part of the command.
///
/// @param pcs     what pcs on the new configuration is called
/// @param insert  what puts XML into a section: a pattern for the section and the XML
/// @param heading a pattern for the title of what follows
/// @param version whose words are written
public record Spelling(String pcs, String insert, String heading, Secrets secrets, PcsVersion version) {
    private static final int WIDTH = 148;
    private static final String SPELLED_OUT = "pcs -f new.xml";
    /// Leaves the arguments after [#SPELLED_OUT] as much room as those after `new`.
    private static final int SPELLED_OUT_WIDTH = 159;
    /// Counts as the start of a variable, so that all scripts keep the same commands on one line.
    private static final String PLACEHOLDER_START = "QUORATE-SECRET(";

    /// words that begin a part of a command
    private static final Set<String> PARTS =
            Set.of("op", "meta", "options", "rule", "set", "setoptions", "container", "network", "port-map", "storage-map",
                    "transport", "link", "compression", "crypto", "totem", "quorum", "model", "heuristics");

    /// For a change script. It differs from [#guarded] in printing no headings while it runs.
    public static Spelling change(Secrets secrets, PcsVersion version) {
        return new Spelling("new", "new_xml %s %s", "# %s", secrets, version);
    }

    /// For a script that people read and copy from: each command is a complete call of pcs. Secrets keep their placeholders.
    public static Spelling spelledOut(PcsVersion version) {
        return new Spelling(SPELLED_OUT, "new_xml %s %s", "# %s", Secrets.NONE, version);
    }

    /// For a script in which the variables of secrets hold what stands for them.
    public static Spelling guarded(Secrets secrets, PcsVersion version) {
        return new Spelling("new", "new_xml %s %s", "heading %s", secrets, version);
    }

    /// For commands that stand alone, in which secrets keep their placeholders.
    public static Spelling excerpt(PcsVersion version) {
        return onFile("work.xml", version);
    }

    /// The same for any file.
    public static Spelling onFile(String file, PcsVersion version) {
        return new Spelling("pcs -f " + file, "CIB_file=" + file + " cibadmin --modify --allow-create -o %s --xml-text %s", "# %s",
                Secrets.NONE, version);
    }

    /// The same for the running cluster.
    public static Spelling live(PcsVersion version) {
        return new Spelling("pcs", "", "# %s", Secrets.NONE, version);
    }

    String headed(String title) {
        return heading.formatted(heading.startsWith("#") ? title : ShellQuoting.word(title));
    }

    /// Without indentation, but for what continues a line.
    List<String> lines(Step step) {
        return switch (step) {
            case Step.Say _, Step.Create _ -> command(pcs, arguments(step));
            case Step.Forced forced ->
                    Stream.concat(Stream.of("# " + ShellQuoting.comment(forced.reason())), command(pcs, arguments(step)).stream()).toList();
            case Step.Insert(var section, var xml, var reason, _, _) -> xml(insert, section, xml, reason);
            case Step.Replace(var section, var xml, var reason, _) -> xml("replace_xml %s %s", section, xml, reason);
            case Step.Drop(var section, var xml, var reason, _) -> xml("drop_xml %s %s", section, xml, reason);
        };
    }

    private List<String> xml(String command, String section, String xml, String reason) {
        return Stream.concat(Stream.of("# " + ShellQuoting.comment("pcs does not support " + reason)),
                command.formatted(ShellQuoting.word(section), secrets.xml(xml)).lines()).toList();
    }

    /// What the called command gets.
    public static List<String> arguments(Step step) {
        return switch (step) {
            case Step.Say(var words, _) -> guarded(words);
            case Step.Create(var words, _) -> withoutDefaults(words);
            case Step.Forced(var words, _, _) -> Stream.concat(Stream.of("--force"), guarded(words).stream()).toList();
            case Step.Insert(var section, var xml, _, _, _) -> List.of(section, xml);
            case Step.Replace(var section, var xml, _, _) -> List.of(section, xml);
            case Step.Drop(var section, var xml, _, _) -> List.of(section, xml);
        };
    }

    /// Words of a part are a line each if they do not fit on one.
    public List<String> table(String opening, List<List<String>> parts) {
        List<String> words = parts.stream().flatMap(List::stream).toList();
        List<String> whole = command(opening, guarded(words));
        if (whole.size() == 1) {
            return whole;
        }
        List<String> lines = parts.stream().map(part -> part.stream().map(secrets::word).collect(Collectors.joining(" ")))
                .collect(Collectors.toCollection(ArrayList::new));
        lines.set(0, opening + (looksLikeOption(words) ? " -- " : " ") + lines.getFirst());
        return IntStream.range(0, lines.size()).mapToObj(i -> (i > 0 ? "    " : "") + lines.get(i) + (i < lines.size() - 1 ? " \\" : ""))
                .toList();
    }

    /// Options stand at the end, unless a word would be taken for one.
    public List<String> command(String opening, List<String> words, List<String> options) {
        return command(opening, (looksLikeOption(words) ? Stream.concat(options.stream(), guarded(words).stream())
                : Stream.concat(words.stream(), options.stream())).toList());
    }

    /// @param words each of them one argument
    public List<String> command(String opening, List<String> words) {
        List<String> spelled =
                version.hasRoleVariables() ? Roles.spelled(words, secrets::word) : words.stream().map(secrets::word).toList();
        String whole = opening + " " + String.join(" ", spelled);
        int width = opening.equals(SPELLED_OUT) ? SPELLED_OUT_WIDTH : WIDTH;
        if (whole.replace(PLACEHOLDER_START, "$SECRET_").length() + 4 <= width) {
            return List.of(whole);
        }
        List<String> lines = new ArrayList<>();
        String line = opening;
        boolean opened = false;
        for (List<String> part : parts(words, spelled)) {
            opened &= line.length() + part.stream().mapToInt(word -> word.length() + 1).sum() <= width - 6;
            for (String word : part) {
                if (!opened && !line.equals(opening) || line.length() + word.length() > width - 7) {
                    lines.add(line + " \\");
                    line = "   ";
                }
                opened = true;
                line += " " + word;
            }
        }
        lines.add(line);
        return lines;
    }

    private static List<List<String>> parts(List<String> words, List<String> spelled) {
        List<List<String>> parts = new ArrayList<>(List.of(new ArrayList<>()));
        for (int i = 0; i < words.size(); i++) {
            boolean host = i + 1 < words.size() && words.get(i + 1).startsWith("addr=") && !words.get(i).contains("=");
            if (i > 2 && (PARTS.contains(words.get(i)) || host && words.get(1).startsWith("addr="))) {
                parts.add(new ArrayList<>());
            }
            parts.getLast().add(spelled.get(i));
        }
        return parts;
    }

    /// What begins with a dash would be taken for an option.
    public static List<String> guarded(List<String> words) {
        return looksLikeOption(words) ? Stream.concat(Stream.of("--"), words.stream()).toList() : words;
    }

    public static boolean looksLikeOption(List<String> words) {
        return words.subList(0, words.size() - (saysPlace(words) ? 2 : 0)).stream().anyMatch(word -> word.startsWith("-"));
    }

    /// Whether a command ends with `--after NAME` or `--before NAME`, which are options.
    private static boolean saysPlace(List<String> words) {
        return words.size() > 5 && words.subList(0, 3).equals(List.of("resource", "group", "add"))
                && Set.of("--after", "--before").contains(words.get(words.size() - 2));
    }

    /// A fence device gets no other operation than its monitor anyway.
    private static List<String> withoutDefaults(List<String> words) {
        if (words.getFirst().equals("stonith")) {
            return guarded(words);
        }
        int verb = words.getFirst().equals("resource") ? 2 : 3;
        return Stream
                .of(words.subList(0, verb).stream(), Stream.of("--no-default-ops"), guarded(words.subList(verb, words.size())).stream())
                .flatMap(part -> part).toList();
    }
}
