package org.quorate.rules.fencing.devices;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Fen63NotByAFloatingAddressTest {

    private final Fen63NotByAFloatingAddress rule = new Fen63NotByAFloatingAddress();

    private static Designs asking(String url) {
        return Designs.cluster().nodes(3).resource("api", "ocf:heartbeat:IPaddr2").param("api", "ip", "10.0.0.80")
                .fence("power", "external/api", "node1").param("power", "url", url);
    }

    @Test
    void theAddressCanRunOnTheTarget() {
        RuleVerdict.of(rule, asking("https://10.0.0.80:5000/v3")).about("power", "api");
    }

    @Test
    void theAddressIsKeptOffTheTarget() {
        RuleVerdict.of(rule, asking("10.0.0.80").location("api", "node1", "-INFINITY")).findsNothing();
    }

    @Test
    void theAddressIsAnother() {
        RuleVerdict.of(rule, asking("https://10.0.0.8/")).findsNothing();
    }
}
