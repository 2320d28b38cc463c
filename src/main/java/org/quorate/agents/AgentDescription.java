package org.quorate.agents;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;

/// The catalogue's statements about one agent, before a resource's parameters are filled in.
public final class AgentDescription {

    private final Map<Verb, List<AgentStatement>> statements;
    private final Map<AgentTrait, List<AgentStatement>> traits = new EnumMap<>(AgentTrait.class);

    AgentDescription(List<AgentStatement> all) {
        statements = all.stream().collect(Collectors.groupingBy(AgentStatement::verb));
        for (AgentTrait trait : AgentTrait.values()) {
            String word = Verb.word(trait);
            traits.put(trait, all(Verb.IS).stream().filter(each -> each.words().contains(word)).toList());
        }
    }

    /// Applies the description to a resource.
    public AgentBehaviour of(Primitive primitive) {
        return new AgentBehaviour(this, new ResourceValues(primitive.name(), primitive::parameter,
                name -> primitive.parameter(name).isEmpty() && NvSet.names(primitive.instanceAttributes(), name)));
    }

    /// Applies the description to a resource that is given by its id and its parameters.
    public AgentBehaviour of(String id, Function<String, Optional<String>> parameters) {
        return new AgentBehaviour(this, new ResourceValues(id, parameters, _ -> false));
    }

    /// Applies the description to a resource without parameters.
    public AgentBehaviour byDefault() {
        return new AgentBehaviour(this, ResourceValues.NONE);
    }

    /// The words by which people mean this agent before others that have them in their names or texts.
    public List<String> searchWords() {
        return byDefault().value(Verb.CALLED).map(words -> List.of(words.split(", ", -1))).orElse(List.of());
    }

    List<AgentStatement> all(Verb verb) {
        return statements.getOrDefault(verb, List.of());
    }

    List<AgentStatement> giving(AgentTrait trait) {
        return traits.getOrDefault(trait, List.of());
    }
}
