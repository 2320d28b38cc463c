package org.quorate.rules.resources;

import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.model.Bundle;
import org.quorate.model.Primitive;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.Rule;

/// Finds agents in bundles whose node attributes move with the container while their data stays on the host.
final class Res66StateStaysWithTheHost implements Rule {

    private static final String TARGET = "container-attribute-target";

    @Override
    public String id() {
        return "RES-66";
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.primitives(AgentTrait.NODE_STATE).flatMap(each -> facts.resources().outermost(each) instanceof Bundle bundle
                && bundle.storage().filter(storage -> !storage.mappings().isEmpty()).isPresent()
                && facts.resources().inherited(each, TARGET, facts.topology().cluster().resourceDefaults()).isEmpty()
                        ? Stream.of(problem(each, bundle)) : Stream.empty());
    }

    private static Problem problem(Primitive primitive, Bundle bundle) {
        return Problem.of("Resource %s stores its node attributes per container, but bundle %s stores the data per host."
                .formatted(primitive.name(), bundle.name()), primitive.id(), bundle.id()).at(TARGET)
                .because("If a container moves to another host, its attributes describe the wrong data, so old data can be promoted.")
                .fix(Remedy.setMeta(primitive, TARGET, "host"));
    }
}
