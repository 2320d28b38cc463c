package org.quorate.blueprint;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.hardware.Platform;
import org.quorate.designfile.yaml.Node;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Scalar;
import org.quorate.designfile.yaml.Node.Sequence;

/// One blueprint file. docs/blueprint-format.md describes its keys.
///
/// @param name the file name without its extension
/// @param file the path for messages
/// @param bundledValues the values of the bundled file that this one replaces
public record Blueprint(String name, String file, Content content, Map<String, Node> bundledValues) {

    private static final Set<String> SOFTWARE_KEYS = Set.of("pacemaker", "pcs", "platform");

    public enum Kind {
        WORKLOAD, PLATFORM, PART
    }

    /// The keys of the file.
    public record Content(Kind blueprint, String title, String summary, List<String> sources, List<String> includes, List<String> platforms,
            String otherPlatforms, List<String> workloads, Optional<Platform> cloud, Thumbnail picture, List<Parameter> parameters,
            Map<String, Node> values, List<Node> outside, Optional<Node> newCluster, Optional<Node> design) {
    }

    public String title() {
        return content.title().isBlank() ? name : content.title();
    }

    /// Returns the reason why this workload does not support a platform.
    public Optional<String> refusal(Blueprint platform) {
        return content.platforms().isEmpty() || content.platforms().contains(platform.name()) || platform.content.workloads().contains(name)
                ? Optional.empty()
                : Optional.of("%s does not support %s. %s".formatted(title(), platform.title(), content.otherPlatforms()).strip());
    }

    /// Whether each word occurs in the name, title, summary or agents.
    public boolean matches(String search) {
        String text = Stream.concat(Stream.of(name, title(), content.summary()), content.design().stream().flatMap(Blueprint::agents))
                .collect(Collectors.joining(" ")).toLowerCase(Locale.ROOT);
        return Stream.of(search.toLowerCase(Locale.ROOT).split("\\s+")).allMatch(text::contains);
    }

    /// Whether the file itself specifies target versions or the platform of a node.
    boolean statesSoftware() {
        return Stream.concat(content.newCluster().stream(), content.design().stream()).anyMatch(Blueprint::statesSoftware);
    }

    private static boolean statesSoftware(Node node) {
        return switch (node) {
            case Scalar _ -> false;
            case Sequence list -> list.items().stream().anyMatch(Blueprint::statesSoftware);
            case Mapping mapping ->
                    mapping.entries().stream().anyMatch(entry -> SOFTWARE_KEYS.contains(entry.name()) || statesSoftware(entry.value()));
        };
    }

    private static Stream<String> agents(Node node) {
        return switch (node) {
            case Scalar _ -> Stream.empty();
            case Sequence list -> list.items().stream().flatMap(Blueprint::agents);
            case Mapping mapping -> mapping.entries().stream().flatMap(
                    entry -> entry.name().equals("agent") && entry.value() instanceof Scalar agent ? Stream.of(agent.text())
                            : agents(entry.value()));
        };
    }
}
