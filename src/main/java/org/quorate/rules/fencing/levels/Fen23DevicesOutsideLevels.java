package org.quorate.rules.fencing.levels;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.availability.FencePaths;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Trait;
import org.quorate.model.FencingLevel;
import org.quorate.model.Host;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.rules.fencing.FenceRemedy;
import org.quorate.simulate.fencing.FencingBuilder;

final class Fen23DevicesOutsideLevels extends BuiltInRule {

    Fen23DevicesOutsideLevels() {
        super(declare("FEN-23").coverage(Coverage.WARNINGS).traits(Trait.FENCING_METHOD));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return Stream.concat(named(facts), neverTried(facts));
    }

    /// A device that finds its targets itself names nobody, and is of no use all the same where every node has levels.
    private static Stream<Problem> neverTried(Facts facts) {
        List<Node> nodes = FencingMatrix.of(facts).byDevice().map(FencingMatrix.ByDevice::node).toList();
        Set<String> inLevels =
                facts.topology().all(FencingLevel.class).flatMap(level -> level.devices().stream()).collect(Collectors.toSet());
        return nodes.stream().anyMatch(node -> facts.fencing().levels(node.name()).isEmpty()) ? Stream.empty()
                : facts.fencing().devices().stream().filter(device -> device.enabled() && device.agent() != FenceAgent.WATCHDOG)
                        .filter(device -> !inLevels.contains(device.name()))
                        .filter(device -> nodes.stream().noneMatch(node -> device.reach(node.name()) == FenceDevice.Reach.YES)
                                && nodes.stream().anyMatch(node -> device.reach(node.name()) == FenceDevice.Reach.UNKNOWN))
                        .map(device -> Problem.of(device.name() + " is in no fencing level, but every node has fencing levels.",
                                device.primitive().id())
                                .because("Pacemaker uses only the devices in the levels, so it never uses this device."));
    }

    private static Stream<Problem> named(Facts facts) {
        return FencingMatrix.of(facts).byDevice().filter(row -> row.ways().stream().anyMatch(way -> way.level().isPresent()))
                .flatMap(row -> facts.fencing().covering(row.node().name())
                        .filter(device -> device.reach(row.node().name()) == FenceDevice.Reach.YES)
                        .filter(device -> row.ways().stream().noneMatch(way -> way.uses(device.name())))
                        .map(device -> problem(facts, row, device)));
    }

    private static Problem problem(Facts facts, FencingMatrix.ByDevice row, FenceDevice device) {
        String node = row.node().name();
        Problem problem = Problem.of(device.name() + " is in no fencing level of " + node + ".",
                device.primitive().id(), row.node().element())
                .because("Pacemaker uses only the devices in the levels, so this device is not a fallback for the node.");
        List<String> together = together(facts, row, device);
        FencingLevel first = facts.fencing().levels(node).getFirst();
        List<Node> sharing = first.target() instanceof FencingLevel.NodeTarget ? List.of(row.node())
                : facts.nodes().all().stream().filter(other -> facts.fencing().levels(other.name()).contains(first)).toList();
        boolean fitsAll = sharing.stream().map(Node::name).allMatch(other -> device.agent() != FenceAgent.OUTLET && !device.sharesPort(other)
                && device.reach(other) == FenceDevice.Reach.YES);
        return !FencingBuilder.hasRoom(facts, row.node()) || together.isEmpty() || device.sharesPort(node) ? problem
                : problem.choice(FenceRemedy.addLevels("Add %s as a fencing level of %s".formatted(String.join(" and ", together), node),
                        fitsAll ? sharing : List.of(row.node()), _ -> List.of(together)));
    }

    /// Outlets belong into one level, since a host runs on what is left. Empty: all of them would leave it powered.
    private static List<String> together(Facts facts, FencingMatrix.ByDevice row, FenceDevice device) {
        List<String> alone = List.of(device.name());
        boolean known = facts.topology().find(row.node().machine(), Host.class).filter(host -> !host.supplies().isEmpty()).isPresent();
        if (device.agent() != FenceAgent.OUTLET || !known || FencePaths.of(facts).cutsAllPower(alone, row.node())) {
            return alone;
        }
        List<String> outlets = facts.fencing().covering(row.node().name()).filter(each -> each.agent() == FenceAgent.OUTLET)
                .filter(each -> each.reach(row.node().name()) == FenceDevice.Reach.YES)
                .map(FenceDevice::name).toList();
        return FencePaths.of(facts).cutsAllPower(outlets, row.node()) ? outlets : List.of();
    }
}
