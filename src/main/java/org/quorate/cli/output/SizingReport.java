package org.quorate.cli.output;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.List;
import org.quorate.analysis.Facts;
import org.quorate.simulate.schedule.StartProbes;
import org.quorate.simulate.sizing.CibSize;
import org.quorate.simulate.sizing.Connection;
import org.quorate.simulate.sizing.Connections;
import org.quorate.simulate.sizing.FailoverLoad;
import org.quorate.simulate.sizing.Sizing;
import org.quorate.simulate.sizing.SizingText;
import org.quorate.simulate.whatif.WhatIf;

/// Prints the sizing figures for the cluster state with which a sweep begins.
record SizingReport(Sizing sizing, FailoverLoad failover) {

    static SizingReport of(Facts facts, WhatIf whatIf) {
        return new SizingReport(Sizing.of(facts).with(Connections.in(facts, whatIf.running())), FailoverLoad.of(facts, whatIf));
    }

    List<String> lines() {
        return sizing.members() == 0 ? List.of() : new SizingText(sizing, failover).sentences();
    }

    void json(JsonGenerator json) throws IOException {
        json.writeObjectFieldStart("sizing");
        json.writeNumberField("members", sizing.members());
        json.writeNumberField("memberLimit", sizing.memberLimit());
        json.writeObjectField("votes", sizing.votes().map(votes -> votes.nodeVotes() + votes.device()).orElse(null));
        if (sizing.load().orElse(null) instanceof Sizing.Load(Connections connections, StartProbes probes, CibSize cib)) {
            connections(json, connections);
            json.writeObjectFieldStart("probes");
            json.writeNumberField("total", probes.total());
            json.writeObjectFieldStart("byNode");
            for (String node : probes.byNode().keySet()) {
                json.writeNumberField(node, probes.on(node));
            }
            json.writeEndObject();
            json.writeEndObject();
            json.writeNumberField("estimatedCibBytes", cib.total());
        } else {
            json.writeNullField("connections");
            json.writeNullField("probes");
            json.writeNullField("estimatedCibBytes");
        }
        json.writeEndObject();
    }

    private void connections(JsonGenerator json, Connections connections) throws IOException {
        json.writeObjectFieldStart("connections");
        json.writeNumberField("most", connections.most());
        json.writeObjectField("mostAfterFailure", failover.worst().map(FailoverLoad.Failure::most).orElse(null));
        json.writeObjectField("worstFailure", failover.worst().map(FailoverLoad.Failure::member).orElse(null));
        OutcomeJson.texts(json, "notConnected", connections.notConnected().stream().map(Connection::node).toList());
        json.writeArrayFieldStart("byMember");
        for (String member : connections.members()) {
            json.writeStartObject();
            json.writeStringField("node", member);
            OutcomeJson.texts(json, "holds", connections.heldBy(member).stream().map(Connection::node).toList());
            json.writeObjectField("mostAfterFailure", failover.peak(member).orElse(null));
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }
}
