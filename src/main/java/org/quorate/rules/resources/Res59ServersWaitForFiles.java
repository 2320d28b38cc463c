package org.quorate.rules.resources;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.faults.UnmetPrerequisites;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;

/// RES-47 speaks of services whose parameters say which files are theirs.
final class Res59ServersWaitForFiles extends BuiltInRule {

    Res59ServersWaitForFiles() {
        super(declare("RES-59").warnsOfFailedRecovery().goalImpact(GoalImpact.KNOWN_FAULT));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return new UnmetPrerequisites(facts).unorderedServers().map(each -> problem(facts, each.server(), each.mounts().getFirst()));
    }

    private static Problem problem(Facts facts, Primitive server, Primitive mount) {
        boolean isReversed = facts.startOrder().isBefore(server, mount);
        return Problem.of("%s is colocated with file system %s but %s before it is mounted."
                .formatted(server.name(), mount.name(),
                        isReversed ? "starts" : "can start"), server.id(), mount.id())
                .because("The server can find an empty directory, and fail or create new files there.")
                .withCase(isReversed ? "reversed" : "unordered")
                .because(isReversed ? "A group or ordering constraint starts the two resources in the wrong order."
                        : "No ordering constraint links the two resources.");
    }
}
