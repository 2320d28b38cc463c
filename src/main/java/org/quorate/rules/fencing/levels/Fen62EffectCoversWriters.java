package org.quorate.rules.fencing.levels;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.fencing.effect.FenceEffect;
import org.quorate.analysis.fencing.effect.FenceEffects;
import org.quorate.analysis.fencing.effect.SbdDiskMatch;
import org.quorate.analysis.fencing.effect.WrittenVolume;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.ResourceRemedy;
import org.quorate.text.Names;

/// Finds fencing that reports success while a node can still write. Other rules report a wrong BMC, outlet or action.
final class Fen62EffectCoversWriters extends BuiltInRule {

    static final String WRONG_PLUG = "other-machine";
    static final String WRONG_ADDRESS = "other-address";
    private static final String DISKS = "devices";

    /// @param disks       what a node can still write to
    /// @param areListable whether a device can cut off all of them
    private record Shortfall(List<String> devices, List<String> disks, boolean areListable) {}

    Fen62EffectCoversWriters() {
        super(declare("FEN-62").goalImpact(GoalImpact.FENCING).fixExemption(FixExemption.PROTECTS_DATA));
    }

    @Override
    public Set<Trait> traits(Problem problem) {
        return problem.caseId().filter(Set.of(WRONG_PLUG, WRONG_ADDRESS)::contains).isPresent() ? Set.of(Trait.WRONG_TARGET) : Set.of();
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        if (!facts.fencing().isEnabled()) {
            return Stream.empty();
        }
        List<Problem> problems = new ArrayList<>();
        Map<Shortfall, List<Node>> shortfalls = new LinkedHashMap<>();
        for (FencingMatrix.ByDevice row : FencingMatrix.of(facts).byDevice().toList()) {
            row.possible().stream().flatMap(way -> shortfall(facts, row.node(), way.devices()).stream()).findFirst()
                    .ifPresent(shortfall -> shortfalls.computeIfAbsent(shortfall, _ -> new ArrayList<>()).add(row.node()));
        }
        shortfalls.forEach((shortfall, nodes) -> problems.add(uncutDisks(facts, shortfall, nodes)));
        problems.addAll(new WrongMachines(facts).problems());
        facts.fencing().devices().stream().filter(device -> device.enabled() && device.agent() == FenceAgent.SBD)
                .forEach(device -> SbdDiskMatch.of(facts, device).filter(match -> !match.isComplete())
                        .ifPresent(match -> problems.add(sbdDisks(device, match))));
        return problems.stream();
    }

    /// A disk that another device of the node lists is shared, even if the design shows no writer.
    private static Optional<Shortfall> shortfall(Facts facts, Node node, List<String> level) {
        if (!(FenceEffects.of(facts).on(node, level) instanceof FenceEffect.CutsStorage effect)) {
            return Optional.empty();
        }
        List<WrittenVolume> written =
                FenceEffects.of(facts).writersDespite(effect, node).stream().flatMap(writer -> writer.volumes().stream()).toList();
        Stream<String> ofOthers = facts.fencing().covering(node.name()).flatMap(device -> FenceEffects.disksCutBy(device).stream())
                .filter(disk -> !effect.disks().isEmpty() && !effect.disks().contains(disk));
        List<String> disks = Stream.concat(ofOthers, written.stream().map(WrittenVolume::name)).distinct().toList();
        List<String> devices = level.stream().filter(name -> !facts.fencing().onlyReport(List.of(name))).toList();
        boolean areListable = !written.isEmpty() && written.stream().allMatch(volume -> volume.device().isPresent());
        return disks.isEmpty() ? Optional.empty() : Optional.of(new Shortfall(devices, disks, areListable));
    }

    private static Problem uncutDisks(Facts facts, Shortfall shortfall, List<Node> nodes) {
        List<FenceDevice> devices = shortfall.devices().stream().flatMap(name -> facts.fencing().device(name).stream()).toList();
        String message = "%s can still write to %s after fencing by %s.".formatted(Names.listed(nodes.stream().map(Node::name).toList(), 3),
                Names.listed(shortfall.disks(), 3), Names.listed(shortfall.devices()));
        Problem problem = Problem.of(message, devices.stream().map(device -> device.primitive().id()).toList())
                .because("Fencing ends at the first device or level that succeeds, so two nodes can write to these disks.");
        Optional<FenceDevice> listing =
                devices.stream().filter(device -> shortfall.areListable() && device.primitive().parameter(DISKS).isPresent()).findFirst();
        return listing.map(device -> problem.at(DISKS).fix(ResourceRemedy.setParameter(device.primitive(), DISKS,
                String.join(",", FenceEffects.disksCutBy(device)) + "," + String.join(",", shortfall.disks())))).orElse(problem);
    }

    private static Problem sbdDisks(FenceDevice device, SbdDiskMatch match) {
        boolean isPlugin = device.primitive().parameter(DISKS).isEmpty();
        String parameter = isPlugin ? "sbd_device" : DISKS;
        Problem problem = Problem.of("%s writes to %s, but sbd reads %s.".formatted(device.name(), Names.listed(match.written()),
                Names.listed(match.read())), device.primitive().id()).withCase("sbd-disks").at(parameter)
                .fix(ResourceRemedy.setParameter(device.primitive(), parameter, String.join(isPlugin ? ";" : ",", match.read())));
        if (match.isDisjoint()) {
            return problem.because("The device can report success, but no node reads its message and resets itself.");
        }
        return match.canMiss() ? problem.because(
                "A node that loses its path to the common disks stays up, and its fencing reports success.")
                : problem.as(Severity.WARNING).because("Fencing tolerates fewer disk failures than sbd does.");
    }
}
