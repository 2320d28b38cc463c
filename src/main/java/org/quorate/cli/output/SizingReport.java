package org.quorate.cli.output;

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
import tools.jackson.core.JsonGenerator;

/// Prints the sizing figures for the cluster state with which a sweep begins.
record SizingReport(Sizing sizing, FailoverLoad failover) {

    static SizingReport of(Facts facts, WhatIf whatIf) {
        return new SizingReport(Sizing.of(facts).with(Connections.in(facts, whatIf.running())), FailoverLoad.of(facts, whatIf));
    }

    List<String> lines() {
        return sizing.members() == 0 ? List.of() : new SizingText(sizing, failover).sentences();
    }

    void json(JsonGenerator json) {
        json.writeObjectPropertyStart("sizing");
        json.writeNumberProperty("members", sizing.members());
        json.writeNumberProperty("memberLimit", sizing.memberLimit());
        JsonReport.number(json, "votes", sizing.votes().map(votes -> votes.nodeVotes() + votes.device()));
        if (sizing.load().orElse(null) instanceof Sizing.Load(Connections connections, StartProbes probes, CibSize cib)) {
            connections(json, connections);
            json.writeObjectPropertyStart("probes");
            json.writeNumberProperty("total", probes.total());
            json.writeObjectPropertyStart("byNode");
            for (String node : probes.byNode().keySet()) {
                json.writeNumberProperty(node, probes.on(node));
            }
            json.writeEndObject();
            json.writeEndObject();
            json.writeNumberProperty("estimatedCibBytes", cib.total());
        } else {
            json.writeNullProperty("connections");
            json.writeNullProperty("probes");
            json.writeNullProperty("estimatedCibBytes");
        }
        json.writeEndObject();
    }

    private void connections(JsonGenerator json, Connections connections) {
        json.writeObjectPropertyStart("connections");
        json.writeNumberProperty("most", connections.most());
        JsonReport.number(json, "mostAfterFailure", failover.worst().map(FailoverLoad.Failure::most));
        OutcomeJson.text(json, "worstFailure", failover.worst().map(FailoverLoad.Failure::member));
        OutcomeJson.texts(json, "notConnected", connections.notConnected().stream().map(Connection::node).toList());
        json.writeArrayPropertyStart("byMember");
        for (String member : connections.members()) {
            json.writeStartObject();
            json.writeStringProperty("node", member);
            OutcomeJson.texts(json, "holds", connections.heldBy(member).stream().map(Connection::node).toList());
            JsonReport.number(json, "mostAfterFailure", failover.peak(member));
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }
}
