package org.quorate.diff.instructions;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.quorate.model.Element;

/// Collects instructions, and gives the objects that get the same one a common sentence.
final class Sentences {

    /// The text around the objects.
    private record Frame(String start, String end) {}

    private final Map<Frame, List<Element>> objects = new LinkedHashMap<>();

    void add(String start, Element object, String end) {
        List<Element> alike = objects.computeIfAbsent(new Frame(start, end), _ -> new ArrayList<>());
        if (!alike.contains(object)) {
            alike.add(object);
        }
    }

    /// Returns the sentences, and marks their objects as covered.
    ///
    /// @param naming lists the objects of one sentence
    List<Instruction> cover(Delta delta, Function<List<Element>, String> naming) {
        List<Instruction> sentences = new ArrayList<>();
        objects.forEach((frame, alike) -> {
            delta.cover(alike);
            sentences.add(Instruction.changing(frame.start() + " " + naming.apply(alike) + frame.end(), alike));
        });
        return sentences;
    }
}
