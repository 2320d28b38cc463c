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
import java.util.stream.Stream;

/// Compares the random cases that differ from crm_simulate with a list in `src/test/resources/agreement`. Each line names a case and
/// begins with its seed. A new difference fails, and so does a listed one that is gone. `-Dgolden.update=true` rewrites the list.
public final class KnownDifferences {

    private final Path file;
    private final Map<Integer, List<String>> found = new TreeMap<>();
    private final List<String> details = new ArrayList<>();
    private int cases;

    public KnownDifferences(String name) {
        file = Path.of("src/test/resources/agreement", name + ".txt");
    }

    /// @param label       identifies the case among those of its seed
    /// @param differences empty if the case agrees
    public void add(int seed, String label, Collection<?> differences) {
        cases++;
        List<String> lines = found.computeIfAbsent(seed, _ -> new ArrayList<>());
        if (!differences.isEmpty()) {
            lines.add(seed + " " + label);
            details.add(lines.getLast() + ": " + differences);
        }
    }

    public void verify() throws IOException {
        System.out.printf("%s: %d of %d cases differ%n", file.getFileName(), details.size(), cases);
        List<String> actual = found.values().stream().flatMap(List::stream).toList();
        Map<Boolean, List<String>> listed =
                Files.readAllLines(file).stream().collect(Collectors.partitioningBy(line -> found.containsKey(seed(line))));
        if (Boolean.getBoolean("golden.update")) {
            Files.write(file, Stream.concat(listed.getOrDefault(false, List.of()).stream(), actual.stream())
                    .sorted(Comparator.comparingInt(KnownDifferences::seed)).toList());
        } else {
            assertThat(actual).as(() -> String.join("\n", details)).containsExactlyElementsOf(listed.getOrDefault(true, List.of()));
        }
    }

    private static int seed(String line) {
        return Integer.parseInt(line.substring(0, line.indexOf(' ')));
    }
}
