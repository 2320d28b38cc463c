package org.quorate.rules.remote.connections;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.rules.RuleVerdict;

class Rem35EntryHasItsNodeTest {

    private final Rem35EntryHasItsNode rule = new Rem35EntryHasItsNode();

    @Test
    void anEntryWithoutItsResource() throws UnusableFileException {
        RuleVerdict.of(rule, withEntry("gone")).finds(on("entry.gone")).everyFixRemoves();
    }

    @Test
    void theEntriesOfRemoteNodesGuestNodesAndReplicas() throws UnusableFileException {
        for (String name : new String[] {"edge", "EDGE", "guest", "web-0"}) {
            RuleVerdict.of(rule, withEntry(name)).findsNothing();
        }
    }

    private static Design withEntry(String name) throws UnusableFileException {
        return DesignText.parse("shop", """
                quorate: 7
                cluster:
                  name: shop
                  nodes: [{node: n1..n3}, {entry: %s, attributes: {role: web}}]
                  resources:
                    - {primitive: edge, agent: "ocf:pacemaker:remote"}
                    - {primitive: vm, agent: "ocf:heartbeat:VirtualDomain", meta: {remote-node: guest}}
                    - {bundle: web, container: {engine: podman, options: {image: web}}}
                """.formatted(name)).design();
    }
}
