package org.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.finding.UnusableFileException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// Keeps the names and addresses of the samples out of live tests. A shared name can hide a fault: Debian's default node is `node1` too.
final class SampleNames {

    private static final Pattern NAME_OR_ADDRESS =
            Pattern.compile("\\b(?:name|node|uname|primitive)(?:: |=\")([\\w.-]+)|\\b(\\d+\\.\\d+\\.\\d+\\.\\d+)\\b");

    private SampleNames() {
    }

    /// @param specification the JSON for `realcluster up`
    static void assertUnusedIn(String specification) throws IOException {
        Set<String> ofHosts = new HashSet<>();
        for (JsonNode host : new ObjectMapper().readTree(specification).findParents("name")) {
            Stream.of("name", "addr", "bmc").filter(host::has).forEach(key -> ofHosts.add(host.get(key).asString()));
            host.path("addrs").forEach(address -> ofHosts.add(address.asString()));
        }
        ofHosts.retainAll(ofSamples());
        assertThat(ofHosts).as("names and addresses that a sample uses").isEmpty();
    }

    private static Set<String> ofSamples() throws IOException {
        Set<String> found = new HashSet<>();
        try (Stream<Path> files = Files.walk(Path.of("samples"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                NAME_OR_ADDRESS.matcher(expanded(file)).results()
                        .forEach(match -> found.add(match.group(1) == null ? match.group(2) : match.group(1)));
            }
        }
        return found;
    }

    /// A range hides the names and addresses of its objects.
    private static String expanded(Path file) throws IOException {
        if (!file.toString().endsWith(".yaml")) {
            return Files.readString(file);
        }
        try {
            return DesignText.print(DesignFile.read(file).design(), Comments.NONE);
        } catch (UnusableFileException unusable) {
            throw new IOException(unusable);
        }
    }
}
