package org.quorate.agents;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// The duration of one action of an agent, from the catalogue's statement `takes ACTION [about] SECONDS`.
///
/// @param isEstimate false if the agent waits that long every time
/// @param parameter  the parameter on which the duration depends
public record AgentTime(long millis, boolean isEstimate, Optional<String> parameter) {

    private static final Pattern SECONDS = Pattern.compile("\\d{1,9}(\\.\\d*)?|\\.\\d+");

    /// Empty: the catalogue has no duration, or it depends on a parameter whose value is unknown or invalid.
    public static Optional<AgentTime> of(AgentBehaviour agent, String action) {
        Optional<AgentStatement> found = agent.first(Verb.TAKES, action);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        List<String> words = found.get().words();
        Optional<String> parameter = found.get().conditions().stream().findFirst().map(AgentStatement.Condition::parameter);
        return agent.filled(words.getLast()).filter(SECONDS.asMatchPredicate())
                .map(seconds -> new AgentTime(Math.round(Double.parseDouble(seconds) * 1000), words.get(1).equals("about"), parameter));
    }
}
