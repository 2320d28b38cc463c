package org.quorate.rules.remote.guests;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.Bundle;
import org.quorate.model.Foreign;
import org.quorate.rules.RuleVerdict;

class Rem30BundlesTest {

    private final Rem30Bundles rule = new Rem30Bundles();

    @Test
    void nothingToReachItBy() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("web").with(bundle(Map.of(), Optional.of("web"))))
                .finds(on("httpd").stating("web")).everyFixRemoves();
    }

    @Test
    void theUsualPortOnARemoteNode() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).remote("r1").resource("web").with(bundle(Map.of("ip-range-start", "192.0.2.1"), Optional.of("web"))))
                .finds(on("httpd", "r1").at("control-port").stating("3121")).about("httpd", "r1").everyFixRemoves();
    }

    @Test
    void inAGroup() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("web").with(bundle(Map.of(), Optional.empty())).group("g", "web", "httpd"))
                .finds(on("httpd", "g"));
    }

    @Test
    void aPortOfItsOwnAndNothingInside() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).remote("r1").resource("web").with(bundle(Map.of("control-port", "9999"), Optional.of("web"))))
                .findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).remote("r1").with(bundle(Map.of(), Optional.empty()))).findsNothing();
    }

    private static Bundle bundle(Map<String, String> network, Optional<String> child) {
        return new Bundle(Designs.id("httpd"), "httpd", Optional.empty(), new Bundle.Container("podman", Map.of("image", "httpd")),
                network.isEmpty() ? Optional.empty() : Optional.of(new Bundle.ContainerNetwork(Optional.empty(), network, List.of())), Optional.empty(),
                child, List.of(), List.of(), Foreign.NONE);
    }
}
