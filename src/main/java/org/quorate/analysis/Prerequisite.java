package org.quorate.analysis;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.AgentDescriptions;
import org.quorate.agents.Asset;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;

/// Something that one resource names in its parameters and another one brings: a directory, a device, an iSCSI target, an address.
///
/// @param what as the user's parameter has it
/// @param brought all that the bringer brings: the mount point above a path
public record Prerequisite(Primitive user, String what, Primitive bringer, String brought) {

    private static final List<Asset> KINDS = List.of(Asset.PATH, Asset.TARGET, Asset.ADDRESS);

    /// In the order of the users.
    public static Stream<Prerequisite> all(Topology topology) {
        AgentDescriptions agents = AgentDescriptions.of(topology);
        Map<String, List<Primitive>> bringers = new HashMap<>();
        topology.all(Primitive.class).forEach(
                each -> brought(agents.of(each)).forEach(what -> bringers.computeIfAbsent(what, _ -> new ArrayList<>()).add(each)));
        return topology.all(Primitive.class).filter(user -> !bringers.isEmpty() && !user.isFenceDevice()).flatMap(user -> {
            Map<String, Prerequisite> found = new LinkedHashMap<>();
            List<String> own = brought(agents.of(user)).toList();
            used(user, agents.of(user)).forEach(what -> around(what).filter(place -> !own.contains(place))
                    .forEach(place -> bringers.getOrDefault(place, List.of())
                            .forEach(bringer -> found.putIfAbsent(bringer.name(), new Prerequisite(user, what, bringer, place)))));
            return found.values().stream();
        });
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
                .flatMap(pair -> pair.text().stream()).filter(text -> text.startsWith("/"));
        return Stream.concat(paths, KINDS.stream().flatMap(agent::used));
    }

    /// A path and the directories above it. `/dev/mapper/group-volume`, where each `-` of a name stands twice, is `/dev/group/volume`, too.
    private static Stream<String> around(String what) {
        String plain = what.startsWith("/dev/mapper/") ? what.replace("/mapper", "").replaceFirst("(?<!-)-(?!-)", "/").replace("--", "-")
                : what;
        return Stream.concat(Stream.of(what),
                Stream.iterate(plain, path -> path.contains("/"), path -> path.substring(0, path.lastIndexOf('/'))));
    }
}
