package org.quorate.simulate.goal.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.Facts;
import org.quorate.cli.GoalCases;
import org.quorate.model.Design;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.MissingFact;

/// Deleting all site links and cables between sites never leaves a goal that needs them met without a condition.
class SiteLinkLawTest {

    private static final int DESIGNS = 24;
    private static final List<String> GATEWAYS = List.of("", "", ", gateway: true", ", gateway: false");

    /// What the last site has. The others have cluster nodes.
    private enum Outpost { CLUSTER_NODE, REMOTE_NODE, STORAGE, QNETD }

    @Test
    void noGoalIsMetByConvention() {
        List<String> unconditional = new ArrayList<>();
        int conditional = 0;
        for (int seed = 0; seed < DESIGNS; seed++) {
            for (GoalCell cell : cells(design(seed, false))) {
                conditional += asksForLink(cell) ? 1 : 0;
                if (cell.isPromised() && !asksForLink(cell)) {
                    unconditional.add("seed %d, %s, %s".formatted(seed, cell.kind(), cell.verdict().orElseThrow()));
                }
            }
        }

        assertThat(unconditional).as("%d verdicts", unconditional.size()).isEmpty();
        assertThat(conditional).isGreaterThan(DESIGNS);
    }

    @Test
    void joinedSitesRaiseNoQuestion() {
        int met = 0;
        for (int seed = 0; seed < DESIGNS; seed++) {
            List<GoalCell> cells = cells(design(seed, true));
            met += (int) cells.stream().filter(cell -> cell.is(GoalVerdict.MET)).count();

            assertThat(cells).as("seed %d", seed).flatMap(GoalCell::conditions).noneMatch(each -> each.condition().contains("link joins"));
        }

        assertThat(met).isGreaterThan(DESIGNS);
    }

    private static boolean asksForLink(GoalCell cell) {
        return cell.conditions().stream().anyMatch(each -> each.fact() == MissingFact.SITE_LINKS);
    }

    private static List<GoalCell> cells(Design design) {
        return GoalSearch.of(Facts.of(design.topology())).required(design, LocalDate.EPOCH).cells();
    }

    /// Each site has one switch, and a link or cable to an earlier site.
    private static Design design(int seed, boolean isJoined) {
        Random random = new Random(seed * 7919L);
        Outpost outpost = Outpost.values()[seed % Outpost.values().length];
        int last = random.nextInt(1, 4);
        List<String> sites = new ArrayList<>();
        List<String> links = new ArrayList<>();
        List<String> switches = new ArrayList<>();
        for (int site = 0; site <= last; site++) {
            sites.add("{name: s%d%s}".formatted(site, GATEWAYS.get(random.nextInt(GATEWAYS.size()))));
            int earlier = random.nextInt(Math.max(1, site));
            boolean isCable = random.nextBoolean();
            if (isJoined && site > 0 && !isCable) {
                links.add("{name: link%d, from: s%d, to: s%1$d}".formatted(site, earlier));
            }
            String uplink = isJoined && site > 0 && isCable ? "sw" + earlier : "";
            switches.add("{name: sw%d, place: s%1$d, networks: [lan], uplinks: [%s]}".formatted(site, uplink));
        }
        List<String> hosts = new ArrayList<>();
        for (int number = 1; number <= 4; number++) {
            int site = number == 4 && outpost != Outpost.STORAGE ? last : random.nextInt(last);
            hosts.add(("{name: n%d, place: s%d, ports: [{network: lan, through: sw%2$d, address: 10.0.0.%1$d}], "
                    + "controller: {address: 10.0.0.1%1$d, port: {network: lan, through: sw%2$d}}}").formatted(number, site));
        }
        String resource = switch (outpost) {
            case CLUSTER_NODE, QNETD -> "";
            case REMOTE_NODE -> ", {primitive: n4, agent: 'ocf:pacemaker:remote', parameters: {server: 10.0.0.4}, machine: n4}";
            case STORAGE ->
                    ", {primitive: fs, agent: 'ocf:heartbeat:Filesystem', parameters: {device: /dev/sdb, directory: /d, fstype: xfs}}";
        };
        String storage = "{name: array, place: s%d, ports: [{network: lan, through: sw%1$d}], luns: [{name: data, device: /dev/sdb}]}"
                .formatted(last);
        return GoalCases.parsed("""
                quorate: 7
                goals: [{services: [%s], survive: [crash, host, network, site]}]
                topology:
                  networks: [{name: lan, purpose: service, subnet: 10.0.0.0/24}]
                  sites: %s
                  siteLinks: %s
                  switches: %s
                  hosts: %s
                  storage: [%s]
                cluster:
                  name: law
                  corosync: {links: [{number: 0, network: lan}]}
                  quorumDevices: [%s]
                  nodes: [{node: n1..n%d}]
                  resources: [{primitive: app, agent: 'systemd:app', operations: [{name: monitor, interval: 30s}]}%s]
                  fencing: {by: [controller], secret: bmc-password}
                """.formatted(outpost == Outpost.STORAGE ? "fs" : "app", sites, links, switches, hosts,
                outpost == Outpost.STORAGE ? storage : "",
                outpost == Outpost.QNETD ? "{name: qnetd, place: n4, net: {host: 10.0.0.4, algorithm: lms}}" : "",
                outpost == Outpost.CLUSTER_NODE ? 4 : 3, resource));
    }
}
