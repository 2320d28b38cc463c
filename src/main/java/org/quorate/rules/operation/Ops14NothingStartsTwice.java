package org.quorate.rules.operation;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.effect.WrittenVolumes;
import org.quorate.model.CibBoolean;
import org.quorate.model.Cluster;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Ops14NothingStartsTwice extends BuiltInRule {

    private static final String PROBES = "enable-startup-probes";
    private static final String REQUIRES = "requires";

    Ops14NothingStartsTwice() {
        // Where such a resource still waits for fencing, it does so by accident, such as the order of two node names.
        super(declare("OPS-14").warnsOfFailedRecovery().goalImpact(GoalImpact.RESTART).caseImpact(GoalImpact.HARMLESS, "no-probes")
                .fixExemption(FixExemption.PROTECTS_DATA));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Cluster cluster = facts.topology().cluster();
        Stream<Problem> blind = cluster.property(PROBES).filter(CibBoolean::isFalse).stream()
                .map(_ -> Problem
                        .of("%s is false, so Pacemaker starts resources without probing them first.".formatted(PROBES))
                        .withCase("no-probes").at(PROBES)
                        .because("A resource that is already running can start a second time, and two nodes can write to one disk.")
                        .fix(Remedy.removeProperty(PROBES)));
        Stream<Problem> hasty = facts.resources().all().filter(_ -> facts.fencing().isEnabled())
                .flatMap(each -> facts.resources().inherited(each, REQUIRES, cluster.resourceDefaults())
                        .filter(value -> (value.equals("nothing") || value.equals("quorum")) && isExclusiveWriter(facts, each))
                        .map(value -> hasty(facts, each, value)).stream());
        return Stream.concat(blind, hasty);
    }

    private static boolean isExclusiveWriter(Facts facts, Resource resource) {
        boolean isStorageOrMachine = resource instanceof Primitive primitive
                && (facts.agent(primitive).is(AgentTrait.STORAGE) || facts.agent(primitive).is(AgentTrait.MACHINE));
        return facts.resources().cloneOf(resource.name()).isEmpty() && (isStorageOrMachine || WrittenVolumes.of(facts).isWriter(resource));
    }

    private static Problem hasty(Facts facts, Resource resource, String value) {
        return Problem.of("%s has requires=%s, so it can start elsewhere before its failed node is fenced.".formatted(resource.name(),
                value),
                resource.id()).withCase(REQUIRES).at(REQUIRES).because("Two nodes can then write to the same disk.")
                .fix(facts.resources().inherited(resource, REQUIRES, List.of()).isEmpty() ? withoutDefault() : waiting(facts, resource));
    }

    private static Edit withoutDefault() {
        return Edit.of("Remove the resource default " + REQUIRES, design -> Changes.cluster(design,
                cluster -> cluster.withResourceDefaults(NvSet.with(cluster.resourceDefaults(), REQUIRES, Optional.empty()))));
    }

    private static Edit waiting(Facts facts, Resource resource) {
        boolean unfences = facts.topology().fenceDevices().anyMatch(device -> device.meta("provides").filter("unfencing"::equals)
                .isPresent());
        return Remedy.setMeta(resource, REQUIRES, unfences ? "unfencing" : "fencing");
    }
}
