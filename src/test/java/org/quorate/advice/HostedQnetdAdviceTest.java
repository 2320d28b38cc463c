package org.quorate.advice;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.Members;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.simulate.whatif.Play;

class HostedQnetdAdviceTest {

    @Test
    void qnetdLeavesTheVmOfTheCluster() throws UnusableFileException {
        Design design = DesignText.parse("tiny", """
                quorate: 7
                goals: [{survive: [host]}]
                topology:
                  hosts: [{name: n1..n2, controller: {address: "10.1.9.{n}"}}]
                  virtualMachines: [{name: g1}]
                cluster:
                  name: tiny
                  quorumDevices: [{name: q, place: g1, options: {votes: 1}, net: {host: 10.1.0.101, algorithm: ffsplit}}]
                  nodes: [{node: n1..n2, addresses: ["10.1.0.{n}"]}]
                  resourceDefaults: {resource-stickiness: 100}
                  resources: [{primitive: vm, agent: "ocf:heartbeat:VirtualDomain", machine: g1, parameters: {config: /etc/g1.xml}}]
                  fencing: {by: [controller]}
                """).design();

        Design cured = Advise.first(design).edit().apply(design);

        assertThat(Members.of(Facts.of(cured.topology())).runsOwnQnetd()).isFalse();
        assertThat(Play.on(cured).then("fail:n1").isQuorate()).isTrue();
    }
}
