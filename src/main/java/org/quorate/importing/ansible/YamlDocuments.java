package org.quorate.importing.ansible;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;

/// Parses the documents of a YAML text, and resolves aliases and merge keys.
final class YamlDocuments {

    private static final int MAX_CHARACTERS = 32 << 20;
    /// Aliases can make a small file very large or very deep.
    private static final int MAX_NODES = 2_000_000;
    private static final int MAX_DEPTH = 64;

    private final Iterator<Event> events;
    private final List<YamlNode> roots = new ArrayList<>();
    private final List<YamlNode> nodes = new ArrayList<>();
    private final List<YamlNode> repeatedKeys = new ArrayList<>();
    private final Map<String, Anchor> anchors = new HashMap<>();
    private int expandedNodes;
    private int deepest;
    private int lastLine;

    private record Anchor(YamlNode node, int size, int height) {
    }

    private YamlDocuments(String text) {
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(MAX_CHARACTERS);
        events = new Yaml(options).parse(new StringReader(text)).iterator();
    }

    /// @throws UnreadableException if the text is not YAML or is too large
    static YamlDocuments parse(String text) {
        if (text.length() > MAX_CHARACTERS) {
            throw new UnreadableException(1, "The file exceeds the limit of %d million characters.".formatted(MAX_CHARACTERS / 1_000_000));
        }
        YamlDocuments documents = new YamlDocuments(text);
        try {
            while (documents.events.hasNext()) {
                if (documents.events.next() instanceof NodeEvent start) {
                    documents.roots.add(documents.node(start, 0));
                }
            }
            return documents;
        } catch (MarkedYAMLException malformed) {
            throw new UnreadableException(malformed.getProblemMark().getLine() + 1,
                    "The YAML is not valid: " + malformed.getProblem() + ".");
        } catch (YAMLException malformed) {
            throw new UnreadableException(1, "The YAML is not valid: " + malformed.getMessage() + ".");
        }
    }

    List<YamlNode> roots() {
        return roots;
    }

    /// Returns all nodes, including keys.
    List<YamlNode> nodes() {
        return nodes;
    }

    /// Returns the keys that a later one in the same mapping overrides.
    List<YamlNode> repeatedKeys() {
        return repeatedKeys;
    }

    private YamlNode node(NodeEvent event, int depth) {
        int line = event.getStartMark().getLine() + 1;
        if (event instanceof AliasEvent) {
            Anchor anchor = Optional.ofNullable(anchors.get(event.getAnchor()))
                    .orElseThrow(() -> new UnreadableException(line, "The YAML has an alias without an earlier, complete anchor."));
            count(anchor.size(), depth + anchor.height(), line);
            anchor.node().lines().add(line);
            lastLine = line;
            return anchor.node();
        }
        int nodesBefore = expandedNodes;
        int deepestBefore = deepest;
        deepest = depth;
        count(1, depth, line);
        YamlNode node = event instanceof ScalarEvent scalar ? scalar(scalar, line) : collection((CollectionStartEvent) event, depth, line);
        lastLine = Math.max(lastLine, node.lines().stream().max(Integer::compare).orElse(line));
        node.endsOn(lastLine);
        nodes.add(node);
        if (event.getAnchor() != null) {
            anchors.put(event.getAnchor(), new Anchor(node, expandedNodes - nodesBefore, deepest - depth));
        }
        deepest = Math.max(deepest, deepestBefore);
        return node;
    }

    private void count(int size, int depth, int line) {
        expandedNodes += size;
        deepest = Math.max(deepest, depth);
        if (expandedNodes > MAX_NODES || depth > MAX_DEPTH) {
            throw new UnreadableException(line, "The YAML has more than 2 million values, or is nested more than 64 levels deep.");
        }
    }

    private static YamlNode scalar(ScalarEvent event, int line) {
        String value = event.getValue();
        YamlNode node = switch (Objects.requireNonNullElse(event.getTag(), "")) {
            case "!vault" -> new YamlNode(YamlNode.Kind.ENCRYPTED, value, value, line);
            case "!unsafe" -> new YamlNode(YamlNode.Kind.LITERAL, value, value, line);
            case String tag when event.isPlain() && !tag.endsWith(":str") -> PlainScalar.of(value, line);
            case String _ when value.startsWith("$ANSIBLE_VAULT") -> new YamlNode(YamlNode.Kind.ENCRYPTED, value, value, line);
            default -> new YamlNode(YamlNode.Kind.STRING, value, value, line);
        };
        // A block scalar ends at the start of the next line.
        int last = event.getEndMark().getLine() + (event.getEndMark().getColumn() == 0 ? 0 : 1);
        IntStream.rangeClosed(line, Math.max(line, last)).forEach(node.lines()::add);
        return node;
    }

    private YamlNode collection(CollectionStartEvent start, int depth, int line) {
        boolean isMapping = start instanceof MappingStartEvent;
        YamlNode node = new YamlNode(isMapping ? YamlNode.Kind.MAPPING : YamlNode.Kind.SEQUENCE, "", "", line);
        List<YamlNode> merged = new ArrayList<>();
        for (Event event = events.next(); !(event instanceof CollectionEndEvent); event = events.next()) {
            YamlNode child = node((NodeEvent) event, depth + 1);
            if (!isMapping) {
                node.items().add(child);
                continue;
            }
            YamlNode value = node((NodeEvent) events.next(), depth + 1);
            if (child.source().equals("<<")) {
                node.lines().add(child.line());
                merged.addAll(value.kind() == YamlNode.Kind.SEQUENCE ? value.items() : List.of(value));
            } else {
                Optional.ofNullable(node.entries().put(child.source(), new YamlNode.Entry(child, value)))
                        .ifPresent(overridden -> repeatedKeys.add(overridden.key()));
            }
        }
        // The mapping's own keys win over merged ones, and earlier merged mappings win over later ones.
        for (YamlNode source : merged) {
            if (source.kind() != YamlNode.Kind.MAPPING) {
                throw new UnreadableException(line, "The YAML merge key '<<' needs a mapping or a list of mappings.");
            }
            source.entries().forEach(node.entries()::putIfAbsent);
        }
        return node;
    }
}
