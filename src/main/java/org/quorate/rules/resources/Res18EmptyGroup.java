package org.quorate.rules.resources;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.ClusterPart;
import org.quorate.model.Group;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.Rule;

final class Res18EmptyGroup implements Rule {

    @Override
    public String id() {
        return "RES-18";
    }

    @Override
    public RequiredInputs inputs() {
        return RequiredInputs.CIB.only(ClusterPart.PARAMETERS);
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().all(Group.class).filter(group -> group.members().isEmpty())
                .map(group -> Problem.of("Group %s has no members.".formatted(group.name()), group.id())
                .because("Pacemaker rejects a CIB with an empty group.")
                .fix(Remedy.remove(group)));
    }
}
