package org.quorate.agents;

import java.util.List;
import java.util.Optional;

/// The parameters that an agent has only on one family of distributions.
///
/// @param family the beginning of the distributions' ids, such as `rhel`
public record FamilyParameters(String family, List<String> names) {

    public static Optional<FamilyParameters> of(AgentBehaviour agent) {
        if (agent.value(Verb.READS_ON).isEmpty()) {
            return Optional.empty();
        }
        List<String> words = agent.words(Verb.READS_ON);
        return Optional.of(new FamilyParameters(words.getFirst(), words.subList(1, words.size())));
    }
}
