package org.quorate.analysis.replicas;

import java.util.Optional;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.Verb;

/// How an agent steers the promotion of its instances while all replicas are up to date.
///
/// @param promoted  the score of a promoted instance
/// @param replica   that of one that could take over
/// @param failed    that of a promoted instance that has failed; empty: it keeps its score, or that is not known
/// @param rejoining what has to happen before a former primary starts again, after "until"; empty: nothing
public record PromotionScores(String promoted, String replica, Optional<String> failed, Optional<String> rejoining) {

    /// Those of `ocf:pacemaker:Stateful`, which stand for the agents that are not known.
    public static final PromotionScores PLAIN = new PromotionScores("10", "5", Optional.empty(), Optional.empty());

    public static PromotionScores of(AgentBehaviour agent) {
        return new PromotionScores(agent.value(Verb.SCORE, "promoted").orElse(PLAIN.promoted),
                agent.value(Verb.SCORE, "replica").orElse(PLAIN.replica), agent.value(Verb.SCORE, "failed"), agent.value(Verb.REJOINS));
    }
}
