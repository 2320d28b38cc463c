package org.quorate.simulate.goal.cause;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.simulate.goal.search.WeakDesigns.matrix;
import static org.quorate.simulate.goal.search.WeakDesigns.read;
import static org.quorate.simulate.goal.search.WeakDesigns.requiring;

import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.FixedDesigns;
import org.quorate.analysis.Facts;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.whatif.WhatIf;

class CauseChainTest {

    private static CauseChain chain(Design design, String service, FailureKind kind) {
        GoalMiss miss = matrix(design).cell(service, kind).orElseThrow().misses().getFirst();
        return CauseChain.of(WhatIf.of(Facts.of(design.topology())), miss);
    }

    private static String names(CauseChain chain) {
        return chain.links().stream().map(CauseChain.Link::name).collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            san-one-switch,     shop, NETWORK, PATH,        shop data sw-san
            client-switch,      shop, NETWORK, PATH,        shop vip sw-public
            gateway,            shop, NETWORK, PATH,        shop ping sw-public
            nfs-server,         shop, HOST,    DEPENDENCY,  shop data filer
            three-weaknesses,   shop, RACK,    DEPENDENCY,  shop data array-a rack-a1
            qnetd-behind-room,  app,  SITE,    QUORUM,      app Quorum qnetd room-a
            vcenter-by-address, app,  HOST,    FENCING,     app v1 esx1
            mounted-twice,      shop, HOST,    TWO_WRITERS, shop
            """)
    void leadsFromTheServiceToTheFailedPart(String file, String service, FailureKind kind, CauseChain.Kind cause, String links) {
        CauseChain chain = chain(requiring(read(file), kind), service, kind);

        assertThat(names(chain)).isEqualTo(links);
        assertThat(chain.root().kind()).isEqualTo(cause);
    }

    @Test
    void aRackAndItsRoomShareTheOnlyArrayAsTheirCause() {
        Design design = read("three-weaknesses", "qnetd, place: room-a", "qnetd");

        assertThat(chain(design, "shop", FailureKind.RACK).root()).isEqualTo(chain(design, "shop", FailureKind.SITE).root())
                .isEqualTo(new CauseChain.Root(CauseChain.Kind.DEPENDENCY, List.of("array-a")));
    }

    @Test
    void followsGuestAndRemoteNodes() {
        Design design = requiring(FixedDesigns.named("three-node-remotes-guests"), FailureKind.STORAGE, FailureKind.RACK);

        assertThat(chain(design, "web-1", FailureKind.STORAGE).root())
                .isEqualTo(new CauseChain.Root(CauseChain.Kind.DEPENDENCY, List.of("san-1")));
        assertThat(chain(design, "web-1", FailureKind.STORAGE).summary()).doesNotContain("copy of san-1");
        assertThat(chain(design, "backup-1", FailureKind.RACK).root())
                .isEqualTo(new CauseChain.Root(CauseChain.Kind.NODES, List.of("remote1")));
    }

    @Test
    void aSlowRecoveryNamesItsLongestStep() {
        CauseChain chain = chain(read("three-weaknesses", "\\{survive: .host.", "{survive: [rack], within: 60"), "wiki", FailureKind.RACK);

        assertThat(chain.root()).isEqualTo(new CauseChain.Root(CauseChain.Kind.TIME, List.of("FENCING")));
        assertThat(chain.summary()).contains("77 s", "fence-n1");
    }

    @Test
    void tooFewInstancesAreCounted() {
        Design design = read("three-weaknesses", "\\{survive: .host.", "$0, instances: 2", "\\z", "    - {clone: wikis, of: wiki}\n");

        assertThat(chain(design, "wikis", FailureKind.HOST).summary()).startsWith("wikis runs with 1 instance after losing n");
    }

    @Test
    void aWriterThatDoesNotWaitForFencingIsNamed() {
        Design design = read("three-weaknesses", "group: shop", "$0, meta: {requires: quorum}");

        assertThat(names(chain(design, "shop", FailureKind.HOST))).startsWith("shop data n");
    }
}
