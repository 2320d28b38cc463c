package org.quorate.agents;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.text.Identifiers;

/// The behaviour of one resource or fence device: its agent's description with its own parameters filled in.
///
/// A value whose parameter is not set, or not known, is left out. So is a statement whose condition is not known,
/// and no later statement counts in its place.
public final class AgentBehaviour {

    private final AgentDescription description;
    private final ResourceValues values;

    AgentBehaviour(AgentDescription description, ResourceValues values) {
        this.description = description;
        this.values = values;
    }

    /// Whether a statement is known to give the trait, or other statements imply it.
    public boolean is(AgentTrait trait) {
        return has(trait, each -> each.applies(values));
    }

    /// Whether it has the trait, or that depends on an unknown parameter. Use it where the lack of a trait leads to a finding.
    public boolean mayBe(AgentTrait trait) {
        return has(trait, each -> each.mayApply(values));
    }

    private boolean has(AgentTrait trait, Predicate<AgentStatement> counts) {
        for (AgentStatement statement : description.giving(trait)) {
            if (counts.test(statement)) {
                return true;
            }
        }
        return switch (trait) {
            case ADDRESS -> claims(Asset.ADDRESS, counts);
            case STORAGE -> claims(Asset.DEVICE, counts) || claims(Asset.POOL, counts);
            case EXCLUSIVE -> claims(Asset.ADDRESS, counts) || claims(Asset.DEVICE, counts) || claims(Asset.POOL, counts)
                    || has(AgentTrait.MACHINE, counts);
            case KEEPS_DATA -> has(AgentTrait.DATABASE, counts) || claims(Asset.DATA, counts);
            case INDEPENDENT -> has(AgentTrait.MACHINE, counts);
            case PER_NODE -> has(AgentTrait.NEEDED_EVERYWHERE, counts);
            case WATCHER -> value(Verb.RUNS).filter(AgentDescriptions::isWatchingProgram).isPresent();
            default -> false;
        };
    }

    /// Whether it owns an object of a kind, whether or not the object's name is known.
    public boolean claims(Asset kind) {
        return claims(kind, each -> each.applies(values));
    }

    private boolean claims(Asset kind, Predicate<AgentStatement> counts) {
        return !description.all(Verb.OWNS).isEmpty() && about(Verb.OWNS, Identifiers.of(kind)).anyMatch(counts);
    }

    /// Evaluates every condition, also those that no question has needed yet.
    ///
    /// @throws CostlyPatternException if a pattern exceeds its budget
    public void tryConditions() {
        description.all().flatMap(each -> each.conditions().stream()).forEach(condition -> {
            var _ = condition.holds(values) || condition.fails(values);
        });
    }

    /// The objects that no other resource may have.
    public Stream<String> owned(Asset kind) {
        return assets(Verb.OWNS, kind);
    }

    /// The objects that it makes available on its node. They include the addresses, targets and paths that it owns.
    public Stream<String> provided(Asset kind) {
        boolean isImplied = kind == Asset.ADDRESS || kind == Asset.TARGET || kind == Asset.PATH;
        return Stream.concat(assets(Verb.PROVIDES, kind), isImplied ? owned(kind) : Stream.empty()).distinct();
    }

    /// The objects that must be available on its node.
    public Stream<String> used(Asset kind) {
        return assets(Verb.USES, kind);
    }

    private Stream<String> assets(Verb verb, Asset kind) {
        return description.all(verb).isEmpty() ? Stream.empty()
                : about(verb, Identifiers.of(kind)).filter(each -> each.applies(values)).flatMap(each -> rest(each).stream())
                        .map(name -> name.strip().replaceFirst("/+$", ""))
                        .filter(name -> !name.isEmpty());
    }

    /// The node attributes that it sets while all is well, with their values.
    public Map<String, String> attributes() {
        Map<String, String> attributes = new LinkedHashMap<>();
        Set<String> unknown = new HashSet<>();
        for (AgentStatement each : description.all(Verb.SETS)) {
            values.fill(each.words().subList(0, 1)).filter(name -> each.mayApply(values) && !unknown.contains(name)).ifPresent(name -> {
                if (each.applies(values)) {
                    rest(each).ifPresent(value -> attributes.putIfAbsent(name, value));
                } else {
                    unknown.add(name);
                }
            });
        }
        return attributes;
    }

    /// The text of the first statement with a verb.
    public Optional<String> value(Verb verb) {
        return description.all(verb).isEmpty() ? Optional.empty()
                : leading(description.all(verb).stream()).flatMap(each -> values.fill(each.wordsWithGroups(values)).stream())
                        .findFirst();
    }

    /// The rest of the first statement that begins with a verb and a word: `150` of `score promoted 150`.
    public Optional<String> value(Verb verb, String word) {
        return values(verb, word).findFirst();
    }

    /// The same for all such statements.
    public Stream<String> values(Verb verb, String word) {
        return leading(about(verb, word)).flatMap(each -> rest(each).stream());
    }

    /// The parameters, with their values, that select the first statement that begins with a verb and a word.
    public Map<String, String> selectingParameters(Verb verb, String word) {
        Map<String, String> parameters = new LinkedHashMap<>();
        for (AgentStatement.Condition condition : first(verb, word).map(AgentStatement::conditions).orElse(List.of())) {
            values.value(condition.parameter()).ifPresent(value -> parameters.put(condition.parameter(), value));
        }
        return parameters;
    }

    /// The parameter values with which a statement applies. Empty: it has no conditions, or they allow more than one value.
    public Map<String, String> parametersFor(Verb verb, List<String> words) {
        return description.all(verb).stream().filter(each -> each.words().equals(words)).map(AgentStatement::requiredValues).findFirst()
                .orElse(Map.of());
    }

    /// Empty: the catalogue describes no such traffic.
    public Optional<Traffic> traffic(Traffic.Kind kind) {
        return description.all(Verb.CONNECTS).isEmpty() ? Optional.empty()
                : Traffic.of(about(Verb.CONNECTS, Identifiers.of(kind)).filter(each -> each.mayApply(values)).toList(), values);
    }

    /// The words of all statements with a verb, as they are written.
    public List<String> words(Verb verb) {
        return applying(verb).flatMap(each -> each.words().stream()).toList();
    }

    /// The parameters that contain names of nodes. Unless the catalogue lists them, they are those of its replicas and peers.
    public List<String> nodeLists() {
        if (!description.all(Verb.LISTS_NODES).isEmpty()) {
            return words(Verb.LISTS_NODES);
        }
        return Stream.concat(words(Verb.REPLICAS).stream(), words(Verb.PEERS).stream()).filter(word -> word.matches("\\{[\\w-]+}"))
                .map(word -> word.substring(1, word.length() - 1)).toList();
    }

    /// The systemd units that would start its program outside the cluster.
    public List<String> replacedUnits() {
        return applying(Verb.REPLACES).flatMap(each -> each.wordsWithGroups(values).stream()).distinct().toList();
    }

    /// The description of the ports that a fence agent accepts, if this port is not one of them.
    public Optional<String> plugInsteadOf(String port) {
        return description.all(Verb.PLUG).isEmpty() ? Optional.empty() : leading(description.all(Verb.PLUG).stream()).findFirst()
                .filter(each -> !AgentPattern.of(each.words().getFirst()).matches(port, values.agent()))
                .map(each -> String.join(" ", each.words().subList(1, each.words().size())));
    }

    /// The first statement that begins with a verb and a word, if it is known to apply.
    Optional<AgentStatement> first(Verb verb, String word) {
        return description.all(verb).isEmpty() ? Optional.empty() : leading(about(verb, word)).findFirst();
    }

    Optional<String> filled(String word) {
        return values.fill(List.of(word));
    }

    private Optional<String> rest(AgentStatement statement) {
        return values.fill(statement.words().subList(1, statement.words().size()));
    }

    private Stream<AgentStatement> about(Verb verb, String word) {
        return description.all(verb).stream().filter(each -> each.words().getFirst().equals(word));
    }

    /// The statements that apply, up to the first one of which that is not known.
    private Stream<AgentStatement> leading(Stream<AgentStatement> statements) {
        return statements.filter(each -> each.mayApply(values)).takeWhile(each -> each.applies(values));
    }

    private Stream<AgentStatement> applying(Verb verb) {
        return description.all(verb).stream().filter(each -> each.applies(values));
    }
}
