package org.quorate.simulate.schedule;

import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.quorate.model.AgentName;

/// The values of an instance on one node whose digests Pacemaker records, and compares with each new configuration.
///
/// @param startParameters those that only the start operation has
/// @param recurring       the timeout and the own parameters of each recurring operation, by its name and interval
record Definition(AgentName agent, Map<String, String> parameters, Map<String, String> startParameters,
        Map<String, Map<String, String>> recurring) {

    Set<String> changedParameters(Definition other) {
        Set<String> names = new HashSet<>(parameters.keySet());
        names.addAll(other.parameters.keySet());
        names.removeIf(name -> Objects.equals(parameters.get(name), other.parameters.get(name)));
        return names;
    }

    /// Whether both have a recurring operation, but with different values.
    boolean reschedules(Definition other) {
        return recurring.entrySet().stream()
                .anyMatch(each -> !other.recurring.getOrDefault(each.getKey(), each.getValue()).equals(each.getValue()));
    }
}
