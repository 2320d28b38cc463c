package org.quorate.app.panel.palette;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.AgentDescriptions;
import org.quorate.agents.OfferedAgent;
import org.quorate.app.widget.control.AgentList;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.importing.draft.AgentLookup;
import org.quorate.model.AgentKind;
import org.quorate.model.AgentName;
import org.quorate.text.Identifiers;
import org.quorate.text.Search;

/// Lists the agents that a new service can have.
public final class ServiceAgents {

    private ServiceAgents() {
    }

    /// The agent of an item that offers no other.
    public static Optional<AgentName> only(PaletteItem item) {
        List<OfferedAgent> offered = item.isService() ? OfferedAgent.by(Identifiers.of(item)) : List.of();
        return offered.size() == 1 ? Optional.of(offered.getFirst().agent()) : Optional.empty();
    }

    /// The agents that the item offers. A text searches these first, and then all others.
    public static List<AgentList.Row> matching(PaletteItem item, String text) {
        List<AgentList.Row> offered = OfferedAgent.by(Identifiers.of(item)).stream()
                .map(each -> new AgentList.Row(each.agent(), each.title(), each.agent().toString())).toList();
        if (text.isBlank()) {
            return offered;
        }
        List<AgentList.Row> rows = new ArrayList<>();
        typed(text).ifPresent(agent -> rows.add(new AgentList.Row(agent, agent.toString(), "Resource with this agent")));
        List<AgentList.Row> candidates = new ArrayList<>(offered);
        for (AgentCatalogue.Entry entry : all()) {
            if (offered.stream().noneMatch(row -> row.agent().equals(entry.name()))) {
                candidates.add(new AgentList.Row(entry.name(), entry.name().toString(), entry.text()));
            }
        }
        Search.in(candidates, row -> row.agent().type(), row -> searchWords(row.agent()), row -> row.title() + " " + row.detail(), text)
                .filter(row -> rows.isEmpty() || !rows.getFirst().agent().equals(row.agent())).forEachOrdered(rows::add);
        return rows;
    }

    static List<AgentCatalogue.Entry> all() {
        return AgentCatalogue.bundled().entries().stream().filter(entry -> isService(entry.name()))
                .sorted(Comparator.comparing(entry -> entry.name().type().toLowerCase(Locale.ROOT))).toList();
    }

    static List<String> searchWords(AgentName agent) {
        return AgentDescriptions.bundled().describe(agent).searchWords();
    }

    /// The agent for a full name, such as `systemd:licence`. The catalogue need not have it.
    static Optional<AgentName> typed(String text) {
        return Optional.of(text.strip()).filter(name -> name.matches("\\S+:\\S+")).flatMap(AgentLookup::resource)
                .map(AgentLookup.Result::agent)
                .filter(agent -> agent.standard().equals("ocf") ? isService(agent) : !AgentKind.FENCE.includes(agent));
    }

    private static boolean isService(AgentName agent) {
        return agent.standard().equals("ocf") && !agent.type().equals("remote");
    }
}
