package org.quorate.agents;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.quorate.model.AgentName;
import org.quorate.model.Primitive;
import org.quorate.model.Template;
import org.quorate.model.Topology;

/// Writes the catalogue's statements about node attributes for scripts, which apply them to the resources of a running cluster.
///
/// A line has the agent, `service` or `probe`, the attribute, its usual value if that is known, and the conditions.
public final class AttributeWriterTable {

    private AttributeWriterTable() {
    }

    /// The text with the built-in agents.
    public static String builtIn() {
        StringBuilder text = new StringBuilder();
        AgentDescriptions catalogue = AgentDescriptions.bundled();
        for (String type : catalogue.attributeWriters()) {
            lines(type, catalogue.describe(AgentName.ocf("heartbeat", type))).forEach(line -> text.append(line).append('\n'));
        }
        return text.toString();
    }

    /// The lines for the agents in these configurations that the user's profile describes differently.
    public static List<String> own(List<Topology> topologies) {
        Set<String> own = new LinkedHashSet<>();
        for (Topology topology : topologies) {
            AgentDescriptions described = AgentDescriptions.of(topology);
            Set<AgentName> agents = new LinkedHashSet<>(topology.all(Primitive.class).map(Primitive::agent).toList());
            topology.all(Template.class).map(Template::agent).forEach(agents::add);
            for (AgentName agent : agents) {
                List<String> lines = lines(agent.toString(), described.describe(agent));
                if (!lines.equals(lines(agent.toString(), AgentDescriptions.bundled().describe(agent)))) {
                    own.addAll(lines);
                }
            }
        }
        return List.copyOf(own);
    }

    /// Whether an agent's attributes show the state of a service. Other agents are probes: they only measure or mark a node.
    public static boolean isService(AgentDescription description) {
        AgentBehaviour behaviour = description.byDefault();
        return behaviour.mayBe(AgentTrait.SERVER) || behaviour.mayBe(AgentTrait.DATABASE);
    }

    static boolean isAboutAttribute(AgentStatement statement) {
        return statement.verb() == Verb.SETS || statement.verb() == Verb.MEASURES;
    }

    private static List<String> lines(String agent, AgentDescription description) {
        String start = agent + (isService(description) ? " service " : " probe ");
        List<String> lines = new ArrayList<>();
        for (AgentStatement statement : description.all(Verb.SETS)) {
            lines.add(start + String.join(" ", statement.words()) + conditions(statement));
        }
        for (AgentStatement statement : description.all(Verb.MEASURES)) {
            statement.words().forEach(name -> lines.add(start + name + conditions(statement)));
        }
        return lines;
    }

    private static String conditions(AgentStatement statement) {
        StringBuilder text = new StringBuilder();
        for (AgentStatement.Condition condition : statement.conditions()) {
            text.append(condition.expected() ? " if " : " unless ").append(condition.parameter());
            condition.pattern().ifPresent(pattern -> text.append('=').append(pattern.text()));
        }
        return text.toString();
    }
}
