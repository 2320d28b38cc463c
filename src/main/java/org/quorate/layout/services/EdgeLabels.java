package org.quorate.layout.services;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.quorate.model.Score;

/// Describes how a constraint differs from a plain mandatory one.
final class EdgeLabels {

    private static final String START = "start";

    private EdgeLabels() {
    }

    static List<String> ofOrder(String firstAction, String thenAction, Optional<String> kind) {
        List<String> labels = new ArrayList<>();
        if (firstAction.equals("promote") && thenAction.equals(START)) {
            labels.add("promoted");
        } else if (!firstAction.equals(START) || !thenAction.equals(START)) {
            labels.add(firstAction + " → " + thenAction);
        }
        kind.map(word -> word.toLowerCase(Locale.ROOT)).filter(word -> !word.equals("mandatory")).ifPresent(labels::add);
        return labels;
    }

    static List<String> ofColocation(int score, Optional<String> primaryRole, Optional<String> dependentRole, Optional<String> attribute) {
        List<String> labels = new ArrayList<>();
        primaryRole.flatMap(EdgeLabels::role).ifPresent(role -> labels.add(score < 0 ? "not with " + role : role));
        dependentRole.flatMap(EdgeLabels::role).ifPresent(role -> labels.add("when " + role));
        attribute.filter(name -> !name.equals("#uname")).ifPresent(name -> labels.add("by " + name));
        if (Math.abs(score) < Score.LIMIT) {
            labels.add("score " + score);
        }
        return labels;
    }

    private static Optional<String> role(String role) {
        return switch (role.toLowerCase(Locale.ROOT)) {
            case "promoted", "master" -> Optional.of("promoted");
            case "unpromoted", "slave" -> Optional.of("unpromoted");
            default -> Optional.empty();
        };
    }
}
