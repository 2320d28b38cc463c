package org.quorate.agents;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.quorate.model.AgentName;

/// An agent that an entry of the palette offers, according to the catalogue's `offered` statements.
///
/// @param rank  the lowest comes first
/// @param title the name of the product, such as `PostgreSQL`
public record OfferedAgent(AgentName agent, int rank, String title) {

    /// @param entry the entry's word in the catalogue, such as `web-server`
    public static List<OfferedAgent> by(String entry) {
        List<OfferedAgent> offered = new ArrayList<>();
        for (AgentCatalogue.Entry known : AgentCatalogue.bundled().entries()) {
            for (AgentStatement statement : AgentDescriptions.bundled().describe(known.name()).all(Verb.OFFERED)) {
                List<String> words = statement.words();
                if (words.getFirst().equals(entry)) {
                    String title = String.join(" ", words.subList(2, words.size()));
                    offered.add(new OfferedAgent(known.name(), Integer.parseInt(words.get(1)), title));
                }
            }
        }
        offered.sort(Comparator.comparingInt(OfferedAgent::rank));
        return offered;
    }
}
