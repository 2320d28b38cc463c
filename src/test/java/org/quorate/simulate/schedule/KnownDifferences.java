package org.quorate.simulate.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Compares the failures of random cases with a list in `src/test/resources`. Each line has a seed or the name of an input, a case,
/// how that case fails, and optionally a reason after `#`.
/// The test fails if a failure is new, has changed or is gone. `-Dgolden.update=true` rewrites the lines of the seeds that have run.
public final class KnownDifferences {

    private static final String REASON = "  # ";
    /// Seeds are in numeric order.
    private static final Comparator<String> ORDER = Comparator.comparing(key -> key.matches("\\d+") ? "%10s".formatted(key) : key);

    private final Path file;
    private final Map<String, List<String>> found = new TreeMap<>(ORDER);
    private int cases;

    public KnownDifferences(String name) {
        file = Path.of("src/test/resources", name + ".txt");
    }

    /// Returns the listed seeds. A test without the tag `full` must run them.
    public IntStream seeds() throws IOException {
        return Files.readAllLines(file).stream().map(KnownDifferences::key).mapToInt(Integer::parseInt).distinct();
    }

    /// Returns the labels of a seed's listed cases.
    public List<String> labels(int seed) throws IOException {
        return Files.readAllLines(file).stream().filter(line -> key(line).equals(String.valueOf(seed)))
                .map(line -> line.substring(line.indexOf(' ') + 1, line.indexOf(": "))).toList();
    }

    public List<String> linesWithoutReason() throws IOException {
        return Files.readAllLines(file).stream().filter(line -> !line.contains(REASON)).toList();
    }

    /// @param label       identifies the case among those of its seed
    /// @param differences empty if the case passes
    public void add(int seed, String label, Collection<?> differences) {
        add(String.valueOf(seed), label, differences);
    }

    public void add(String key, String label, Collection<?> differences) {
        cases++;
        List<String> lines = found.computeIfAbsent(key, _ -> new ArrayList<>());
        if (!differences.isEmpty()) {
            String description = differences.stream().map(Object::toString).sorted().collect(Collectors.joining("; "));
            lines.add(key + " " + label + ": " + description.replaceAll("\\s+", " ").strip());
        }
    }

    public void verify() throws IOException {
        List<String> actual = found.values().stream().flatMap(List::stream).toList();
        System.out.printf("%s: %d of %d cases differ%n", file.getFileName(), actual.size(), cases);
        Map<String, String> withReasons = new LinkedHashMap<>();
        Files.readAllLines(file).forEach(line -> withReasons.put(line.split(REASON)[0], line));
        Map<Boolean, List<String>> listed =
                withReasons.keySet().stream().collect(Collectors.partitioningBy(line -> found.containsKey(key(line))));
        if (Boolean.getBoolean("golden.update")) {
            Files.write(file, Stream.concat(listed.getOrDefault(false, List.of()).stream(), actual.stream())
                    .sorted(Comparator.comparing(KnownDifferences::key, ORDER)).map(line -> withReasons.getOrDefault(line, line)).toList());
        } else {
            assertThat(actual).as("the failures in %s", file).containsExactlyElementsOf(listed.getOrDefault(true, List.of()));
        }
    }

    private static String key(String line) {
        return line.substring(0, line.indexOf(' '));
    }
}
