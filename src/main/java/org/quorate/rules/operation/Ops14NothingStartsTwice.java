package org.quorate.rules.operation;

import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.model.CibBoolean;
import org.quorate.model.Cluster;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Ops14NothingStartsTwice extends BuiltInRule {

    private static final String PROBES = "enable-startup-probes";

    Ops14NothingStartsTwice() {
        super(declare("OPS-14").fixExemption(FixExemption.PROTECTS_DATA));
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
        Stream<Problem> hasty = facts.topology().all(Primitive.class)
                .filter(each -> facts.fencing().isEnabled() && facts.resources().cloneOf(each.name()).isEmpty()
                        && (facts.agent(each).is(AgentTrait.STORAGE) || facts.agent(each).is(AgentTrait.MACHINE)))
                .flatMap(each -> facts.resources().inherited(each, "requires", cluster.resourceDefaults())
                        .filter(value -> value.equals("nothing") || value.equals("quorum"))
                        .map(value -> Problem.of("%s has requires=%s, so it can start elsewhere before its failed node is fenced."
                                .formatted(each.name(), value), each.id()).withCase("requires").at("requires")
                                .because("Two nodes can then write to the same disk.")).stream());
        return Stream.concat(blind, hasty);
    }
}
