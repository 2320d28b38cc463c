package org.quorate.rules.resources;

import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Asset;
import org.quorate.agents.Verb;
import org.quorate.analysis.Facts;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;

final class Res69MountSurvivesItsUser extends BuiltInRule {

    Res69MountSurvivesItsUser() {
        super(declare("RES-69"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().all(Primitive.class).flatMap(
                server -> facts.agent(server).value(Verb.UNMOUNTS).stream().flatMap(folder -> problems(facts, server, folder)));
    }

    private static Stream<Problem> problems(Facts facts, Primitive server, String folder) {
        return facts.primitives(AgentTrait.MOUNT)
                .filter(mount -> facts.agent(mount).provided(Asset.PATH).anyMatch(path -> path.replaceFirst("/+$", "").equals(folder)))
                .filter(mount -> !facts.locations().areApart(mount, server))
                .map(mount -> Problem.of("%s mounts %s, which %s unmounts at each stop.".formatted(mount.name(), folder, server.name()),
                        mount.id(), server.id()).at("directory")
                        .because("After a restart of %s, %s fails, and the service is interrupted again."
                                .formatted(server.name(), mount.name())));
    }
}
