package org.quorate.rules.resources;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Asset;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.Prerequisite;
import org.quorate.analysis.faults.UnmetPrerequisites;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.ResourceRemedy;
import org.quorate.text.Names;

final class Res38RunsWhereItsFilesAre extends BuiltInRule {

    Res38RunsWhereItsFilesAre() {
        super(declare("RES-38").inputs(RequiredInputs.CIB.andNodes()).warnsOfFailedRecovery().goalImpact(GoalImpact.KNOWN_FAULT)
                .fixExemption(FixExemption.PROTECTS_DATA));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return new UnmetPrerequisites(facts).uncolocated().flatMap(List::stream)
                .map(need -> facts.agent(need.user()).is(AgentTrait.MOUNT) ? volume(facts, need) : files(facts, need));
    }

    /// A definition outside of `/etc` is usually on shared storage.
    @Override
    public Optional<String> missing(Facts facts) {
        List<Primitive> machines = facts.primitives(AgentTrait.MACHINE)
                .filter(vm -> facts.agent(vm).owned(Asset.MACHINE).anyMatch(path -> path.startsWith("/") && !path.startsWith("/etc/")))
                .toList();
        if (machines.isEmpty()) {
            return Optional.empty();
        }
        Set<String> mounted = Prerequisite.all(facts).map(Prerequisite::what).collect(Collectors.toSet());
        List<String> open =
                machines.stream().flatMap(vm -> facts.agent(vm).owned(Asset.MACHINE)).filter(path -> !mounted.contains(path)).toList();
        return open.isEmpty() || check(facts).findAny().isPresent() ? Optional.empty()
                : Optional.of("Cannot tell whether %s is available on every node: no resource mounts or monitors the directory."
                        .formatted(Names.listed(open, 3)));
    }

    /// A mount needs its logical volume, which is active on one node.
    private static Problem volume(Facts facts, Prerequisite need) {
        Primitive mount = need.user();
        return colocated(facts, mount, need.bringer(), Problem.of("%s mounts %s but is not colocated with %s, which activates the volume."
                .formatted(mount.name(), need.what(), need.bringer().name()), mount.id()).atValue(need.what())
                .withCase("volume").because("On a node where the volume is not active, the mount fails."));
    }

    private static Problem files(Facts facts, Prerequisite need) {
        Primitive primitive = need.user();
        Primitive mount = need.bringer();
        boolean isEverywhere = facts.resources().cloneOf(mount.name()).isPresent();
        String where = isEverywhere ? "can run where the mount has failed" : "can run on a different node";
        return colocated(facts, primitive, isEverywhere ? facts.resources().outermost(mount) : mount, Problem
                .of("%s uses %s but is not colocated with %s, which mounts that path."
                        .formatted(primitive.name(), need.what(), mount.name()), primitive.id())
                .atValue(need.what()).withCase(isEverywhere ? "cloned-mount" : "mount")
                .because("%s %s and find an empty directory or old files.".formatted(primitive.name(), where)));
    }

    /// With the remedy, unless the user may not follow everywhere: it would then stop where it ran on before.
    private static Problem colocated(Facts facts, Primitive user, Resource bringer, Problem problem) {
        return !facts.locations().allowed(user).containsAll(facts.locations().allowed(bringer)) ? problem
                : problem.fix(ResourceRemedy.colocate("Colocate %s with %s".formatted(user.name(), bringer.name()),
                        facts.resources().outermost(user).name(), bringer.name(), Score.INFINITY));
    }
}
