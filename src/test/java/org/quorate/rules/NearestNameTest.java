package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class NearestNameTest {

    @Test
    void aSlipOrTwo() {
        assertThat(NearestName.of("nod1", List.of("node1", "node22"))).contains("node1");
        assertThat(NearestName.of("NODE-1", List.of("node1"))).contains("node1");
        assertThat(NearestName.of("shop04", List.of("shop4"))).contains("shop4");
    }

    @Test
    void withOrWithoutItsDomain() {
        assertThat(NearestName.of("db1.site2.example.com", List.of("db2", "DB1"))).contains("DB1");
        assertThat(NearestName.of("db1", List.of("db2.example.com", "db1.example.com"))).contains("db1.example.com");
        assertThat(NearestName.of("192.0.2.10", List.of("192.0.2.1"))).isEmpty();
    }

    @Test
    void onlyAnUnrivalledNameIsCertain() {
        assertThat(NearestName.certain("nod1", List.of("node1", "node2"))).contains("node1");
        assertThat(NearestName.certain("WEB-A", List.of("web-a", "web-b"))).contains("web-a");
        assertThat(NearestName.certain("wbe-a", List.of("web-a", "web-b"))).contains("web-a");
        assertThat(NearestName.certain("web-c", List.of("web-a"))).isEmpty();
        assertThat(NearestName.certain("db1", List.of("db1.east.example", "db1.west.example"))).isEmpty();
    }

    @Test
    void anotherWord() {
        assertThat(NearestName.of("rsc_SAP_HA1", List.of("rsc_ip_HA1"))).isEmpty();
        assertThat(NearestName.of("rsc_SPA_HA1", List.of("rsc_SAP_HA1"))).contains("rsc_SAP_HA1");
        assertThat(NearestName.of("fence-pdu-b", List.of("fence-pdu"))).contains("fence-pdu");
    }

    @Test
    void whatTheConstraintIsCalledAfter() {
        assertThat(NearestName.otherIn("loc_QAS_never_on_a", "rsc_ip_HA1", List.of("rsc_ip_HA1", "rsc_SAP_QAS"))).contains("rsc_SAP_QAS");
        assertThat(NearestName.otherIn("loc-web-a", "web", List.of("db", "web"))).isEmpty();
        assertThat(NearestName.otherIn("cli-1", "web", List.of("db", "web"))).isEmpty();
    }

    @Test
    void somethingElse() {
        assertThat(NearestName.of("elsewhere", List.of("node1"))).isEmpty();
        assertThat(NearestName.of("n1", List.of("n2"))).isEmpty();
        assertThat(NearestName.of("remote2", List.of("remote1"))).isEmpty();
    }
}
