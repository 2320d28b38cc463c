package org.quorate.rules.remote.guests;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.model.Resource;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.RequiredInputs;
import org.quorate.simulate.DisabledResources;
import org.quorate.text.Names;

final class Rem24GuestCanStart extends BuiltInRule {

    Rem24GuestCanStart() {
        super(declare("REM-24").inputs(RequiredInputs.CIB.andNodes()).fixExemption(FixExemption.LIFTS_LEFTOVER_BAN));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.remotes().stream().filter(remote -> isStopped(facts, remote)).flatMap(remote -> waiting(facts, remote).stream());
    }

    private static boolean isStopped(Facts facts, Remote remote) {
        return remote.node().kind() == Node.Kind.GUEST && DisabledResources.of(facts).contains(remote.resource());
    }

    private static Optional<Problem> waiting(Facts facts, Remote remote) {
        List<Resource> inner = facts.guests().inside(remote.node());
        String vm = remote.resource().name();
        return inner.isEmpty() ? Optional.empty() : Optional.of(Problem.of("VM resource %s is disabled, so %s cannot run on guest node %s."
                .formatted(vm, Names.first(inner.stream().map(Resource::name).toList(), 1), remote.node().name()),
                        remote.resource().id()).at("target-role")
                .fix("Enable " + vm, Remedy.removeMeta(remote.resource(), "target-role")
                        .then(Remedy.removeMeta(facts.resources().outermost(remote.resource()), "target-role"))));
    }
}
