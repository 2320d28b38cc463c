package org.quorate.rules.slips;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// A small design that meets its goals.
///
/// @param tree the design file without short forms, so that each value can slip alone
public record SoundDesign(String name, ObjectNode tree) {

    private static final Path FOLDER = Path.of("src/test/resources/slips/designs");
    private static final YAMLMapper YAML = new YAMLMapper();

    public static List<SoundDesign> all() throws IOException, UnusableFileException {
        List<SoundDesign> designs = new ArrayList<>();
        try (Stream<Path> files = Files.list(FOLDER)) {
            for (Path file : files.sorted().toList()) {
                String name = file.getFileName().toString().replace(".yaml", "");
                ObjectNode tree = (ObjectNode) YAML.readTree(DesignText.expand(DesignFile.read(file)));
                // The expanded file has the lowest format that suffices, and a slip can add a newer key.
                tree.set("quorate", YAML.readTree(file.toFile()).get("quorate"));
                designs.add(new SoundDesign(name, tree));
            }
        }
        return designs;
    }

    public String text() {
        return write(tree);
    }

    static String write(ObjectNode tree) {
        return YAML.writeValueAsString(tree);
    }
}
