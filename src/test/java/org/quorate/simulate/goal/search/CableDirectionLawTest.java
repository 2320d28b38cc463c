package org.quorate.simulate.goal.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.analysis.Facts;
import org.quorate.cli.GoalCases;
import org.quorate.model.Design;
import org.quorate.model.SiteCables;
import org.quorate.simulate.sweep.SingleFailures;

/// Reversing a cable between two sites changes no verdict, condition or result of a failure.
class CableDirectionLawTest {

    private static final List<String> NETWORKS = List.of("ring", "lan", "ring, lan", "ring, lan", "");
    private static final List<String> GATEWAYS = List.of("", "", ", gateway: true", ", gateway: false");
    private static final List<String> QNETD_PLACES = List.of("", "place: far, ", "place: far, ", "place: s0, ");

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11})
    void theDirectionOfACableDoesNotMatter(int seed) {
        Design drawn = GoalCases.parsed(design(new Random(seed), false));
        Design reversed = GoalCases.parsed(design(new Random(seed), true));

        assertThat(SiteCables.of(drawn.topology()).all()).isNotEmpty();
        assertThat(reversed.topology()).isNotEqualTo(drawn.topology());
        assertThat(results(reversed)).isEqualTo(results(drawn));
    }

    private static List<?> results(Design design) {
        Facts facts = Facts.of(design.topology());
        List<Object> results = new ArrayList<>(SingleFailures.of(facts).all());
        GoalSearch.of(facts).required(design, LocalDate.EPOCH).cells()
                .forEach(cell -> results.add(List.of(cell.kind(), cell.verdict(), cell.conditions())));
        return results;
    }

    /// Each site has one node, a switch for all networks and a second one. The first cable is always reversed, and the others by chance.
    private static String design(Random random, boolean isReversed) {
        int sites = random.nextInt(2, 4);
        List<List<String>> uplinks = new ArrayList<>();
        for (int device = 0; device < 2 * sites; device++) {
            uplinks.add(new ArrayList<>(device % 2 == 1 && random.nextBoolean() ? List.of("sw" + (device - 1)) : List.of()));
        }
        int cables = random.nextInt(1, 4);
        for (int cable = 0; cable < cables; cable++) {
            int one = random.nextInt(2 * sites);
            int other = (one / 2 + random.nextInt(1, sites)) % sites * 2 + random.nextInt(2);
            boolean isFlipped = (random.nextBoolean() || cable == 0) && isReversed;
            if (!uplinks.get(one).contains("sw" + other) && !uplinks.get(other).contains("sw" + one)) {
                uplinks.get(isFlipped ? other : one).add("sw" + (isFlipped ? one : other));
            }
        }
        List<String> places = new ArrayList<>(List.of("{name: far}"));
        List<String> links = new ArrayList<>();
        List<String> switches = new ArrayList<>();
        List<String> hosts = new ArrayList<>();
        List<String> nodes = new ArrayList<>();
        for (int site = 0; site < sites; site++) {
            places.add("{name: s%d%s}".formatted(site, any(random, GATEWAYS)));
            if (random.nextInt(3) == 0) {
                links.add("{name: link%d, from: s%1$d, to: far}".formatted(site));
            }
            switches.add("{name: sw%d, place: s%d, networks: [ring, lan], uplinks: %s}".formatted(2 * site, site, uplinks.get(2 * site)));
            switches.add("{name: sw%d, place: s%d, networks: [%s], uplinks: %s}".formatted(2 * site + 1, site, any(random, NETWORKS),
                    uplinks.get(2 * site + 1)));
            hosts.add(("{name: n%d, place: s%1$d, watchdog: /dev/watchdog, controller: {address: 10.0.1.1%1$d}, "
                    + "ports: [{network: ring, through: sw%2$d, address: 10.0.0.1%1$d}, {network: lan}]}").formatted(site, 2 * site));
            nodes.add("{node: n%d}".formatted(site));
        }
        return """
                quorate: 6
                goals: [{survive: [network, site]}]
                topology:
                  networks: [{name: ring, purpose: cluster, subnet: 10.0.0.0/24}, {name: lan, purpose: service, subnet: 10.0.1.0/24}]
                  sites: %s
                  siteLinks: %s
                  switches: %s
                  hosts: %s
                cluster:
                  name: law
                  corosync: {links: [{number: 0, network: ring}]}
                  quorumDevices: [{name: qnetd, %snet: {host: qnetd.example.org, algorithm: lms}}]
                  sbd: {options: {SBD_WATCHDOG_TIMEOUT: 20}}
                  nodes: %s
                  properties: {stonith-watchdog-timeout: 40s}
                  resources: [{primitive: vip, agent: 'ocf:heartbeat:IPaddr2', parameters: {ip: 10.0.1.80}}]
                  fencing: {by: [controller, watchdog], secret: bmc-password}
                """.formatted(places, links, switches, hosts, any(random, QNETD_PLACES), nodes);
    }

    private static String any(Random random, List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
