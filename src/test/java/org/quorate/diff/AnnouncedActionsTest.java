package org.quorate.diff;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.model.Design;

/// Reloads, live migrations, and the changes of remote and guest nodes are announced as crm_simulate plans them.
class AnnouncedActionsTest {

    @TempDir
    private Path folder;

    /// @param plan        what crm_simulate plans
    /// @param interrupted the resources that count as interrupted
    record Change(String name, Designs before, Designs after, String plan, String interrupted) {

        @Override
        public String toString() {
            return name;
        }
    }

    private static Designs base() {
        return Designs.cluster().nodes(2).property("stonith-enabled", "false").resourceDefault("resource-stickiness", "100")
                .resource("shop").location("shop", "node1", "10").resource("wiki").location("wiki", "node1", "10");
    }

    private static Designs remote() {
        return base().remote("dune").param("dune", "server", "10.0.0.21").location("dune", "node1", "1000").location("shop", "dune", "500");
    }

    private static Designs vm() {
        return base().resource("vm", "ocf:heartbeat:VirtualDomain").meta("vm", "allow-migrate", "true").location("vm", "node1", "1000");
    }

    private static Designs guest() {
        return vm().meta("vm", "remote-node", "elm").meta("vm", "remote-addr", "10.0.0.31").location("wiki", "elm", "500");
    }

    private static Designs banned(Designs design, String resource) {
        return design.location(resource, "node2", "5000");
    }

    static Stream<Change> changes() {
        return Stream.of(new Change("reloadable", remote(), remote().param("dune", "reconnect_interval", "60s"), "Reload dune", ""),
                new Change("reloadable before OCF 1.1", base(), base().param("shop", "fake", "x"), "Reload shop", ""),
                new Change("reloadable and not", base(), base().param("shop", "fake", "x").param("shop", "state", "/x"), "Restart shop",
                        "shop"),
                new Change("reload restarts nothing else", base().order("shop", "wiki"),
                        base().order("shop", "wiki").param("shop", "fake", "x"), "Reload shop", ""),
                new Change("reload after a restart", base().order("shop", "wiki"),
                        base().order("shop", "wiki").param("shop", "state", "/x").param("wiki", "fake", "x"), "Restart shop, Restart wiki",
                        "shop wiki"),
                new Change("VM migrates", vm(), banned(vm(), "vm"), "Migrate vm", ""),
                new Change("VM migrates with a new parameter", vm(), banned(vm(), "vm").param("vm", "config", "/x"), "Migrate vm", ""),
                new Change("VM cannot migrate after a move", vm().order("shop", "vm"),
                        banned(banned(vm().order("shop", "vm"), "vm"), "shop"),
                        "Move shop, Move vm", "shop vm"),
                new Change("guest migrates", guest(), banned(guest(), "vm"), "Migrate vm, Move elm", ""),
                new Change("guest moves", guest().meta("vm", "allow-migrate", "false"),
                        banned(guest(), "vm").meta("vm", "allow-migrate", "false"), "Move elm, Move vm, Restart wiki", "elm vm wiki"),
                new Change("guest restarts", guest(), guest().param("vm", "config", "/x"), "Restart elm, Restart vm, Restart wiki",
                        "elm vm wiki"),
                new Change("connection migrates", remote(), banned(remote(), "dune"), "Migrate dune", ""),
                new Change("remote address", remote(), remote().param("dune", "server", "10.0.0.25"), "Restart dune", "dune"),
                new Change("guest timeout", guest(), guest().meta("vm", "remote-connect-timeout", "99s"), "", ""),
                new Change("VM becomes a guest", vm(), guest(), "Move wiki, Start elm", "wiki"),
                new Change("guest becomes a VM", guest(), vm(), "Move wiki, Stop elm", "elm wiki"),
                new Change("remote is added", base(), remote(), "Move shop, Start dune", "shop"),
                new Change("remote is removed", remote(), base(), "Move shop, Stop dune", "dune shop"),
                new Change("guest is added", base(), guest(), "Move wiki, Start elm, Start vm", "wiki"),
                new Change("guest is removed", guest(), base(), "Move wiki, Stop elm, Stop vm", "elm vm wiki"));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void announcesWhatPacemakerPlans(Change change) throws IOException {
        Design before = change.before().design();
        Design after = change.after().design();
        Set<String> announced = new TreeSet<>();
        Set<String> interrupted = new TreeSet<>();
        for (ResourceMove move : new ResourceMoves(Facts.of(before.topology()), Facts.of(after.topology())).all()) {
            // crm_simulate calls it a move when the connection follows a VM that migrates.
            boolean follows = move.resource().equals("elm") && move.kind() == ResourceMove.Kind.MIGRATE;
            announced.add((follows ? "Move" : move.kind().word()) + " " + move.resource());
            if (move.interrupts()) {
                interrupted.add(move.resource());
            }
        }

        assertThat(String.join(", ", planned(before, after))).as("crm_simulate").isEqualTo(change.plan());
        assertThat(String.join(", ", announced)).isEqualTo(change.plan());
        assertThat(String.join(" ", interrupted)).isEqualTo(change.interrupted());
    }

    /// A simulated history has no restart digests, so `YearOfChangesTest` shows this on a cluster.
    @Test
    void aGuestNodesNewAddressOnlyReloadsItsConnection() {
        Design after = guest().meta("vm", "remote-addr", "10.0.0.35").design();

        assertThat(new ResourceMoves(Facts.of(guest().design().topology()), Facts.of(after.topology())).all())
                .extracting(move -> move.kind().word() + " " + move.resource()).containsExactly("Reload elm");
    }

    private Set<String> planned(Design before, Design after) throws IOException {
        Set<String> actions = new TreeSet<>();
        PlannedActions.between(before, after, folder).forEach(action -> actions.add(action.verb() + " " + action.resource()));
        return actions;
    }
}
