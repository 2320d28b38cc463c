package org.quorate.rules.resources;

import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.model.CibBoolean;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.ResourceRemedy;

/// Agents are taken to be as old as the Pacemaker beside them.
final class Res54BindMountsStopAlone extends BuiltInRule {

    private static final String FORCE = "force_unmount";

    Res54BindMountsStopAlone() {
        super(declare("RES-54"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return !facts.version().isBefore("2.0.2") ? Stream.empty() : facts.topology().all(Primitive.class)
                .filter(each -> facts.agent(each).is(AgentTrait.MOUNT) && CibBoolean.isTrue(each.parameter(FORCE).orElse("true")))
                .filter(each -> each.parameter("options").filter(options -> options.matches("(.*,)?bind(,.*)?")).isPresent())
                .map(each -> Problem.of("Stopping bind mount %s can kill every process that uses the underlying file system."
                        .formatted(each.name()), each.id())
                        .at("options").because("Agents from before mid-2019 do this even on the root file system, which kills Pacemaker.")
                        .fix(ResourceRemedy.setParameter(each, FORCE, "safe")));
    }
}
