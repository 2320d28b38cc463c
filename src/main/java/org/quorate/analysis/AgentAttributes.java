package org.quorate.analysis;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.quorate.model.CibBoolean;
import org.quorate.model.Numbers;
import org.quorate.model.Primitive;

/// The node attributes that agents set where they run, for the location constraints that ask for them. All is well wherever an agent looks:
/// each pinged host answers, health is green, links have a gigabit, replicas follow.
///
/// Source: the agents of Pacemaker (agents/ocf) and of resource-agents
public final class AgentAttributes {

    private AgentAttributes() {
    }

    /// Whether a resource tells how well its node is connected, and 0 when it is not.
    public static boolean isOfNetwork(Primitive primitive) {
        return Set.of("ping", "pingd", "ifspeed", "ethmonitor", "ovsmonitor").contains(primitive.agent().type());
    }

    /// Those of a resource. Units of systemd and the like can have the names of agents, and set none.
    public static Map<String, String> of(Primitive primitive) {
        return primitive.agent().standard().equals("ocf") ? of(primitive.agent().type(), primitive.name(), primitive::parameter) : Map.of();
    }

    /// @param agent      the type, without standard and provider
    /// @param instance   the resource's name, without an instance's number
    /// @param parameters what the resource's parameters are set to
    /// @return name to value; empty for agents that set none, or some whose values nobody can tell
    public static Map<String, String> of(String agent, String instance, Function<String, Optional<String>> parameters) {
        return switch (agent) {
            case "ping", "pingd" -> Map.of(parameters.apply("name").orElse("pingd"),
                    String.valueOf(number(parameters, "multiplier", 1) * hosts(parameters)));
            case "attribute" -> Map.of(parameters.apply("name").orElse("opa-" + instance), parameters.apply("active_value").orElse("1"));
            case "ifspeed" -> Map.of(parameters.apply("name").orElse("ifspeed"), String.valueOf(number(parameters, "weight_base", 1000)));
            case "ethmonitor", "ovsmonitor" -> Map.of(parameters.apply("name").filter(name -> !name.isEmpty())
                    .orElseGet(() -> agent + "-" + parameters.apply("interface").orElse("")),
                    String.valueOf(number(parameters, "multiplier", 1)));
            case "HealthCPU", "HealthIOWait", "HealthSMART" ->
                    Map.of("#health-" + agent.substring("Health".length()).toLowerCase(Locale.ROOT), "green");
            case "azure-events-az" -> Map.of("#health-azure", "0");
            case "SysInfo" -> Map.of("#health_disk", "green");
            case "storage-mon" -> Map.of("#health-" + instance, "green");
            case "pgsql" -> parameters.apply("rep_mode").filter(mode -> !mode.equals("none"))
                    .map(mode -> Map.of(instance + "-status", mode.equals("sync") ? "HS:sync" : "HS:async")).orElse(Map.of());
            case "mysql", "mariadb" -> Map.of(parameters.apply("reader_attribute").orElse("readable"), "1");
            case "SAPInstance" -> parameters.apply("IS_ERS").filter(CibBoolean::isTrue).flatMap(_ -> parameters.apply("InstanceName"))
                    .map(name -> Map.of("runs_ers_" + name.replaceFirst("_.*", ""), "1")).orElse(Map.of());
            default -> Map.of();
        };
    }

    private static int number(Function<String, Optional<String>> parameters, String name, int otherwise) {
        return parameters.apply(name).flatMap(Numbers::integer).orElse(otherwise);
    }

    private static int hosts(Function<String, Optional<String>> parameters) {
        return (int) parameters.apply("host_list").stream().flatMap(hosts -> java.util.Arrays.stream(hosts.strip().split("\\s+")))
                .filter(host -> !host.isEmpty()).count();
    }
}
