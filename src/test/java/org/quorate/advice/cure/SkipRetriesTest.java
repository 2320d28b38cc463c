package org.quorate.advice.cure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.advice.Advise;
import org.quorate.analysis.Facts;
import org.quorate.cli.GoalCases;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.simulate.goal.search.GoalSearch;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.UnclearEventException;

class SkipRetriesTest {

    private static final String DESIGN = """
            quorate: 5
            topology:
              hosts: [{name: n1..n3}]
            cluster:
              name: demo
              nodes: [{node: n1..n3}]
              fencingLevels:
                - {level: one, node: n1, index: 1, devices: [bmc]}
                - {level: two, node: n1, index: 2, devices: [left, right]}
                - {level: three, node: n1, index: 3, devices: [last]}
              resources:
                - {primitive: bmc, agent: "stonith:fence_ipmilan", parameters: {ip: 10.0.9.1, pcmk_host_list: n1}}
                - {primitive: left, agent: "stonith:fence_apc_snmp", parameters: {ip: 10.0.9.2, pcmk_host_map: "n1:1"}}
                - {primitive: right, agent: "stonith:fence_apc_snmp", parameters: {ip: 10.0.9.3, pcmk_host_map: "n1:1"}}
                - {primitive: last, agent: "stonith:fence_apc_snmp", parameters: {ip: 10.0.9.4, pcmk_host_map: "n1:1"}}
            """;

    @Test
    void eachDeviceWithALaterLevelGetsTheOptionOfItsAction() throws UnclearEventException {
        Design design = GoalCases.parsed(DESIGN);
        WhatIf whatIf = GoalSearch.of(Facts.of(design.topology())).whatIf();
        List<List<Event>> instants = whatIf.words().instants(List.of(List.of("host:n1", "bmc")));

        List<Candidate> found = new SkipRetries().against(Advise.trouble(design, instants.getFirst()));

        assertThat(found).hasSize(1);
        Design changed = found.getFirst().edit().apply(design);
        assertThat(having(changed, "pcmk_reboot_retries")).containsExactly("bmc");
        assertThat(having(changed, "pcmk_off_retries")).containsExactlyInAnyOrder("left", "right");
    }

    private static List<String> having(Design design, String option) {
        return design.topology().all(Primitive.class).filter(each -> each.parameter(option).isPresent()).map(Primitive::name).toList();
    }
}
