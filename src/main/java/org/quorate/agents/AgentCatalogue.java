package org.quorate.agents;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.model.AgentName;

/// The agents whose metadata are known.
public final class AgentCatalogue {

    private static final AgentCatalogue BUNDLED = new AgentCatalogue(new BundledAgents(), Map.of(), List.of());

    private final BundledAgents bundled;
    private final Map<AgentName, AgentMetadata> live;
    private final List<AgentName> listed;
    private volatile @Nullable List<Entry> entries;

    private AgentCatalogue(BundledAgents bundled, Map<AgentName, AgentMetadata> live, List<AgentName> listed) {
        this.bundled = bundled;
        this.live = live;
        this.listed = listed;
    }

    /// An agent in a list to choose from.
    ///
    /// @param text what it does; empty: not known
    public record Entry(AgentName name, String text) {
    }

    /// Those that come with the program.
    public static AgentCatalogue bundled() {
        return BUNDLED;
    }

    /// The same, and agents of this machine whose metadata nobody has read yet.
    public AgentCatalogue listing(List<AgentName> installed) {
        return new AgentCatalogue(bundled, live, List.copyOf(installed));
    }

    /// The same with an agent's metadata as the agent itself gives them: they are right for this machine. Bundled texts
    /// stay, as they are shorter.
    public AgentCatalogue with(AgentMetadata metadata) {
        Map<AgentName, AgentMetadata> more = new LinkedHashMap<>(live);
        more.put(metadata.name(), bundled.find(metadata.name()).map(metadata::explainedBy).orElse(metadata));
        return new AgentCatalogue(bundled, Map.copyOf(more), listed);
    }

    public Optional<AgentMetadata> find(AgentName name) {
        return Optional.ofNullable(live.get(name)).or(() -> bundled.find(name));
    }

    /// False for an agent without metadata.
    public boolean hasParameter(AgentName agent, String parameter) {
        return find(agent).flatMap(metadata -> metadata.parameter(parameter)).isPresent();
    }

    /// Whether most fence agents have a parameter.
    boolean isUsualFenceParameter(String parameter) {
        return bundled.shared().containsKey(parameter);
    }

    /// Returns the standard agent of which an unknown OCF agent is probably a copy, because only the provider differs.
    public Optional<AgentName> original(AgentName name) {
        if (name.provider().isEmpty() || isKnown(name)) {
            return Optional.empty();
        }
        return Stream.of("heartbeat", "pacemaker", "linbit", "suse").map(provider -> AgentName.ocf(provider, name.type()))
                .filter(this::isKnown).findFirst();
    }

    /// Whether anything is known of an agent.
    public boolean isKnown(AgentName name) {
        return isInstalled(name) || bundled.texts().containsKey(name);
    }

    /// Whether the agent is on this machine, as far as is known.
    public boolean isInstalled(AgentName name) {
        return live.containsKey(name) || listed.contains(name);
    }

    /// All agents, by name.
    public List<Entry> entries() {
        List<Entry> known = entries;
        if (known == null) {
            known = sortedEntries();
            entries = known;
        }
        return known;
    }

    private List<Entry> sortedEntries() {
        Map<AgentName, String> all = new TreeMap<>(Comparator.comparing(AgentName::toString));
        listed.forEach(name -> all.put(name, ""));
        live.forEach((name, metadata) -> all.put(name, metadata.text()));
        all.putAll(bundled.texts());
        return all.entrySet().stream().map(entry -> new Entry(entry.getKey(), entry.getValue())).toList();
    }
}
