package org.quorate.agents;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The behaviour of one resource or fence device: its agent's description with its own parameters filled in.
///
/// A value whose parameter is not set, or not known, is left out.
public final class AgentBehaviour {

    private final AgentDescription description;
    private final ResourceValues values;

    AgentBehaviour(AgentDescription description, ResourceValues values) {
        this.description = description;
        this.values = values;
    }

    /// Whether a statement gives the trait, or other statements imply it.
    public boolean is(AgentTrait trait) {
        for (AgentStatement statement : description.giving(trait)) {
            if (statement.applies(values)) {
                return true;
            }
        }
        return switch (trait) {
            case ADDRESS -> claims(Asset.ADDRESS);
            case STORAGE -> claims(Asset.DEVICE) || claims(Asset.POOL);
            case EXCLUSIVE -> claims(Asset.ADDRESS) || claims(Asset.DEVICE) || claims(Asset.POOL) || is(AgentTrait.MACHINE);
            case INDEPENDENT -> is(AgentTrait.MACHINE);
            case PER_NODE -> is(AgentTrait.NEEDED_EVERYWHERE);
            case WATCHER -> value(Verb.RUNS).filter(AgentDescriptions::isWatchingProgram).isPresent();
            default -> false;
        };
    }

    /// Whether it owns an object of a kind, whether or not the object's name is known.
    public boolean claims(Asset kind) {
        return !description.all(Verb.OWNS).isEmpty() && about(Verb.OWNS, Verb.word(kind)).findAny().isPresent();
    }

    /// The objects that no other resource may have.
    public Stream<String> owned(Asset kind) {
        return assets(Verb.OWNS, kind);
    }

    /// The objects that it makes available on its node. They include the addresses and targets that it owns.
    public Stream<String> provided(Asset kind) {
        return Stream.concat(assets(Verb.PROVIDES, kind), kind == Asset.ADDRESS || kind == Asset.TARGET ? owned(kind) : Stream.empty())
                .distinct();
    }

    /// The objects that must be available on its node.
    public Stream<String> used(Asset kind) {
        return assets(Verb.USES, kind);
    }

    private Stream<String> assets(Verb verb, Asset kind) {
        return description.all(verb).isEmpty() ? Stream.empty()
                : about(verb, Verb.word(kind)).flatMap(each -> rest(each).stream()).map(name -> name.strip().replaceFirst("/+$", ""))
                        .filter(name -> !name.isEmpty());
    }

    /// The node attributes that it sets while all is well, with their values.
    public Map<String, String> attributes() {
        Map<String, String> attributes = new LinkedHashMap<>();
        applying(Verb.SETS).forEach(each -> values.fill(each.words().subList(0, 1))
                .ifPresent(name -> rest(each).ifPresent(value -> attributes.putIfAbsent(name, value))));
        return attributes;
    }

    /// The text of the first statement with a verb.
    public Optional<String> value(Verb verb) {
        return applying(verb).flatMap(each -> values.fill(each.words()).stream()).findFirst();
    }

    /// The rest of the first statement that begins with a verb and a word: `150` of `score promoted 150`.
    public Optional<String> value(Verb verb, String word) {
        return about(verb, word).flatMap(each -> rest(each).stream()).findFirst();
    }

    /// The words of all statements with a verb, as they are written.
    public List<String> words(Verb verb) {
        return applying(verb).flatMap(each -> each.words().stream()).toList();
    }

    private Optional<String> rest(AgentStatement statement) {
        return values.fill(statement.words().subList(1, statement.words().size()));
    }

    private Stream<AgentStatement> about(Verb verb, String word) {
        return applying(verb).filter(each -> each.words().getFirst().equals(word));
    }

    private Stream<AgentStatement> applying(Verb verb) {
        return description.all(verb).stream().filter(each -> each.applies(values));
    }
}
