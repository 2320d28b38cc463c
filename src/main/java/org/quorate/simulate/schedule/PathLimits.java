package org.quorate.simulate.schedule;

import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// The effects of cut paths on the scheduler. A real cluster learns them from failed operations and from its agents.
///
/// @param refused    by primitive, the nodes where it cannot start
/// @param attributes by node, the values that agents set instead of the usual ones
/// @param restarted  the primitives whose live migration fails
/// @param ofMoves    the bans and promotion scores that only stand for the constraint of a requested move
public record PathLimits(Map<String, Set<String>> refused, Map<String, Map<String, String>> attributes, Set<String> restarted,
        Set<MoveScore> ofMoves) {

    /// @param resource the primitive that is banned, or the clone or bundle that is promoted
    /// @param usual    the origin that such a score has without a move
    public record MoveScore(String resource, String node, ScoreOrigin usual) {
    }

    public static final PathLimits NONE = new PathLimits(Map.of(), Map.of(), Set.of());

    public PathLimits {
        refused = Map.copyOf(refused);
        attributes = Map.copyOf(attributes);
        restarted = Set.copyOf(restarted);
        ofMoves = Set.copyOf(ofMoves);
    }

    public PathLimits(Map<String, Set<String>> refused, Map<String, Map<String, String>> attributes, Set<String> restarted) {
        this(refused, attributes, restarted, Set.of());
    }

    public PathLimits withRefused(Map<String, Set<String>> newRefused) {
        return new PathLimits(newRefused, attributes, restarted, ofMoves);
    }

    public PathLimits withMove(Collection<MoveScore> scores) {
        Set<MoveScore> all = new HashSet<>(ofMoves);
        all.addAll(scores);
        return new PathLimits(refused, attributes, restarted, all);
    }

    ScoreOrigin origin(String resource, String node, ScoreOrigin usual) {
        return ofMoves.contains(new MoveScore(resource, node, usual)) ? ScoreOrigin.MOVE : usual;
    }

    public Set<String> refused(String primitive) {
        return refused.getOrDefault(primitive, Set.of());
    }

    public Map<String, String> attributes(String node) {
        return attributes.getOrDefault(node, Map.of());
    }
}
