package org.quorate.rules.slips;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.agents.AgentAction;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.AgentMetadata;
import org.quorate.agents.CorosyncCatalogue;
import org.quorate.agents.CorosyncOption;
import org.quorate.agents.OptionCatalogue;
import org.quorate.agents.Parameter;
import org.quorate.model.AgentName;
import tools.jackson.databind.JsonNode;

/// Takes the values of a key from the schema, the option lists and the agent catalogue. No rule is asked.
/// Of a range of numbers, it takes the smallest ones. A time also gets a value that outlasts the goals of the sound designs.
final class AllowedValues {

    private static final AgentCatalogue AGENTS = AgentCatalogue.bundled();
    private static final List<String> BOOLEANS = List.of("true", "false");
    private static final List<String> COUNTS = List.of("0", "1", "2", "9");
    private static final List<String> SECONDS = List.of("0", "1", "900");
    private static final List<String> MILLISECONDS = List.of("1000", "900000");
    /// Quorate has no list of these. Source: src/sbd.sysconfig of sbd.
    private static final Map<String, List<String>> SBD = Map.of("SBD_DELAY_START", List.of("yes", "no"), "SBD_PACEMAKER", List.of("no"),
            "SBD_STARTMODE", List.of("clean"), "SBD_WATCHDOG_DEV", List.of("/dev/null"), "SBD_WATCHDOG_TIMEOUT", SECONDS,
            "SBD_TIMEOUT_ACTION", List.of("flush,off", "flush,crashdump", "noflush,reboot"));

    private AllowedValues() {
    }

    static List<String> ofSchema(String key, JsonNode schema, JsonNode content) {
        if (schema.has("enum")) {
            return schema.path("enum").valueStream().map(JsonNode::asString).toList();
        }
        if (key.equals("agent") && content.asString("").startsWith("stonith:")) {
            return AGENTS.entries().stream().map(entry -> entry.name().toString()).filter(name -> name.startsWith("stonith:")).toList();
        }
        if (schema.path("type").asString("").equals("boolean")) {
            return BOOLEANS;
        }
        if (key.startsWith("sbd.header.")) {
            return SECONDS;
        }
        return schema.path("type").asString("").equals("integer") || content.isInt() ? COUNTS : List.of();
    }

    /// Returns the options that a mapping can have, each with its values other than the default.
    ///
    /// @param parent contains the mapping
    static Map<String, List<String>> ofOptions(String key, JsonNode parent) {
        AgentName agent = AgentName.parse(parent.path("agent").asString("none:none"));
        boolean isFenceDevice = agent.standard().equals("stonith");
        return switch (key) {
            case "properties" -> valuesOf(OptionCatalogue.CLUSTER_PROPERTIES.all());
            case "resourceDefaults" -> valuesOf(OptionCatalogue.PRIMITIVE_META.all());
            case "operationDefaults", "operations.monitor", "operations.start", "operations.stop" -> valuesOf(OptionCatalogue.OPERATION
                    .all());
            case "meta" -> valuesOf((isFenceDevice ? OptionCatalogue.FENCE_META : OptionCatalogue.PRIMITIVE_META).all());
            case "parameters" -> AGENTS.find(agent).map(metadata -> parametersOf(metadata, isFenceDevice)).orElse(Map.of());
            case "corosync.totem" -> ofCorosync("totem");
            case "corosync.quorum" -> ofCorosync("quorum");
            case "quorumDevices.options" -> ofCorosync("quorum.device");
            case "quorumDevices.net" -> ofCorosync("quorum.device.net");
            case "quorumDevices.heuristics" -> ofCorosync("quorum.device.heuristics");
            case "sbd.options" -> new TreeMap<>(SBD);
            default -> Map.of();
        };
    }

    private static Map<String, List<String>> parametersOf(AgentMetadata agent, boolean isFenceDevice) {
        Map<String, List<String>> options = valuesOf(agent.parameters());
        if (isFenceDevice) {
            options.putAll(valuesOf(OptionCatalogue.FENCE_DEVICE.all()));
            List<String> actions = agent.actions().stream().map(AgentAction::name).distinct().toList();
            options.replaceAll((name, values) -> name.endsWith("action") ? actions : values);
            // The option list has no type for these two.
            options.put("pcmk_delay_base", SECONDS);
            options.put("pcmk_host_argument", List.of("none", "plug"));
        }
        return options;
    }

    private static Map<String, List<String>> valuesOf(List<Parameter> parameters) {
        Map<String, List<String>> options = new LinkedHashMap<>();
        for (Parameter parameter : parameters) {
            List<String> values = switch (parameter.type()) {
                case SELECT -> parameter.choices();
                case BOOLEAN -> BOOLEANS;
                case TIME -> SECONDS;
                case INTEGER, SCORE -> COUNTS;
                case STRING, PERCENTAGE -> List.of();
            };
            options.put(parameter.name(), without(values, parameter.preset()));
        }
        return options;
    }

    private static Map<String, List<String>> ofCorosync(String section) {
        Map<String, List<String>> options = new LinkedHashMap<>();
        for (CorosyncOption option : CorosyncCatalogue.of(section)) {
            List<String> values = switch (option.takes()) {
                case "milliseconds" -> MILLISECONDS;
                case "number" -> COUNTS;
                default -> option.values();
            };
            if (option.isPlain()) {
                options.put(option.name(), without(values, Optional.of(option.absent())));
            }
        }
        return options;
    }

    private static List<String> without(List<String> values, Optional<String> preset) {
        List<String> others = new ArrayList<>(values);
        preset.ifPresent(others::remove);
        return others;
    }
}
