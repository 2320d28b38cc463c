package org.quorate.simulate.explain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.simulate.explain.Explanation.Answer;
import org.quorate.simulate.schedule.ScoreSource;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.ScenarioRun;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.UnclearEventException;

/// Checks that the reasons for an administrator's action name that action, and no failure.
class PlannedEventReasonsTest {

    private static final String CLUSTER = """
            quorate: 4
            topology:
              hosts: [{name: node1..node3, controller: {address: "198.51.100.{n}"}}]
            cluster:
              nodes: [{node: node1..node3, addresses: ["192.0.2.{n}"]}]
              resourceDefaults: {resource-stickiness: 100}
              fencing: {by: [controller]}
              resources:
                - {primitive: web, agent: "systemd:nginx"}
            """;
    private static final String PROMOTABLE = """
                - {primitive: db, agent: "ocf:pacemaker:Stateful"}
                - {clone: db-clone, of: db, meta: {promotable: "true"}}
            """;
    private static final String GROUP = """
                - {primitive: fs, agent: "systemd:data.mount"}
                - {primitive: app, agent: "systemd:app"}
                - {group: shop, members: [fs, app]}
            """;
    private static final String CLONED_GROUP = GROUP + """
                - {clone: shop-clone, of: shop, meta: {clone-max: "2"}}
            """;
    private static final String REMOTE_AND_GUEST = """
                - {primitive: remote1, agent: "ocf:pacemaker:remote", parameters: {server: 192.0.2.21}}
                - {primitive: vm1, agent: "ocf:heartbeat:VirtualDomain", parameters: {config: /etc/vm1.xml}, meta: {remote-node: guest1}}
                - {primitive: log, agent: "systemd:rsyslog"}
                - {clone: log-clone, of: log}
            """;
    private static final String DEPENDENT = """
                - {primitive: cache, agent: "systemd:memcached"}
              constraints:
                - {colocation: cache-with-web, resource: cache, with: web, score: INFINITY}
                - {location: ban-web, resource: web, node: node2, score: -INFINITY}
            """;
    private static final String TICKET = GROUP + """
              constraints:
                - {ticketConstraint: shop-needs-site, resource: shop, ticket: site, lossPolicy: stop}
            """;

    private static Facts facts(String resources) throws UnusableFileException {
        return Facts.of(DesignText.parse("design.yaml", CLUSTER + resources).design().topology());
    }

    private static Outcome after(Facts facts, String... events) throws UnclearEventException {
        List<List<String>> steps = List.of(events).stream().map(List::of).toList();
        return ScenarioRun.play(WhatIf.of(facts), steps).getLast();
    }

    private static List<String> reasons(Facts facts, Outcome outcome) {
        return outcome.fates().stream().map(FateReasons.of(facts, outcome)::text).filter(text -> !text.isEmpty()).toList();
    }

    @Test
    void aMoveIsItsOwnReason() throws UnusableFileException, UnclearEventException {
        Facts facts = facts("");
        Outcome outcome = after(facts, "move:web@node3");

        Answer answer = Explainer.after(facts, outcome).explain("web").orElseThrow().placement();

        assertThat(reasons(facts, outcome)).contains("the move to node3 was requested");
        assertThat(answer.text()).isEqualTo("web runs on node3, its only eligible node: the requested move excludes node1 and node2.");
        assertThat(answer.table().rows().getLast().cell(ScoreSource.LOCATION).text()).isEqualTo("-INFINITY");
    }

    @Test
    void aResourceThatReturnsNamesTheMove() throws UnusableFileException, UnclearEventException {
        Facts facts = facts("  constraints: [{location: home, resource: web, node: node1, score: 200}]\n");

        assertThat(reasons(facts, after(facts, "move:web@node3"))).contains("returns from node3 when the move is cleared");
    }

    @Test
    void aFailedStartRemainsAFailureDuringAMove() throws UnusableFileException, UnclearEventException {
        Facts facts = facts("");
        Outcome outcome = after(facts, "start-fails:web@node1", "move:web@node3");

        assertThat(Explainer.after(facts, outcome).explain("web").orElseThrow().placement().text())
                .contains("a failure excludes node1", "the requested move excludes node2");
    }

    @Test
    void theAgentDoesNotMoveThePromotedRole() throws UnusableFileException, UnclearEventException {
        Facts facts = facts(PROMOTABLE);
        String promoted = Explainer.of(facts).explain("db-clone").orElseThrow().promotion().orElseThrow().nodes().getFirst();
        String target = promoted.equals("node3") ? "node2" : "node3";

        Explainer explainer = Explainer.after(facts, after(facts, "move:db-clone@" + target));

        assertThat(explainer.explain("db-clone").orElseThrow().promotion().orElseThrow().text())
                .startsWith("db-clone is promoted on %s because of the requested move.".formatted(target));
    }

    @ParameterizedTest
    @ValueSource(strings = {PROMOTABLE, GROUP, CLONED_GROUP, REMOTE_AND_GUEST, DEPENDENT, TICKET})
    void noPlannedEventIsExplainedByAFailure(String resources) throws UnusableFileException, UnclearEventException {
        Facts facts = facts(resources);
        List<String> blamed = new ArrayList<>();
        for (String event : plannedEvents(facts, resources.equals(TICKET))) {
            Outcome outcome = resources.equals(TICKET) ? after(facts, "grant:site", event) : after(facts, event);
            Explainer explainer = Explainer.after(facts, outcome);
            List<String> texts = new ArrayList<>(reasons(facts, outcome));
            for (String name : explainer.names().keySet()) {
                Answer answer = explainer.explain(name).orElseThrow().placement();
                texts.add(answer.text());
                if (answer.table().sources().contains(ScoreSource.FAILURES)) {
                    blamed.add("%s: the scores of %s".formatted(event, name));
                }
            }
            texts.stream().filter(text -> text.contains("fail")).forEach(text -> blamed.add(event + ": " + text));
        }

        assertThat(blamed).isEmpty();
    }

    private static List<String> plannedEvents(Facts facts, boolean hasTicket) {
        List<String> events = new ArrayList<>(hasTicket ? List.of("revoke:site") : List.of());
        events.add("cold-start");
        for (Node node : facts.nodes().all()) {
            events.add("standby:" + node.name());
            events.add("maintenance:" + node.name());
            if (node.isClusterNode()) {
                events.add("shutdown:" + node.name());
            }
            facts.resources().all().forEach(resource -> events.add("move:%s@%s".formatted(resource.name(), node.name())));
        }
        return events;
    }
}
