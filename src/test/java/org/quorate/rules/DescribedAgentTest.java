package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.Design;
import org.quorate.rules.catalogue.RuleCatalogue;

/// Checks that one line of description is all that the rules need to know of an agent.
class DescribedAgentTest {

    /// Has a mistake for each check on addresses.
    private static Design mistakes(String agent) {
        Designs designs = Designs.cluster().nodes(3).fenceEach();
        List<String> names = List.of("twice", "again", "cloned", "malformed", "ordered", "listened", "late", "pinged", "any");
        for (String name : names) {
            designs = designs.resource(name, agent).param(name, "ip", "10.9.0." + Math.max(1, names.indexOf(name)));
        }
        return designs.clone("cloned-set", "cloned").param("malformed", "ip", "10.9.0.300").resource("after").order("ordered", "after")
                .resource("server").param("server", "listen", "10.9.0.5").resource("export", "ocf:heartbeat:exportfs")
                .group("nfs", "late", "export").resource("ping", "ocf:pacemaker:ping").param("ping", "host_list", "10.9.0.7")
                .resource("db", "ocf:pacemaker:Stateful").clone("db-set", "db").meta("db-set", "promotable", "true")
                .colocation("any", "db-set", "INFINITY").resource("source", "ocf:heartbeat:IPsrcaddr")
                .param("source", "ipaddress", "10.9.0.4").design();
    }

    /// Rules that compare a resource with its agent's metadata are left out: the description has none.
    private static List<String> found(String agent, Map<String, String> own) {
        Design design = mistakes(agent);
        return new Checker(RuleCatalogue.standard()).check(design.withTopology(design.topology().withOwnAgents(own))).findings().stream()
                .filter(finding -> !Set.of("RES-20", "RES-21", "RES-23", "RES-24").contains(finding.rule()))
                .map(finding -> finding.rule() + finding.subjects()).toList();
    }

    @Test
    void oneLineMakesEveryAddressCheckApply() {
        List<String> builtIn = found("ocf:heartbeat:IPaddr2", Map.of());
        List<String> added = new ArrayList<>(found("ocf:shop:vip", Map.of("vip", "owns address {ip}")));
        assertThat(added).isEqualTo(builtIn);

        added.removeAll(found("ocf:shop:vip", Map.of()));
        assertThat(added.stream().map(finding -> finding.substring(0, 6)))
                .contains("NOD-13", "RES-11", "RES-25", "RES-44", "RES-47", "RES-52", "RES-57", "RES-60");
    }
}
