package org.quorate.analysis.agents;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.Asset;
import org.quorate.agents.OptionList;
import org.quorate.agents.SecretParameters;
import org.quorate.analysis.Facts;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;

/// Something that one resource uses and another one brings: a directory, a device, an iSCSI target, an address.
///
/// @param what as the user's parameter has it, or the disk of its virtual machine
/// @param brought all that the bringer brings: the mount point above a path
public record Prerequisite(Primitive user, String what, Primitive bringer, String brought) {

    private static final List<Asset> KINDS = List.of(Asset.PATH, Asset.TARGET, Asset.ADDRESS);

    /// The paths, targets and addresses, in the order of the users.
    public static Stream<Prerequisite> all(Facts facts) {
        return between(facts, user -> Stream.concat(used(user, facts.agent(user)), disks(user, facts.topology())), Prerequisite::brought);
    }

    /// The services, such as a lock manager, in the order of the users.
    public static Stream<Prerequisite> services(Facts facts) {
        return between(facts, user -> facts.agent(user).used(Asset.SERVICE), agent -> agent.provided(Asset.SERVICE));
    }

    private static Stream<Prerequisite> between(Facts facts, Function<Primitive, Stream<String>> used,
            Function<AgentBehaviour, Stream<String>> brought) {
        Map<String, List<Primitive>> bringers = new HashMap<>();
        facts.topology().all(Primitive.class).forEach(
                each -> brought.apply(facts.agent(each)).forEach(what -> bringers.computeIfAbsent(what, _ -> new ArrayList<>()).add(each)));
        return facts.topology().all(Primitive.class).filter(user -> !bringers.isEmpty() && !facts.isFenceDevice(user)).flatMap(user -> {
            Map<String, Prerequisite> found = new LinkedHashMap<>();
            List<String> own = brought.apply(facts.agent(user)).toList();
            used.apply(user).forEach(what -> around(what).filter(place -> !own.contains(place))
                    .forEach(place -> bringers.getOrDefault(place, List.of())
                            .forEach(bringer -> found.putIfAbsent(bringer.name(), new Prerequisite(user, what, bringer, place)))));
            return found.values().stream();
        });
    }

    /// The needs that no bringer meets, each with all its bringers. Of several resources that bring the same object, one is enough.
    public static Stream<List<Prerequisite>> unmet(Stream<Prerequisite> needs, Predicate<Prerequisite> isMet) {
        return needs
                .collect(Collectors.groupingBy(each -> List.of(each.user.name(), each.brought), LinkedHashMap::new, Collectors.toList()))
                .values().stream().filter(same -> same.stream().noneMatch(isMet));
    }

    /// Whether the bringer starts before the user.
    public boolean isOrdered(Facts facts) {
        return facts.startOrder().isBefore(bringer, user);
    }

    /// Whether the user runs only where the bringer runs.
    public boolean isColocated(Facts facts) {
        return facts.colocations().follows(facts.resources().outermost(user), facts.resources().outermost(bringer));
    }

    /// The same, but a colocation of any positive score counts.
    public boolean isColocatedByAnyScore(Facts facts) {
        return facts.colocations().prefers(facts.resources().outermost(user), facts.resources().outermost(bringer));
    }

    /// Whether a resource provides a path, a target or an address.
    public static boolean isBringer(AgentBehaviour agent) {
        return brought(agent).findAny().isPresent();
    }

    private static Stream<String> brought(AgentBehaviour agent) {
        return KINDS.stream().flatMap(agent::provided);
    }

    /// Each parameter with an absolute path counts as a use.
    private static Stream<String> used(Primitive primitive, AgentBehaviour agent) {
        Stream<String> paths = primitive.instanceAttributes().stream().flatMap(set -> set.pairs().stream())
                .flatMap(pair -> pair.text().filter(text -> text.startsWith("/") && !SecretParameters.isSecret(pair.name()))
                        .map(text -> OptionList.withoutArguments(pair.name(), text)).stream());
        return Stream.concat(paths, KINDS.stream().flatMap(agent::used));
    }

    /// The disks of the virtual machine that a resource starts. A remote connection starts no machine.
    private static Stream<String> disks(Primitive primitive, Topology topology) {
        return topology.find(primitive.machine(), VirtualMachine.class).filter(_ -> !topology.isRemoteConnection(primitive)).stream()
                .flatMap(vm -> vm.disks().stream());
    }

    /// A path and the directories above it. `/dev/mapper/group-volume`, where each `-` of a name stands twice, is `/dev/group/volume`, too.
    private static Stream<String> around(String what) {
        String plain = what.startsWith("/dev/mapper/") ? what.replace("/mapper", "").replaceFirst("(?<!-)-(?!-)", "/").replace("--", "-")
                : what;
        return Stream.concat(Stream.of(what),
                Stream.iterate(plain, path -> path.contains("/"), path -> path.substring(0, path.lastIndexOf('/'))));
    }
}
