package org.quorate.app.panel.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.analysis.nodes.Node;
import org.quorate.app.action.Command;
import org.quorate.app.document.DesignSession;
import org.quorate.app.widget.finding.Mark;
import org.quorate.compose.Verdict;
import org.quorate.compose.addresses.Numbering;
import org.quorate.compose.cabling.CablePattern;
import org.quorate.compose.cabling.CablingSetup;
import org.quorate.compose.drop.Linking;
import org.quorate.compose.drop.PaletteDrop;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.compose.fencing.FencingSetup;
import org.quorate.finding.Finding;
import org.quorate.finding.Trait;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.Site;
import org.quorate.model.Switch;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.sweep.Fenceability;

/// Draws clusters at random, and then accepts every proposal to which the status bar leads, in a random order.
class ProposalsLawTest {

    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());
    private static final Set<Trait> OF_CHOSEN_VALUES =
            Set.of(Trait.ADDRESSES, Trait.CABLES, Trait.NO_FENCE_DEVICE, Trait.UNCOVERED_NODE, Trait.WRONG_TARGET,
                    Trait.INEFFECTIVE_DEVICE);

    private final DesignSession session = new DesignSession(Design.EMPTY, InstantSource.system());
    private CablePattern bmcPattern = CablePattern.ONE_SWITCH;

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("proposals.seeds", 16));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void proposalsFinishTheJob(int seed) {
        Random random = new Random(seed * 7919L);
        bmcPattern = List.of(CablePattern.ONE_SWITCH, CablePattern.EXISTING_SWITCH, CablePattern.HOST_PORT).get(seed % 3);
        draw(random);
        finish(random);
        drop(random.nextBoolean() ? PaletteItem.CLUSTER_NODE : PaletteItem.REMOTE_NODE, Optional.empty(), 0);
        finish(random);
    }

    private void finish(Random random) {
        for (List<Command> offered = offered(); !offered.isEmpty(); offered = offered()) {
            Command command = offered.get(random.nextInt(offered.size()));
            assertThat(session.commit(proposal(command))).as("%s changes something after %s", command, session.steps()).isTrue();
            assertThat(session.steps()).hasSizeLessThan(60);
            assertStatusAgreesWithFindings(command);
        }
        assertThat(findings()).filteredOn(finding -> OF_CHOSEN_VALUES.stream().anyMatch(finding::has))
                .extracting(finding -> finding.rule() + " " + finding.message()).as("after %s", session.steps()).isEmpty();
        assertThat(steps().addresses().mark()).isEqualTo(Mark.DONE);
    }

    private void assertStatusAgreesWithFindings(Command taken) {
        List<Finding> findings = findings();
        DesignSteps shown = steps().beside(findings);
        if (taken == Command.NUMBER_ADDRESSES) {
            assertThat(findings).noneMatch(finding -> finding.has(Trait.NEEDS_ADDRESSES));
        }
        if (shown.addresses().mark() == Mark.DONE) {
            assertThat(findings).noneMatch(finding -> finding.has(Trait.ADDRESSES));
        }
        if (shown.cables().mark() == Mark.DONE) {
            assertThat(findings).noneMatch(finding -> finding.has(Trait.CABLES) || finding.has(Trait.SINGLE_LINK));
        }
    }

    private void draw(Random random) {
        for (int site = random.nextInt(3); site > 0; site--) {
            drop(PaletteItem.SITE, Optional.empty(), 0);
        }
        List<ElementId> sites = session.design().topology().all(Site.class).map(Site::id).toList();
        Optional<ElementId> site = sites.stream().findFirst();
        for (int link = 0; sites.size() > 1 && link < 2; link++) {
            drop(PaletteItem.SITE_LINK, site, 0);
        }
        for (int node = 2 + random.nextInt(3); node > 0; node--) {
            drop(PaletteItem.CLUSTER_NODE, inTurn(sites, node), 0);
        }
        for (int remote = random.nextInt(4); remote > 0; remote--) {
            drop(PaletteItem.REMOTE_NODE, inTurn(sites, remote), 0);
        }
        for (int guest = random.nextInt(3); guest > 0; guest--) {
            drop(PaletteItem.GUEST_NODE, session.design().topology().all(Host.class).map(Host::id).findFirst(), 0);
        }
        int rings = sites.size() > 1 ? 0 : random.nextInt(3);
        for (int ring = 0; ring < rings; ring++) {
            drop(PaletteItem.SWITCH, site, ring);
        }
        List<Switch> switches = session.design().topology().all(Switch.class).toList();
        for (Host host : session.design().topology().all(Host.class).toList()) {
            boolean isMember = session.facts().nodes().on(host.id()).filter(Node::isClusterNode).isPresent();
            for (Switch device : isMember || switches.isEmpty() ? switches : List.of(switches.get(random.nextInt(rings)))) {
                session.commit(((Verdict.Offers) Linking.of(session.design(), session.facts(), host.id(), device.id())).best().edit());
            }
        }
    }

    private static Optional<ElementId> inTurn(List<ElementId> sites, int number) {
        return sites.isEmpty() ? Optional.empty() : Optional.of(sites.get(number % sites.size()));
    }

    private void drop(PaletteItem item, Optional<ElementId> onto, int choice) {
        Verdict verdict = PaletteDrop.of(session.design(), session.facts(), item, onto);
        session.commit(((Verdict.Offers) verdict).choices().get(choice).edit());
    }

    private List<Command> offered() {
        List<Command> commands = new ArrayList<>();
        for (StepState state : List.of(steps().cables(), steps().addresses(), CheckedSteps.fencing(Fenceability.of(session.facts())))) {
            if (state.mark() != Mark.DONE && state.destination() instanceof Destination.Run(Command command)) {
                commands.add(command);
            } else if (state.destination() instanceof Destination.OpenPort) {
                commands.add(Command.CABLE);
            }
        }
        return commands;
    }

    private Edit proposal(Command command) {
        if (command == Command.CABLE) {
            CablingSetup setup = new CablingSetup(session.design(), session.facts(), List.of());
            return setup.edit(setup.proposal().stream()
                    .map(row -> row.purpose() == Network.Purpose.MANAGEMENT ? row.withPattern(bmcPattern) : row).toList());
        }
        if (command == Command.FENCE_ALL) {
            return FencingSetup.proposed(session.design(), session.facts()).edit();
        }
        Numbering numbering = new Numbering(session.design(), session.facts());
        return numbering.sparingEdit(numbering.rows().stream().map(Numbering.Row::first).toList());
    }

    private DesignSteps steps() {
        return DesignSteps.of(session.design(), session.facts());
    }

    private List<Finding> findings() {
        return CHECKER.check(session.design()).findings();
    }
}
