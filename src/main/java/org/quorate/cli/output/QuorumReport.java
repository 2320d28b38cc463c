package org.quorate.cli.output;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.votes.Votes;
import org.quorate.simulate.quorum.QuorumTable;
import org.quorate.text.Count;
import org.quorate.text.Identifiers;
import org.quorate.text.Titles;
import tools.jackson.core.JsonGenerator;

/// The quorum table, for people and for programs.
final class QuorumReport {

    private final Votes votes;
    private final QuorumTable table;

    QuorumReport(Facts facts) {
        votes = facts.votes();
        table = QuorumTable.of(facts);
    }

    String summary() {
        if (votes.nodeVotes() == 0 && table.byLoss().isEmpty()) {
            return "The design has no voting cluster node.";
        }
        String device = votes.device() > 0 ? " (%d from the quorum device)".formatted(votes.device()) : "";
        int all = votes.nodeVotes() + votes.device();
        String expected = all == votes.expected() ? "" : ", %d expected".formatted(votes.expected());
        return "%s%s%s, %d required. %s".formatted(Count.of(all, "vote"), device, expected, votes.quorum(), tolerance());
    }

    private String tolerance() {
        if (table.tolerated().isEmpty()) {
            return "No quorum even with all nodes online.";
        }
        int nodes = table.tolerated().getAsInt();
        return nodes > 0 ? "Tolerates the loss of %s.".formatted(Count.of(nodes, "cluster node"))
                : "Does not tolerate the loss of a cluster node%s.".formatted(table.lastIsReset() ? ", because SBD resets the last of two" : "");
    }

    /// Losses that leave the same are said together.
    void printTable(TextOutput out) {
        TextTable text = new TextTable("VOTES LEFT", "QUORUM", "AFTER THE FAILURE OF");
        table.byLoss().stream().collect(Collectors.groupingBy(row -> List.of(Integer.toString(row.left()), row.quorate() ? "kept" : "LOST"),
                LinkedHashMap::new, Collectors.mapping(row -> Titles.brief(row.kind(), row.name()), Collectors.joining(", "))))
                .forEach((left, lost) -> text.row(left.getFirst(), left.getLast(), lost));
        out.paragraph();
        text.print(out);
    }

    void json(JsonGenerator json) {
        json.writeNumberProperty("nodeVotes", votes.nodeVotes());
        json.writeNumberProperty("deviceVotes", votes.device());
        json.writeNumberProperty("expected", votes.expected());
        json.writeNumberProperty("quorum", votes.quorum());
        if (table.tolerated().isPresent()) {
            json.writeNumberProperty("tolerated", table.tolerated().getAsInt());
        } else {
            json.writeNullProperty("tolerated");
        }
        rows(json, "byCount", table.byCount());
        rows(json, "byLoss", table.byLoss());
    }

    private static void rows(JsonGenerator json, String name, List<QuorumTable.Row> rows) {
        json.writeArrayPropertyStart(name);
        for (QuorumTable.Row row : rows) {
            json.writeStartObject();
            json.writeStringProperty("lost", row.lost());
            json.writeNumberProperty("votes", row.left());
            json.writeBooleanProperty("quorate", row.quorate());
            json.writeStringProperty("why", row.reason());
            json.writeStringProperty("reason", row.votes().map(partition -> Identifiers.of(partition.reason().key())).orElse("no-cluster-node"));
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}
