package org.quorate.lab;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.Verb;
import org.quorate.analysis.paths.Flow.Purpose;
import org.quorate.model.Numbers;
import org.quorate.model.Primitive;

/// The checks of storage and connectivity that the agent of a resource makes on one node, as the agent catalogue describes them.
record AgentChecks(LabNetwork network, Primitive resource, String node) {

    boolean allowStart() {
        return network.hasStorage(resource, node) && reachMinimum();
    }

    /// @param checkLevel the monitor's `OCF_CHECK_LEVEL`
    boolean passMonitor(String checkLevel) {
        boolean readsStorage = agent().values(Verb.DETECTS, "storage").anyMatch(checkLevel::equals);
        return (!readsStorage || network.hasStorage(resource, node)) && reachMinimum();
    }

    /// Whether a monitor at some check level would fail.
    boolean canFailMonitor() {
        return !passMonitor(agent().values(Verb.DETECTS, "storage").findFirst().orElse("0"));
    }

    /// Returns the node attributes that the agent sets. Each target of a connectivity test adds an equal share of the usual value.
    Map<String, String> attributes() {
        Map<String, String> attributes = new HashMap<>(agent().attributes());
        List<Boolean> answers = attributes.isEmpty() ? List.of() : network.results(Purpose.CONNECTIVITY_TEST, resource, node);
        if (answers.contains(false)) {
            long answered = Collections.frequency(answers, true);
            attributes.replaceAll(
                    (_, usual) -> Numbers.integer(usual).map(full -> String.valueOf(full * answered / answers.size())).orElse(usual));
        }
        return attributes;
    }

    private boolean reachMinimum() {
        return agent().value(Verb.DETECTS, "minimum").flatMap(Numbers::integer).stream().allMatch(
                minimum -> attributes().values().stream().allMatch(value -> Numbers.integer(value).orElse(minimum) >= minimum));
    }

    private AgentBehaviour agent() {
        return network.facts().agent(resource);
    }
}
