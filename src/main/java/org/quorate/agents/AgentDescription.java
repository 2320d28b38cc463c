package org.quorate.agents;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.model.AgentName;
import org.quorate.model.Primitive;
import org.quorate.text.Identifiers;

/// The catalogue's statements about one agent, before a resource's parameters are filled in.
public final class AgentDescription {

    private final AgentName agent;
    private final Map<Verb, List<AgentStatement>> statements;
    private final Map<AgentTrait, List<AgentStatement>> traits = new EnumMap<>(AgentTrait.class);

    AgentDescription(AgentName agent, List<AgentStatement> all) {
        this.agent = agent;
        statements = all.stream().collect(Collectors.groupingBy(AgentStatement::verb));
        for (AgentTrait trait : AgentTrait.values()) {
            String word = Identifiers.of(trait);
            traits.put(trait, all(Verb.IS).stream().filter(each -> each.words().contains(word)).toList());
        }
    }

    /// Applies the description to a resource.
    public AgentBehaviour of(Primitive primitive) {
        Function<String, Optional<String>> known = name -> primitive.parameter(name).filter(AgentDescription::isVisible);
        return new AgentBehaviour(this, new ResourceValues(agent, primitive.name(), known, name -> known.apply(name).isPresent() ? List.of()
                : primitive.instanceAttributes().stream().flatMap(set -> set.pairs().stream()).filter(pair -> pair.name().equals(name))
                        .map(pair -> pair.text().filter(AgentDescription::isVisible)).toList()));
    }

    private static boolean isVisible(String text) {
        return !SecretParameters.isKeptOutside(text);
    }

    /// Applies the description to a resource that is given by its id and its parameters.
    public AgentBehaviour of(String id, Function<String, Optional<String>> parameters) {
        return of(id, parameters, _ -> false);
    }

    /// The same where some texts are placeholders for secrets.
    public AgentBehaviour of(String id, Function<String, Optional<String>> parameters, Predicate<String> isSecret) {
        return new AgentBehaviour(this, new ResourceValues(agent, id, name -> parameters.apply(name).filter(isSecret.negate()),
                name -> parameters.apply(name).filter(isSecret).isPresent() ? List.of(Optional.empty()) : List.of()));
    }

    /// Applies the description to a resource without parameters.
    public AgentBehaviour byDefault() {
        return of("", _ -> Optional.empty());
    }

    /// The words by which people mean this agent before others that have them in their names or texts.
    public List<String> searchWords() {
        return byDefault().value(Verb.CALLED).map(words -> List.of(words.split(", ", -1))).orElse(List.of());
    }

    /// The parameter that names an object which the agent owns, whatever the conditions of the statement.
    public Optional<String> parameterOwning(Asset kind) {
        return all(Verb.OWNS).stream().map(AgentStatement::words).filter(words -> words.getFirst().equals(Identifiers.of(kind)))
                .map(words -> words.get(1)).filter(word -> word.matches("\\{[\\w-]+}")).map(word -> word.substring(1, word.length() - 1))
                .findFirst();
    }

    /// Whether a statement says what a parameter means.
    public boolean mentions(String parameter) {
        return all().anyMatch(statement -> statement.mentions(parameter));
    }

    /// Whether the catalogue has no statement about the agent.
    public boolean isEmpty() {
        return statements.isEmpty();
    }

    List<AgentStatement> all(Verb verb) {
        return statements.getOrDefault(verb, List.of());
    }

    Stream<AgentStatement> all() {
        return statements.values().stream().flatMap(List::stream);
    }

    List<AgentStatement> giving(AgentTrait trait) {
        return traits.getOrDefault(trait, List.of());
    }
}
