package org.quorate.rules.resources;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Prerequisite;
import org.quorate.model.Primitive;
import org.quorate.rules.Problem;
import org.quorate.rules.Rule;

/// RES-47 speaks of services whose parameters say which files are theirs.
final class Res59ServersWaitForFiles implements Rule {

    @Override
    public String id() {
        return "RES-59";
    }

    @Override
    public boolean warnsOfFailedRecovery() {
        return true;
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Set<Primitive> told = Prerequisite.all(facts).filter(need -> facts.agent(need.bringer()).is(AgentTrait.MOUNT))
                .map(Prerequisite::user).collect(Collectors.toSet());
        Map<String, List<Primitive>> mounts = facts.primitives(AgentTrait.LOCAL_MOUNT)
                .collect(Collectors.groupingBy(mount -> facts.colocations().leader(mount.name())));
        return facts.topology().all(Primitive.class)
                .filter(each -> !mounts.isEmpty() && facts.agent(each).is(AgentTrait.SERVER) && !told.contains(each))
                .flatMap(server -> problem(facts, server, mounts.getOrDefault(facts.colocations().leader(server.name()), List.of()))
                        .stream());
    }

    /// Which of several file systems it needs is not known.
    private static Optional<Problem> problem(Facts facts, Primitive server, List<Primitive> mounts) {
        if (mounts.isEmpty() || mounts.stream().anyMatch(mount -> facts.startOrder().isBefore(mount, server))) {
            return Optional.empty();
        }
        Primitive mount = mounts.getFirst();
        boolean isReversed = facts.startOrder().isBefore(server, mount);
        return Optional.of(Problem.of("%s is colocated with file system %s but %s before it is mounted."
                .formatted(server.name(), mount.name(),
                        isReversed ? "starts" : "can start"), server.id(), mount.id())
                .because("The server can find an empty directory, and fail or create new files there.")
                .withCase(isReversed ? "reversed" : "unordered")
                .because(isReversed ? "A group or ordering constraint starts the two resources in the wrong order."
                        : "No ordering constraint links the two resources."));
    }
}
