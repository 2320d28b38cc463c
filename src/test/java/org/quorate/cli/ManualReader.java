package org.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.cli.output.Streams;
import org.quorate.lesson.Progress;

/// Types the `console` blocks of pages, and prints each command whose real output differs from the quoted one.
///
/// This is a program of its own, because Java cannot change its working directory. [QuotedOutputTest] starts it in an empty folder.
final class ManualReader {

    private static final String PROMPT = "$ ";
    private static final String OMISSION = "...";
    private static final Set<String> FILE_TOOLS = Set.of("cat", "cp", "grep", "head", "mkdir", "sed", "tail");
    private static final Pattern WORD = Pattern.compile("'[^']*'|\"[^\"]*\"|\\S+");

    private ManualReader() {
    }

    /// @param arguments the folder of the samples, and then the pages
    public static void main(String[] arguments) throws IOException, InterruptedException {
        for (String page : List.of(arguments).subList(1, arguments.length)) {
            startWithSamples(Path.of(arguments[0]));
            for (CodeBlock block : CodeBlock.of(Path.of(page))) {
                if (block.file().isPresent()) {
                    Files.write(Path.of(block.file().get()), block.lines());
                } else if (block.isConsole()) {
                    type(page, block);
                }
            }
        }
        System.exit(0);
    }

    private static void startWithSamples(Path samples) throws IOException {
        Path here = Path.of("").toAbsolutePath();
        if (!here.endsWith(QuotedOutputTest.FOLDER)) {
            throw new IllegalStateException("This program empties its working directory, so it does not run in " + here);
        }
        try (Stream<Path> files = Files.walk(here)) {
            for (Path file : files.skip(1).sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
        try (Stream<Path> files = Files.walk(samples)) {
            for (Path file : files.toList()) {
                Files.copy(file, here.resolve("samples").resolve(samples.relativize(file)));
            }
        }
    }

    private static void type(String page, CodeBlock block) throws IOException, InterruptedException {
        List<String> lines = block.lines();
        int start = 0;
        while (start < lines.size()) {
            int end = start + 1;
            while (end < lines.size() && !lines.get(end).startsWith(PROMPT)) {
                end++;
            }
            String output = run(lines.get(start).substring(PROMPT.length()));
            if (!matches(lines.subList(start + 1, end), output)) {
                System.out.printf("%s:%d: the real output differs:%n%s%n%s%n", page, block.line() + start + 1, lines.get(start), output);
            }
            start = end;
        }
    }

    /// Returns standard output and standard error, mixed as on a terminal. `echo WORD |` answers a question.
    private static String run(String command) throws IOException, InterruptedException {
        List<String> words =
                new ArrayList<>(WORD.matcher(command).results().map(word -> word.group().replaceAll("^['\"]|['\"]$", "")).toList());
        String input = "";
        if (words.getFirst().equals("echo") && words.indexOf("|") == 2) {
            input = words.get(1) + "\n";
            words.subList(0, 3).clear();
        }
        String program = words.removeFirst();
        if (FILE_TOOLS.contains(program)) {
            Process tool = new ProcessBuilder("sh", "-c", command).redirectErrorStream(true).start();
            tool.getOutputStream().close();
            String output = new String(tool.getInputStream().readAllBytes(), UTF_8);
            tool.waitFor();
            return output;
        }
        if (!program.matches("(\\./)?quorate") || words.contains("lab") || command.contains("ssh:")) {
            throw new IllegalArgumentException("A console block can only work on files. Use an sh block, without output, for: " + command);
        }
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream terminal = new PrintStream(output, true, UTF_8);
        new Commands(new Streams(new ByteArrayInputStream(input.getBytes(UTF_8)), terminal, terminal, false),
                new Progress(Optional.empty()))
                .run(words.toArray(String[]::new));
        return output.toString(UTF_8);
    }

    /// Compares line by line. A quoted line `...` stands for any number of lines.
    static boolean matches(List<String> quoted, String output) {
        return matches(quoted, output.stripTrailing().lines().toList());
    }

    private static boolean matches(List<String> quoted, List<String> real) {
        if (quoted.isEmpty()) {
            return real.isEmpty();
        }
        List<String> rest = quoted.subList(1, quoted.size());
        if (quoted.getFirst().strip().equals(OMISSION)) {
            for (int omitted = 0; omitted <= real.size(); omitted++) {
                if (matches(rest, real.subList(omitted, real.size()))) {
                    return true;
                }
            }
            return false;
        }
        return !real.isEmpty() && quoted.getFirst().stripTrailing().equals(real.getFirst().stripTrailing())
                && matches(rest, real.subList(1, real.size()));
    }
}
