package org.quorate.simulate.sizing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.cib.XmlElement;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.simulate.Status;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.playback.Snapshot;

class SizingTest {

    private static Facts cluster() {
        return Designs.cluster().nodes(3).fenceEach().remote("r1").location("r1", "node1", "100").location("r1", "node2", "50")
                .guest("vm1", "g1").confine("vm1", "node2").remote("off").meta("off", "target-role", "Stopped").facts();
    }

    @Test
    void connectionsBelongToTheirHolders() {
        Connections connections = Connections.of(cluster());

        assertThat(connections.heldBy("node1")).extracting(Connection::node).containsExactly("r1");
        assertThat(connections.heldBy("node2")).extracting(Connection::node).containsExactly("g1");
        assertThat(connections.notConnected()).extracting(Connection::node).containsExactly("off");
    }

    @Test
    void connectionsAreAsFoundUntilAnEditAddsThePendingActions() throws Exception {
        String history = """
                <lrm_resource id="%1$s" class="ocf" provider="pacemaker" type="remote">
                  <lrm_rsc_op id="%1$s_last_0" operation_key="%1$s_%2$s_0" operation="%2$s" call-id="1" rc-code="0" op-status="0"
                      interval="0" transition-key="1:1:0:x"/></lrm_resource>""";
        String cib = """
                <cib have-quorum="1"><configuration/><status>
                  <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"/>
                  <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member">
                    <lrm id="2"><lrm_resources>%s</lrm_resources></lrm></node_state></status></cib>"""
                .formatted(history.formatted("moving", "start") + history.formatted("stopped", "stop"));
        Designs designs = Designs.cluster().nodes(2).fenceEach().remote("moving").confine("moving", "node1").remote("stopped")
                .remote("added").confine("added", "node1");

        XmlElement status = Importer.status(List.of(new NamedText("cib.xml", cib))).orElseThrow();

        Connections found = Connections.of(Facts.of(designs.design().topology(), Status.of(Optional.of(status))));
        Connections connections = Connections.of(Facts.of(designs.design().topology(), Optional.of(new Status(status, false, true))));

        assertThat(found.heldBy("node2")).extracting(Connection::node).containsExactly("moving");
        assertThat(found.heldBy("node1")).isEmpty();
        assertThat(connections.heldBy("node1")).extracting(Connection::node).contains("moving", "added");
        assertThat(connections.notConnected()).isEmpty();
    }

    @Test
    void connectionsFollowTheStep() {
        Facts facts = cluster();
        Outcome outcome = WhatIf.of(facts).play(List.of(List.of(new Event.Fail(Part.of(Designs.id("node1")))))).getFirst();

        assertThat(Connections.at(Snapshot.of(facts, List.of(outcome), 0)).notConnected()).hasSize(2);
        assertThat(Connections.at(Snapshot.of(facts, List.of(outcome), outcome.settled())).heldBy("node2")).hasSize(2);
    }

    @Test
    void theWorstFailureRespectsConstraints() {
        Facts facts = cluster();
        FailoverLoad load = FailoverLoad.of(facts, WhatIf.of(facts));

        assertThat(load.worst()).contains(new FailoverLoad.Failure("node1", Map.of("node2", 2, "node3", 0), 0));
        assertThat(load.mostLost().map(FailoverLoad.Failure::member)).contains("node2");
        assertThat(load.peak("node1")).contains(1);
    }

    @Test
    void aMissingFileLeavesItsFiguresUnknown() throws Exception {
        assertThat(imported("cib.xml").votes()).isEmpty();
        assertThat(imported("corosync.conf").load()).isEmpty();
    }

    private static Sizing imported(String file) throws Exception {
        NamedText text = new NamedText(file, Files.readString(Path.of("samples/review-me", file)));
        return Sizing.of(Facts.of(Importer.read(List.of(text), false).design().topology()));
    }
}
