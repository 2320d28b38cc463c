package org.quorate.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.agents.AgentCatalogue;

class SearchTest {

    @ParameterizedTest
    @CsvSource({"web server, apache", "ipaddr2, IPaddr2", "floating address, IPaddr2", "virtual ip, IPaddr2", "server nginx, nginx"})
    void theAgentThatIsMeantComesFirst(String typed, String meant) {
        assertThat(
                Search.in(AgentCatalogue.bundled().entries(), each -> each.name().type(), _ -> List.of(), AgentCatalogue.Entry::text, typed)
                        .map(each -> each.name().type())).startsWith(meant).doesNotContain("pgsql");
    }
}
