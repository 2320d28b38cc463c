package org.quorate.analysis.agents;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.AgentDescriptions;
import org.quorate.agents.AgentMetadata;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Parameter;
import org.quorate.agents.ParameterType;
import org.quorate.analysis.fencing.FenceValues;
import org.quorate.analysis.resources.Resources;
import org.quorate.model.AgentKind;
import org.quorate.model.Nv;
import org.quorate.model.Primitive;

/// Values that do not fit the type which an agent's metadata declare. Pacemaker does not look at that type.
///
/// Source: resource-agents heartbeat/ocf-shellfuncs.in (`ocf_is_true`); fence-agents lib/fencing.py.py (`process_input`)
public final class AgentValues {

    private static final String FALSE = "(?i)no?|nein|false|0|off|disabled?";
    private static final String FLAG = "(?i)yes|true|1|on";

    /// parameters that take more than their metadata say: words, or times with a unit
    private static final Set<String> WIDER = Set.of("force_unmount", "device_name", "dampen", "wfc_timeout", "ttl", "jboss_version",
            "rotate_logsuffix", "api_delay", "curl_sleep", "startdelay", "stopdelay", "mondelay", "ctdb_debuglevel", "snmp_auth_prot",
            "snmp_priv_prot");

    /// @param expected what the agent takes
    /// @param isOff    whether the agent takes the value for false
    public record Unfit(String parameter, String value, String expected, boolean isOff) {
    }

    private AgentValues() {
    }

    public static Stream<Unfit> unfit(Resources resources, Primitive primitive) {
        return AgentCatalogue.bundled().find(primitive.agent()).stream().flatMap(agent -> {
            AgentSetting setting = AgentSetting.of(resources, primitive);
            return setting.parameters().stream().flatMap(set -> set.pairs().stream()).map(Nv::name).distinct()
                    .filter(name -> !WIDER.contains(name))
                    .flatMap(name -> agent.parameters().stream().filter(each -> each.name().equals(name)).limit(1))
                    .flatMap(parameter -> setting.value(parameter.name()).flatMap(value -> unfit(primitive, agent, parameter, value))
                            .filter(_ -> !parameter.isSecret()).stream());
        });
    }

    private static Optional<Unfit> unfit(Primitive primitive, AgentMetadata agent, Parameter parameter, String value) {
        String type = agent.name().type();
        boolean isFenceAgent = AgentKind.FENCE.includes(agent.name());
        // agents in Python read words in any case
        boolean isScript = !isFenceAgent && !type.startsWith("azure-") && !type.startsWith("gcp-");
        Optional<String> expected = switch (parameter.type()) {
            case BOOLEAN ->
                    Optional.of("true or false").filter(_ -> !value.matches(FALSE) && !value.matches(isScript ? AgentSetting.TRUE : FLAG));
            case INTEGER -> Optional.of("an integer").filter(_ -> !isFenceAgent && !value.matches("\\s*[+-]?\\d+\\s*")
                    && !isPingTimeout(primitive, parameter, value));
            case SELECT -> Optional.of("one of " + String.join(", ", parameter.choices())).filter(_ -> !parameter.choices().isEmpty()
                    && parameter.choices().stream().noneMatch(value.strip()::equalsIgnoreCase) && !FenceValues.judges(parameter.name()));
            default -> Optional.empty();
        };
        return expected.map(text -> new Unfit(parameter.name(), value, text, parameter.type() == ParameterType.BOOLEAN));
    }

    /// Source: Pacemaker agents/ocf/ping.in, which converts the unit of `timeout`
    private static boolean isPingTimeout(Primitive primitive, Parameter parameter, String value) {
        return parameter.name().equals("timeout") && value.matches("\\d+(?:ms|msec|s|sec|m|min|h|hr)")
                && AgentDescriptions.bundled().of(primitive).is(AgentTrait.PING);
    }
}
