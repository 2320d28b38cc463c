package org.quorate.importing.pcs;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.importing.draft.CibDraft;
import org.quorate.importing.draft.CorosyncDraft;
import org.quorate.model.ClusterPart;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// What pcs prints of corosync.conf: `pcs cluster config` as text or JSON, and the section Quorum of `pcs config`.
public final class ClusterConfig {

    private static final Pattern TEXT = Pattern.compile("\\s*Cluster Name: .*\\R(?:Cluster UUID: .*\\R)?Transport: \\S+\\s*\\RNodes:");
    private static final Pattern OPTION = Pattern.compile("[a-z][^\\s:]*:");
    private static final Pattern JSON = Pattern.compile("\\s*\\{\\s*\"cluster_name\"\\s*:");
    private static final Set<ClusterPart> AFFECTED = Set.of(ClusterPart.NODES, ClusterPart.QUORUM_DEVICES);

    private final CorosyncDraft conf = new CorosyncDraft();
    private final BlockLedger ledger;

    private ClusterConfig(BlockLedger ledger) {
        this.ledger = ledger;
    }

    /// Whether a text is `pcs cluster config`.
    public static boolean is(String text) {
        return TEXT.matcher(text).lookingAt() || JSON.matcher(text).lookingAt();
    }

    /// A draft with nothing but a corosync.conf.
    public static CibDraft read(String text) {
        CibDraft draft = new CibDraft();
        ClusterConfig config = new ClusterConfig(new BlockLedger(draft));
        if (JSON.matcher(text).lookingAt()) {
            config.document(text, draft);
        } else {
            for (Block block : Block.of(text.lines().toList())) {
                // on a blank first, so that nothing stays of a section that is rejected
                new ClusterConfig(config.ledger).section(block);
                if (config.ledger.close(block, AFFECTED)) {
                    config.section(block);
                }
            }
        }
        draft.corosync(config.conf.text());
        return draft;
    }

    private void document(String text, CibDraft draft) {
        int lines = (int) text.lines().count();
        try {
            json(new ObjectMapper().readTree(text), conf);
            draft.lines().applied(1, lines);
        } catch (JacksonException malformed) {
            int line = malformed.getLocation() == null ? 0 : Math.max(0, malformed.getLocation().getLineNr());
            draft.lines().notUnderstood(line, line, "expected one complete output of 'pcs cluster config' in this file", AFFECTED);
            draft.lines().rejectedWithPrevious(1, lines);
        }
    }

    private void section(Block block) {
        switch (block.head()) {
            case "Cluster Name", "Cluster UUID", "Transport" -> {
                conf.totem(Map.of(block.head().toLowerCase(Locale.ROOT).replace(' ', '_'), block.rest()));
                ledger.take(block);
            }
            case "Nodes" -> children(block).forEach(this::node);
            case "Links" -> children(block).forEach(link -> conf.link(number(link), options(link)));
            case "Transport Options", "Totem Options" -> conf.totem(options(block));
            case "Compression Options" -> conf.compression(options(block));
            case "Crypto Options" -> conf.crypto(options(block));
            case "Quorum Options" -> conf.quorum(options(block));
            case "Quorum Device" -> {
                conf.device(block.rest(), options(block, "Options"), options(block, "Model Options"), options(block, "Heuristics"));
                ledger.take(block);
            }
            default -> {
            }
        }
    }

    private List<Block> children(Block heading) {
        ledger.take(heading);
        return heading.children();
    }

    private void node(Block node) {
        Map<String, String> addresses = new LinkedHashMap<>();
        node.children().stream().filter(line -> line.head().startsWith("Link ")).forEach(line -> {
            addresses.put(number(line), line.rest());
            ledger.take(line);
        });
        conf.node(node.head(), options(node).getOrDefault("nodeid", ""), addresses);
    }

    /// The section Quorum of `pcs config`, as a corosync.conf without nodes; empty if it is rejected.
    static Optional<String> quorum(Block section, BlockLedger ledger) {
        ClusterConfig config = new ClusterConfig(ledger);
        ledger.take(section);
        if (child(section, "Device").isEmpty()) {
            // pcs would print this option, so it must not be assumed for diskless SBD
            config.conf.quorum(Map.of("auto_tie_breaker", "0"));
        }
        config.conf.quorum(config.options(section, "Options"));
        child(section, "Device").ifPresent(device -> config.conf.device(child(device, "Model").map(Block::rest).orElse("net"),
                config.options(device), config.options(device, "Model"), config.options(device, "Heuristics")));
        return ledger.close(section, Set.of(ClusterPart.QUORUM_DEVICES)) ? Optional.of(config.conf.text()) : Optional.empty();
    }

    private static String number(Block link) {
        return link.head().replaceAll("\\D", "");
    }

    private static Optional<Block> child(Block block, String head) {
        return block.children().stream().filter(child -> child.head().equals(head)).findFirst();
    }

    private Map<String, String> options(Block block, String head) {
        return child(block, head).map(this::options).orElse(Map.of());
    }

    /// headings begin with a capital, options do not
    private Map<String, String> options(Block block) {
        Map<String, String> options = new LinkedHashMap<>();
        children(block).stream().filter(line -> OPTION.matcher(line.text()).lookingAt()).forEach(line -> {
            options.put(line.head(), line.rest());
            ledger.take(line);
        });
        return options;
    }

    private static Map<String, String> options(JsonNode object) {
        Map<String, String> options = new LinkedHashMap<>();
        object.properties().forEach(option -> options.put(option.getKey(), option.getValue().asString("")));
        return options;
    }

    private static void json(JsonNode all, CorosyncDraft conf) {
        Stream.of("cluster_name", "cluster_uuid").forEach(name -> conf.totem(Map.of(name, all.path(name).asString(""))));
        conf.totem(Map.of("transport", all.path("transport").asString("").toLowerCase(Locale.ROOT)));
        conf.totem(options(all.path("transport_options")));
        conf.compression(options(all.path("compression_options")));
        conf.crypto(options(all.path("crypto_options")));
        conf.totem(options(all.path("totem_options")));
        all.path("links_options").properties().forEach(link -> conf.link(link.getKey(), options(link.getValue())));
        for (JsonNode node : all.path("nodes")) {
            Map<String, String> addresses = new LinkedHashMap<>();
            node.path("addrs").forEach(address -> addresses.put(address.path("link").asString(""), address.path("addr").asString("")));
            conf.node(node.path("name").asString(""), node.path("nodeid").asString(""), addresses);
        }
        conf.quorum(options(all.path("quorum_options")));
        JsonNode device = all.path("quorum_device");
        if (device.isObject()) {
            conf.device(device.path("model").asString(""), options(device.path("generic_options")), options(device.path("model_options")),
                    options(device.path("heuristics_options")));
        }
    }
}
