package org.quorate.analysis.replicas;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.Verb;
import org.quorate.analysis.Facts;
import org.quorate.model.Replica;
import org.quorate.model.Replica.Mode;

/// Reads the state of replicas from the node attributes and cluster properties that the catalogue's `records` statements name.
record ReplicaRecords(Facts facts, AgentBehaviour agent) {

    /// Adds the recorded site and mode where the design specifies none.
    Replica complete(Replica specified) {
        String node = specified.node();
        return new Replica(node, specified.primary(),
                specified.mode().or(() -> Optional.of(Mode.ASYNCHRONOUS).filter(_ -> has("asynchronous", node))),
                specified.site().or(() -> site(node)));
    }

    /// The first recorded value decides, because an agent can leave an outdated second one behind.
    boolean has(String fact, String node) {
        List<List<String>> recorded = agent.values(Verb.RECORDS, fact)
                .map(text -> Stream.of(text.split(" ", 2))
                        .map(word -> word.replace("<site>", site(node).orElse("")).replace("<node>", node)).toList())
                .filter(pair -> value(node, pair.getFirst()).isPresent()).toList();
        return recorded.stream().filter(pair -> pair.getFirst().equals(recorded.getFirst().getFirst()))
                .anyMatch(pair -> value(node, pair.getFirst()).filter(pair.getLast()::equals).isPresent());
    }

    private Optional<String> site(String node) {
        return agent.value(Verb.RECORDS, "site").flatMap(name -> facts.nodes().attribute(node, name));
    }

    private Optional<String> value(String node, String name) {
        return facts.nodes().attribute(node, name).or(() -> facts.topology().cluster().property(name));
    }
}
