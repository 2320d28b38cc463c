package org.quorate.designfile;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/// Chooses the design text with which a seed of a law starts.
final class TextChoice {

    private static final int SEEDS_PER_LARGEST = 50;

    private TextChoice() {
    }

    static String evenly(List<String> texts, long seed) {
        return texts.get(Math.floorMod(seed, texts.size()));
    }

    /// Chooses the largest text for one seed in fifty, because it is much slower. The other texts keep the seeds that they have in
    /// [#evenly], and share the rest.
    static String rarelyTheLargest(List<String> texts, long seed) {
        String chosen = evenly(texts, seed);
        String largest = Collections.max(texts, Comparator.comparingInt(String::length));
        long round = Math.floorDiv(seed, texts.size());
        boolean roundHasLargest = Math.floorMod(round, SEEDS_PER_LARGEST) < texts.size();
        if (roundHasLargest || !chosen.equals(largest)) {
            return chosen;
        }
        List<String> others = texts.stream().filter(text -> !text.equals(largest)).toList();
        return evenly(others, round);
    }
}
