package org.quorate.diff;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.ProofSize;
import org.quorate.RandomShop;
import org.quorate.analysis.Facts;
import org.quorate.analysis.packets.RandomCabling;
import org.quorate.cli.Answer;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.export.change.Differences;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Constraint;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;
import org.quorate.model.FailureKind;
import org.quorate.model.FencingLevel;
import org.quorate.model.Host;
import org.quorate.model.ServiceGoal;
import org.quorate.model.Topology;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;
import org.quorate.rules.RandomMachineRoom;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.search.Fleets;
import org.quorate.simulate.goal.search.GoalSearch;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.impact.ServiceEffect.State;
import org.quorate.simulate.whatif.timeline.Downtime;

/// Whatever gets worse in the matrix is worse in a comparison, with or without goals.
class MatrixLawTest {

    private static final int FEW = 4;
    private static final int MANY = 30;
    private static final List<ServiceGoal> GOALS = List.of(new ServiceGoal(List.of(), FailureKind.SINGLE, Optional.of(60)));

    @Test
    void holdsForRandomDesigns() throws UnusableFileException {
        checkRandom(FEW);
    }

    @Test
    void holdsForTheSamples() throws IOException, UnusableFileException {
        checkSamples(1);
    }

    @Test
    @Tag("full")
    void holdsForManyChanges() throws IOException, UnusableFileException {
        checkRandom(FEW + ProofSize.CURRENT.of(MANY - FEW));
        checkSamples(FEW);
        if (ProofSize.CURRENT.isFull()) {
            check(sample("scale-out-16-64-64"), 0);
        }
    }

    @Test
    void aSearchThatIsCutShortIsNoAllClear(@TempDir Path folder) throws IOException {
        Design design = Fleets.beyondTheLimit().withGoals(List.of());
        Path before = Files.writeString(folder.resolve("before.yaml"), DesignText.write(design, Comments.NONE));
        Design changed = Changes.property(design, "batch-limit", Optional.of("500"));

        assertThat(Answer.typing(DesignText.write(changed, Comments.NONE), "diff", before.toString(), "-").out())
                .contains("The search was cut short for").doesNotContain("Nothing gets worse");
    }

    /// Each family of designs must have a cell that gets worse.
    private static void checkRandom(int seeds) throws UnusableFileException {
        int inRooms = 0;
        int inShops = 0;
        int inCabling = 0;
        for (int seed = 0; seed < seeds; seed++) {
            inRooms += check(RandomMachineRoom.of(seed), seed);
            inShops += check(RandomShop.of(seed), RandomShop.of(seed + 1), seed);
            inCabling += check(DesignText.parse("cabling", RandomCabling.design(seed)).design(), seed);
        }
        assertThat(List.of(inRooms, inShops, inCabling)).doesNotContain(0);
    }

    private static void checkSamples(int changes) throws IOException, UnusableFileException {
        int worse = 0;
        int seed = 0;
        for (String name : List.of("stretched-two-site", "three-node-remotes-guests", "three-nodes-by-hand", "two-node-qdevice")) {
            for (int i = 0; i < changes; i++) {
                worse += check(sample(name), seed++);
            }
        }
        assertThat(worse).isPositive();
    }

    private static Design sample(String name) throws IOException, UnusableFileException {
        return DesignText.parse(name, Files.readString(Path.of("samples", name + ".yaml"))).design();
    }

    private static int check(Design design, int seed) {
        return check(design, changed(design, new Random(new SplittableRandom(seed).nextLong())), seed);
    }

    /// Compares two designs in both directions, and returns the number of cells that get worse.
    private static int check(Design original, Design changed, int seed) {
        Design one = original.withScenarios(List.of()).withGoals(seed % 2 == 0 ? List.of() : GOALS);
        Design other = asApplied(one, changed);
        Design restored = asApplied(other, one);
        assertThat(Differences.between(one, restored)).as("seed %d: the reverse change restores the design", seed).isEmpty();
        GoalMatrix first = matrix(one);
        GoalMatrix second = matrix(other);
        GoalMatrix third = List.copyOf(restored.topology().elements().ids()).equals(List.copyOf(one.topology().elements().ids())) ? first
                : matrix(restored);
        return check(one, first, other, second, seed) + check(other, second, restored, third, seed);
    }

    /// A comparison takes the objects in the order in which a change script leaves them.
    private static Design asApplied(Design before, Design after) {
        return Alignment.of(before, after, Differences.between(before, after)).after().withScenarios(List.of()).withGoals(before.goals());
    }

    private static GoalMatrix matrix(Design design) {
        return GoalSearch.of(Facts.of(design.topology())).including(design, LocalDate.EPOCH, FailureKind.SINGLE);
    }

    private static int check(Design before, GoalMatrix old, Design after, GoalMatrix now, int seed) {
        List<GoalCell> worse = now.cells().stream().filter(cell -> isWorse(old, cell)).toList();
        if (worse.isEmpty()) {
            return 0;
        }
        List<Consequence> reported = Comparison.of(before, after, Optional.empty(), new Checker(RuleCatalogue.standard())).consequences()
                .stream()
                .filter(each -> !each.isGain()).toList();
        for (GoalCell cell : worse) {
            String failure = Consequence.OF_SINGLE + cell.worst().orElseThrow().failure().name();
            assertThat(reported).as("seed %d: %s, %s: %s", seed, cell.service().name(), cell.kind(), cell.value())
                    .anyMatch(each -> each.key().equals(failure) || each.key().equals("start")
                            || ((each.isOfGoals() || each.isOfResults()) && each.subjects().contains(cell.service().resource().id())));
        }
        return worse.size();
    }

    /// The first failures of a kind show a recovery that was unknown before.
    private static boolean isWorse(GoalMatrix old, GoalCell cell) {
        GoalCell earlier = old.cell(cell.service().name(), cell.kind()).orElse(null);
        if (earlier == null || earlier.service().instances() == 0 || cell.worst().isEmpty()) {
            return false;
        }
        ServiceEffect was = earlier.worst().map(GoalTrial::effect).orElse(ServiceEffect.of(State.SERVES, earlier.service().instances()));
        ServiceEffect is = cell.worst().orElseThrow().effect();
        if (was.isDown() || is.isDown()) {
            return is.state().compareTo(was.state()) > 0 && (!was.isDown() || isOnlyOutage(earlier));
        }
        boolean wasKnown = old.columns().stream().anyMatch(column -> column.kind() == cell.kind() && !column.failures().isEmpty());
        return wasKnown && (seconds(is) > seconds(was) || (seconds(is) == seconds(was) && is.instances() < was.instances()));
    }

    /// A missed goal shows its simplest outage, which need not be its worst.
    private static boolean isOnlyOutage(GoalCell cell) {
        State shown = cell.worst().orElseThrow().effect().state();
        return cell.trials().stream().allMatch(trial -> trial.effect().state().compareTo(shown) <= 0);
    }

    private static long seconds(ServiceEffect effect) {
        return effect.downtime().map(Downtime::seconds).orElse(-1L);
    }

    /// Takes a port or a power supply from a host, and removes a constraint, a fencing level or a fence device.
    private static Design changed(Design design, Random random) {
        Topology topology = design.topology();
        Design changed = design;
        List<Host> hosts = topology.all(Host.class).toList();
        if (!hosts.isEmpty()) {
            Host host = hosts.get(random.nextInt(hosts.size()));
            Host weaker = random.nextBoolean() ? host.withPorts(withoutOne(host.ports(), random))
                    : host.withSupplies(withoutOne(host.supplies(), random));
            List<Element> elements = topology.elements().stream().map(each -> each.equals(host) ? weaker : each).toList();
            changed = design.withTopology(topology.withElements(Elements.of(elements)));
        }
        List<ElementId> removable = Stream.of(topology.all(Constraint.class), topology.all(FencingLevel.class), topology.fenceDevices())
                .<Element>flatMap(each -> each).map(Element::id).toList();
        return removable.isEmpty() ? changed
                : Edit.remove("Remove", List.of(removable.get(random.nextInt(removable.size())))).apply(changed);
    }

    private static <T> List<T> withoutOne(List<T> items, Random random) {
        List<T> rest = new ArrayList<>(items);
        if (rest.size() > 1) {
            rest.remove(random.nextInt(rest.size()));
        }
        return rest;
    }
}
