package org.quorate.app.dialog.finder;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.agents.AgentDescriptions;
import org.quorate.app.action.Command;
import org.quorate.model.Clone;
import org.quorate.model.Element;
import org.quorate.model.Primitive;
import org.quorate.model.Term;
import org.quorate.model.Topology;
import org.quorate.text.DataFile;
import org.quorate.text.Identifiers;

/// Provides the other words that administrators type for a search target. They are listed in `synonyms.txt`.
public final class Synonyms {

    private static final Map<String, List<String>> WORDS = read();

    private Synonyms() {
    }

    public static List<String> of(Command command) {
        return of("command " + command.id());
    }

    public static List<String> of(InspectorField field) {
        return of("field " + Identifiers.of(field));
    }

    /// The words for the object's type, and for its agent if it has one.
    static List<String> of(Element element, Topology topology) {
        List<String> words = new ArrayList<>(of("object " + Identifiers.of(Term.of(element, topology))));
        if (element instanceof Clone clone && clone.isPromotable()) {
            words.addAll(of("object promotable-clone"));
        }
        if (element instanceof Primitive primitive) {
            words.addAll(AgentDescriptions.bundled().describe(primitive.agent()).searchWords());
        }
        return words;
    }

    public static List<String> ofRule(String id) {
        return of("rule " + id);
    }

    public static List<String> ofLessons() {
        return of("lessons");
    }

    static Set<String> targets() {
        return Set.copyOf(WORDS.keySet());
    }

    private static List<String> of(String target) {
        return List.copyOf(WORDS.getOrDefault(target, List.of()));
    }

    private static Map<String, List<String>> read() {
        Map<String, List<String>> words = new HashMap<>();
        DataFile.lines(Synonyms.class, "synonyms.txt")
                .map(line -> line.split(": ", 2)).forEach(parts -> {
                    for (String target : parts[0].split(", ", -1)) {
                        words.computeIfAbsent(target, _ -> new ArrayList<>()).addAll(List.of(parts[1].split(", ", -1)));
                    }
                });
        return words;
    }
}
