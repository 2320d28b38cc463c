package org.quorate.rules.fencing.devices;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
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

    /// In this placement, the return of the target moves nothing. Another load would.
    @Test
    void unfencingNeedsAnAddressThatNothingHolds() {
        Designs design = asking("10.0.0.80").location("api", "node1", "-INFINITY").meta("power", "provides", "unfencing");
        RuleVerdict.of(rule, design).finds(on("power", "api").ofCase("moves"));
        RuleVerdict.of(rule, design.meta("api", "resource-stickiness", "100")).findsNothing();
    }

    @Test
    void theAddressIsAnother() {
        RuleVerdict.of(rule, asking("https://10.0.0.8/")).findsNothing();
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.80:8443", "qemu+ssh://root@10.0.0.80/system", "10.0.0.80/api", "10.0.0.7,10.0.0.80",
            "-o ProxyJump=admin@10.0.0.80"})
    void otherFormsOfTheAddress(String value) {
        RuleVerdict.of(rule, asking(value)).about("power", "api");
    }

    @ParameterizedTest
    @CsvSource({"aws-vpc-move-ip, ip, 10.1.0.1, 10.1.0.1", "gcp-vpc-move-vip, alias_ip, 10.1.0.1/32, 10.1.0.1",
            "IPv6addr, ipv6addr, fd00:0::1, [FD00::1]:443", "aws-vpc-route53, fullname, api.example.org., https://API.example.org/"})
    void otherAddressAgents(String agent, String parameter, String address, String url) {
        RuleVerdict.of(rule, asking(url).resource("other", "ocf:heartbeat:" + agent).param("other", parameter, address))
                .about("power", "other");
    }

    @Test
    void aPublishedNameLeadsToItsAddress() {
        Designs named = asking("api.example.org").resource("dns", "ocf:heartbeat:dnsupdate").param("dns", "hostname", "api.example.org");
        RuleVerdict.of(rule, named.param("dns", "ip", "10.0.0.80")).about("power", "api");
        RuleVerdict.of(rule, named.param("dns", "ip", "10.0.0.81")).findsNothing();
    }

    @Test
    void aVirtualBmcListensOnTheAddress() {
        Designs bmc = asking("10.0.0.8").fence("bmc", "fence_ipmilan", "node2").param("bmc", "ip", "10.0.0.80")
                .param("bmc", "username", "admin").param("bmc", "password", "test");
        RuleVerdict.of(rule, bmc).findsNothing();
        RuleVerdict.of(rule, bmc.param("bmc", "ipport", "6230")).about("bmc", "api");
    }

    @Test
    void aSecondLevelHelpsOnlyWithAnotherAddress() {
        Designs levels = asking("10.0.0.80").fence("spare", "external/api", "node1").level("node1", 1, "power").level("node1", 2, "spare");
        RuleVerdict.of(rule, levels).findsNothing();
        RuleVerdict.of(rule, levels.param("spare", "url", "10.0.0.80"))
                .finds(on("power", "api").ofCase("on-target"), on("spare", "api").ofCase("on-target"));
    }
}
