package org.quorate.simulate.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Compares the failures of random cases with a list in `src/test/resources`. Each line has a seed, a case and how that case fails.
/// The test fails if a failure is new, has changed or is gone. `-Dgolden.update=true` rewrites the lines of the seeds that have run.
public final class KnownDifferences {

    private final Path file;
    private final Map<Integer, List<String>> found = new TreeMap<>();
    private int cases;

    public KnownDifferences(String name) {
        file = Path.of("src/test/resources", name + ".txt");
    }

    /// Returns the listed seeds. A test without the tag `full` must run them.
    public IntStream seeds() throws IOException {
        return Files.readAllLines(file).stream().mapToInt(KnownDifferences::seed).distinct();
    }

    /// @param label       identifies the case among those of its seed
    /// @param differences empty if the case passes
    public void add(int seed, String label, Collection<?> differences) {
        cases++;
        List<String> lines = found.computeIfAbsent(seed, _ -> new ArrayList<>());
        if (!differences.isEmpty()) {
            String description = differences.stream().map(Object::toString).sorted().collect(Collectors.joining("; "));
            lines.add(seed + " " + label + ": " + description.replaceAll("\\s+", " ").strip());
        }
    }

    public void verify() throws IOException {
        List<String> actual = found.values().stream().flatMap(List::stream).toList();
        System.out.printf("%s: %d of %d cases differ%n", file.getFileName(), actual.size(), cases);
        Map<Boolean, List<String>> listed =
                Files.readAllLines(file).stream().collect(Collectors.partitioningBy(line -> found.containsKey(seed(line))));
        if (Boolean.getBoolean("golden.update")) {
            Files.write(file, Stream.concat(listed.getOrDefault(false, List.of()).stream(), actual.stream())
                    .sorted(Comparator.comparingInt(KnownDifferences::seed)).toList());
        } else {
            assertThat(actual).as("the failures in %s", file).containsExactlyElementsOf(listed.getOrDefault(true, List.of()));
        }
    }

    private static int seed(String line) {
        return Integer.parseInt(line.substring(0, line.indexOf(' ')));
    }
}
