package org.quorate.simulate;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Observed;
import org.quorate.cib.XmlElement;
import org.quorate.model.Primitive;
import org.quorate.simulate.schedule.LiveClusterState;
import org.quorate.text.Names;

/// The status of a CIB. Where it shows a cluster in good health, placement and predictions begin with the services where it has them.
///
/// @param cib with its status; of its configuration, only what agents have written counts
public record Status(XmlElement cib) implements Observed {

    private record Start(Optional<LiveClusterState> present) {
    }

    /// @return for [Facts#of(org.quorate.model.Topology, Optional)]
    public static Optional<Observed> of(Optional<XmlElement> cib) {
        return cib.map(Status::new);
    }

    /// The cluster as it was seen, once it has the configuration of the facts. Empty where nothing was seen, or where a node is away,
    /// something has failed, or other things run than after a fresh start: that passes, and says nothing of the design.
    public static Optional<LiveClusterState> start(Facts facts) {
        if (!(facts.observed().orElse(null) instanceof Status(XmlElement cib))) {
            return Optional.empty();
        }
        return facts.keep(Start.class,
                () -> new Start(hasTrouble(cib) ? Optional.empty() : present(facts).filter(seen -> isWhole(seen, facts))))
                .present();
    }

    /// The cluster as it was seen, in whatever health, once it has the configuration of the facts.
    public static Optional<LiveClusterState> present(Facts facts) {
        return facts.observed().orElse(null) instanceof Status(XmlElement cib)
                ? Optional.of(facts.keep(LiveClusterState.class, () -> LiveClusterState.of(facts, cib)))
                : Optional.empty();
    }

    /// `the services where the CIB's status has them`, but for those that are new or have to move; empty: see [#start].
    public static Optional<String> beginning(Facts facts) {
        return start(facts).map(seen -> {
            List<String> estimated = facts.topology().all(Primitive.class)
                    .filter(each -> !each.isFenceDevice() && !each.isRemoteConnection()).map(Primitive::name)
                    .filter(seen.placedAnew()::contains).toList();
            return "services placed as in the CIB status"
                    + (estimated.isEmpty() ? "" : " (estimated for %s)".formatted(Names.listed(estimated, 3)));
        });
    }

    private static boolean isWhole(LiveClusterState seen, Facts facts) {
        return seen.off().isEmpty()
                && running(Placement.of(seen.problem(), seen.start().assignment())).equals(running(Placement.fresh(facts)));
    }

    private static Set<String> running(Placement placement) {
        return placement.nodes().keySet().stream().filter(instance -> placement.node(instance).isPresent()).collect(Collectors.toSet());
    }

    /// failures that still count, and a standby until the next start
    private static boolean hasTrouble(XmlElement element) {
        String name = element.attribute("name").orElse("");
        return (name.startsWith("fail-count-") || name.equals("standby") || name.equals("maintenance"))
                && !Set.of("0", "off", "false").contains(element.attribute("value").orElse("0"))
                || element.children().stream().filter(child -> !child.name().equals("configuration")).anyMatch(Status::hasTrouble);
    }
}
