package org.quorate.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;

/// Provides the designs of the verdict cases, with other goals.
public final class GoalCases {

    private GoalCases() {
    }

    public static String file(String name) {
        return "src/test/resources/paths/" + name + ".yaml";
    }

    /// Returns a case whose intentions are replaced by goals, one on each line from line 3.
    public static String text(String name, String... goals) {
        try {
            String rest = Files.readString(Path.of(file(name))).replaceAll("(?m)^(#|quorate:|intentions:).*\n", "");
            String entries = Stream.of(goals).map(goal -> "  - " + goal + "\n").collect(Collectors.joining());
            return "quorate: 4\n" + (entries.isEmpty() ? "" : "goals:\n" + entries) + rest;
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /// Returns the text of a design with an agent of a cloud, where advice adds no SBD disk.
    public static String inCloud(Path file) throws IOException {
        return Files.readString(file).replaceFirst("\n  resources:\n", """
                $0    - {primitive: cloud-info, agent: "ocf:heartbeat:openstack-info"}
                    - {clone: cloud-info-clone, of: cloud-info}
                """).replaceFirst("\n  constraints:\n", """
                $0    - {location: cloud-info-where, resource: cloud-info-clone, discovery: never,
                       rules: [{score: -INFINITY, expressions: [{attribute: "#kind", operation: ne, value: cluster}]}]}
                """);
    }

    public static Design parsed(String text) {
        try {
            return DesignText.parse("design.yaml", text).design();
        } catch (UnusableFileException invalid) {
            throw new AssertionError(invalid);
        }
    }

    /// Returns the entries of `goals[]`, such as `shop network not-met`.
    public static List<String> verdicts(CheckAnswer answer) {
        return answer.json().path("goals").valueStream().map(goal -> Stream.of("service", "kind", "verdict")
                .map(field -> goal.path(field).asString("null")).collect(Collectors.joining(" "))).toList();
    }
}
