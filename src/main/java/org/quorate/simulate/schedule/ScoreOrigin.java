package org.quorate.simulate.schedule;

/// The steps of the scheduler that change a score.
public enum ScoreOrigin {
    LOCATION(ScoreSource.LOCATION, "a location constraint"),
    /// the temporary location constraint of a move
    MOVE(ScoreSource.LOCATION, "the requested move"),
    EXCLUSIVE_DISCOVERY(ScoreSource.LOCATION, "resource-discovery=exclusive"),
    /// fence devices, remote connections and the VMs of guest nodes run only on cluster nodes
    NODE_KIND(ScoreSource.LOCATION, "the node type"),
    /// no location constraint allows the node
    OPT_IN(ScoreSource.LOCATION, "symmetric-cluster=false"),
    NODE_SCORE(ScoreSource.LOCATION, "the node's base score"),
    /// any negative score of a clone or bundle bans its instances
    PARENT(ScoreSource.LOCATION, "a negative score of the clone or bundle"),
    COLOCATION(ScoreSource.COLOCATION, "a colocation"),
    /// the scores of a dependent, scaled by the score of its colocation
    DEPENDENT(ScoreSource.COLOCATION, "a dependent resource"),
    STICKINESS(ScoreSource.STICKINESS, "stickiness"),
    PROMOTION(ScoreSource.PROMOTION, "the agent's promotion score"),
    HEALTH(ScoreSource.HEALTH, "node health"),
    FAILURE(ScoreSource.FAILURES, "a failure"),
    TARGET_ROLE(ScoreSource.OTHER, "target-role"),
    AGENT(ScoreSource.OTHER, "the agent"),
    TICKET(ScoreSource.OTHER, "a missing ticket"),
    UNMANAGED(ScoreSource.OTHER, "the unmanaged state"),
    SHUTDOWN_LOCK(ScoreSource.OTHER, "shutdown-lock"),
    UNAVAILABLE(ScoreSource.OTHER, "the node state"),
    INSTANCE_LIMIT(ScoreSource.OTHER, "the instance limit"),
    /// the primitive of a bundle runs only in its own container
    CONTAINER(ScoreSource.OTHER, "the container");

    private final ScoreSource source;
    private final String noun;

    ScoreOrigin(ScoreSource source, String noun) {
        this.source = source;
        this.noun = noun;
    }

    public ScoreSource source() {
        return source;
    }

    /// Returns a singular noun phrase for use in a sentence.
    public String noun() {
        return noun;
    }
}
