package org.quorate.importing.pcs.command;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.model.ClusterPart;

/// Implements `resource bundle create`, `update` and `reset`.
final class Bundles {

    private static final String[] CONTAINERS = {"docker", "podman", "rkt"};
    private static final String[] KEYWORDS = {"container", "network", "port-map", "storage-map", "meta"};

    private Bundles() {
    }

    static void create(ClusterState state, Arguments words) {
        Element bundle = state.cib().identify(state.cib().section("resources").add("bundle"), words.next("a bundle id"));
        state.created(bundle);
        state.describes(ClusterPart.RESOURCES);
        configure(state, bundle, false, words);
    }

    static void update(ClusterState state, Arguments words) {
        configure(state, state.cib().require(words.next("a bundle"), "a bundle", "bundle"), true, words);
    }

    /// Keeps only the type of the container and the resource inside.
    static void reset(ClusterState state, Arguments words) {
        Element bundle = state.cib().require(words.next("a bundle"), "a bundle", "bundle");
        bundle.children("network", "storage", "meta_attributes").forEach(Element::remove);
        bundle.children(CONTAINERS).forEach(container -> container.attributes().keySet().forEach(name -> container.set(name, "")));
        configure(state, bundle, false, words);
    }

    private static void configure(ClusterState state, Element bundle, boolean updating, Arguments words) {
        while (words.hasMore()) {
            String keyword = words.nextIf(String.join("|", KEYWORDS))
                    .orElseThrow(() -> new Refusal("pcs expects container, network, port-map, storage-map or meta"));
            Arguments section = words.until(KEYWORDS);
            Refusal.unless(section.hasMore(), "pcs expects options after %s", keyword);
            switch (keyword) {
                case "container" -> container(bundle, section).set(section.options(keyword));
                case "network" -> bundle.child("network").set(section.options(keyword));
                case "port-map" -> mapping(state, bundle.child("network"), keyword, updating, section);
                case "storage-map" -> mapping(state, bundle.child("storage"), keyword, updating, section);
                default -> bundle.update("meta_attributes", section.pairs());
            }
            section.end();
        }
        Refusal.unless(bundle.children(CONTAINERS).stream().anyMatch(container -> !container.has("image", "")),
                "the container of %s needs an image", bundle.id());
        if (!updating && words.flag("--disabled")) {
            bundle.update("meta_attributes", Map.of("target-role", "Stopped"));
        }
    }

    private static Element container(Element bundle, Arguments section) {
        return bundle.children(CONTAINERS).stream().findFirst().orElseGet(() -> {
            Element container = bundle.add(section.nextIf(String.join("|", CONTAINERS)).orElse("docker"));
            bundle.children().stream().filter(child -> !child.equals(container)).forEach(bundle::append);
            return container;
        });
    }

    private static void mapping(ClusterState state, Element parent, String keyword, boolean updating, Arguments section) {
        if (updating && section.take("remove|delete")) {
            section.names("the id of a mapping").forEach(
                    id -> parent.find("id", id).orElseThrow(() -> new Refusal("the bundle has no %s %s", keyword, id)).remove());
            return;
        }
        if (updating) {
            section.expect("add");
        }
        Map<String, String> options = section.options(keyword);
        String stem = Stream.concat(Stream.of(parent.parent().orElseThrow().id(), keyword),
                Stream.of("port", "range").flatMap(name -> Stream.ofNullable(options.get(name))).limit(1)).collect(Collectors.joining("-"));
        state.cib().identifyInternally(parent.add(keyword + "ping"), Arguments.extract(options, "id"), stem).set(options);
    }
}
