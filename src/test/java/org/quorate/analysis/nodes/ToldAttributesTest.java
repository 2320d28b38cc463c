package org.quorate.analysis.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.CibRule;
import org.quorate.model.CibRule.NodeExpression;
import org.quorate.model.Foreign;
import org.quorate.model.LocationConstraint;

class ToldAttributesTest {

    private static List<String> unknown(String database) {
        CibRule readable = new CibRule(Optional.empty(), Optional.of("100"), Optional.empty(), Optional.empty(), Optional.empty(),
                List.of(NodeExpression.of("readable", "eq", "1")));
        return Designs.cluster().nodes(2).resource("ip").resource("db", database)
                .with(new LocationConstraint(Designs.id("l"), "l", new LocationConstraint.Named("ip"), Optional.empty(),
                        new LocationConstraint.ByRules(List.of(readable)), Optional.empty(), Foreign.NONE))
                .facts().toldAttributes().unknown();
    }

    @Test
    void agentsSetAttributesAndUnitsOfTheSameNameDoNot() {
        assertThat(unknown("ocf:heartbeat:mariadb")).isEmpty();
        assertThat(unknown("systemd:mariadb")).containsExactly("readable");
    }
}
