package org.quorate.rules.fencing.levels;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Trait;
import org.quorate.model.FencingLevel;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.NearestName;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.fencing.FenceRemedy;

final class Fen21LevelReferences extends BuiltInRule {

    Fen21LevelReferences() {
        super(declare("FEN-21").inputs(RequiredInputs.CIB.andNodes()).goalImpact(GoalImpact.SIMULATED).traits(Trait.MISSPELLING));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().all(FencingLevel.class).flatMap(level -> Stream.of(devices(facts, level), ignored(facts, level), target(facts, level)).flatMap(problems -> problems));
    }

    private static Stream<Problem> devices(Facts facts, FencingLevel level) {
        if (level.devices().isEmpty()) {
            return Stream.of(Problem.of("Fencing level %s has no device.".formatted(level.name()), level.id()).withCase("empty")
                    .because("Pacemaker rejects the CIB.").choice(FenceRemedy.removeLevel(level)));
        }
        return level.devices().stream().distinct().filter(name -> facts.fencing().device(name).isEmpty()
                && !(name.equals(Fencing.WATCHDOG) && facts.fencing().isByWatchdog())).map(name -> missing(facts, level, name));
    }

    private static Problem missing(Facts facts, FencingLevel level, String name) {
        Problem unexplained = Problem.of("Fence device " + name + " does not exist.", level.id()).atValue(name);
        String impact = "Fencing level %s always fails.".formatted(
                level.target() instanceof FencingLevel.NodeTarget(String node) ? level.index() + " of " + node : level.name());
        Problem problem = unexplained.because(impact);
        List<String> others = level.devices().stream().filter(device -> !device.equals(name)).toList();
        Problem offered = NearestName.offer(problem, name, candidates(facts, others, device -> fences(device, level)),
                device -> instead(level, name, device));
        Problem corrected = Optional.of(offered).filter(each -> !each.fixes().isEmpty())
                .or(() -> NearestName.of(name, candidates(facts, others, device -> isFor(device, level))).map(device -> unexplained
                        .because(impact + " Using " + device + " would also power off another node.").meant(instead(level, name, device))))
                .orElse(problem);
        return FenceRemedy.offerRemoval(corrected, facts, level, name);
    }

    private static List<String> candidates(Facts facts, List<String> others, Predicate<FenceDevice> fit) {
        return facts.fencing().devices().stream().filter(fit).map(FenceDevice::name).filter(device -> !others.contains(device)).toList();
    }

    private static Edit instead(FencingLevel level, String name, String device) {
        return FenceRemedy.setDevices("Change " + name + " to " + device + " in " + level.name(), level,
                level.devices().stream().map(each -> each.equals(name) ? device : each).toList());
    }

    private static boolean fences(FenceDevice device, FencingLevel level) {
        return isFor(device, level) && !(level.target() instanceof FencingLevel.NodeTarget(String node) && device.sharesPort(node));
    }

    private static boolean isFor(FenceDevice device, FencingLevel level) {
        return !(level.target() instanceof FencingLevel.NodeTarget(String node)) || device.reach(node) != FenceDevice.Reach.NO;
    }

    private static Stream<Problem> ignored(Facts facts, FencingLevel level) {
        return level.devices().stream().distinct().flatMap(name -> facts.fencing().device(name).stream())
                .flatMap(device -> facts.fencing().ignored(device).map(why ->
                        Problem.of("Fencing level %s uses %s, which Pacemaker cannot use.".formatted(level.name(), device.name()),
                        level.id(), device.primitive().id()).atValue(device.name())
                        .because(why + ".").meant(withoutLevelsOf(facts, device))).stream());
    }

    /// All levels with a device that is ignored have one cause.
    private static Edit withoutLevelsOf(Facts facts, FenceDevice device) {
        return Edit.remove("Remove the fencing levels that use " + device.name(), facts.topology().all(FencingLevel.class)
                .filter(level -> level.devices().contains(device.name())).map(FencingLevel::id).toList());
    }

    private static Stream<Problem> target(Facts facts, FencingLevel level) {
        return level.target() instanceof FencingLevel.NodeTarget(String name)
                && !facts.nodes().hasIgnoringCase(name)
                ? Stream.of(forNobody(facts, level, name)) : Stream.empty();
    }

    /// The level may be meant for a node that its devices name, and that has only a last resort without it.
    private static Problem forNobody(Facts facts, FencingLevel level, String name) {
        Problem problem = Problem.of("Fencing level " + level.name() + " targets " + name + ", which does not exist.", level.id())
                .atValue(name)
                .because("Pacemaker never uses this level.");
        return facts.nodes().all().stream().map(Node::name)
                .filter(node -> FenceRemedy.leavesLastResort(facts, node, level) && level.devices().stream().allMatch(device -> facts.fencing()
                        .device(device).filter(each -> !each.agent().isLastResort() && each.reach(node) == FenceDevice.Reach.YES).isPresent()))
                .findFirst()
                .map(node -> problem.choice(Remedy.change("Change " + name + " to " + node + " in " + level.name(), level.id(),
                        FencingLevel.class,
                        each -> each.withTarget(new FencingLevel.NodeTarget(node)))).choice(FenceRemedy.removeLevel(level)))
                .orElseGet(() -> problem.fix(FenceRemedy.removeLevel(level)));
    }
}
