package org.quorate.model.edit;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.quorate.model.Cluster;
import org.quorate.model.Corosync;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;
import org.quorate.model.NvSet;
import org.quorate.model.OptionHistory;
import org.quorate.model.Topology;
import org.quorate.model.Value;

/// Designs with one thing changed: what edits are made of.
public final class Changes {

    private Changes() {
    }

    /// Sets or removes a cluster property. Its other name is removed, because it could override the change.
    public static Design property(Design design, String name, Optional<String> value) {
        return cluster(design, cluster -> {
            List<NvSet> sets = NvSet.with(cluster.properties(), name, value.map(Value::of));
            for (String other : OptionHistory.spellings(name)) {
                if (!other.equals(name) && NvSet.names(sets, other)) {
                    sets = NvSet.with(sets, other, Optional.empty());
                }
            }
            return cluster.withProperties(sets);
        });
    }

    /// An option of corosync's `quorum` section.
    ///
    /// @param value empty: the option is removed
    public static Design quorumOption(Design design, String name, Optional<String> value) {
        return corosync(design, corosync -> corosync.withQuorum(option(corosync.quorum(), name, value)));
    }

    /// An option of corosync's `totem` section.
    ///
    /// @param value empty: the option is removed
    public static Design totemOption(Design design, String name, Optional<String> value) {
        return corosync(design, corosync -> corosync.withTotem(option(corosync.totem(), name, value)));
    }

    public static Design cluster(Design design, UnaryOperator<Cluster> change) {
        return design.withTopology(design.topology().withCluster(change.apply(design.topology().cluster())));
    }

    public static Design corosync(Design design, UnaryOperator<Corosync> change) {
        return cluster(design, cluster -> cluster.withCorosync(change.apply(cluster.corosync())));
    }

    /// Changes the element that has the id, if it is there and of the type. The function gets the element with all that it inherits
    /// or shares, and no other element changes its meaning: see [Overrides].
    public static <E extends Element> Design element(Design design, ElementId id, Class<E> type, UnaryOperator<E> change) {
        Topology topology = design.topology();
        return topology.find(id, type).map(element -> design.withTopology(Overrides.changed(topology, element, change))).orElse(design);
    }

    /// The same for many changes at once.
    ///
    /// @param all the elements of the result, each with all that it inherits or shares
    public static Design resolved(Design design, Elements all) {
        Topology topology = Overrides.withResolved(design.topology(), all);
        return topology.elements().equals(design.topology().elements()) ? design : design.withTopology(topology);
    }

    /// Options with one of them set, or removed when the value is empty.
    public static Map<String, String> option(Map<String, String> options, String name, Optional<String> value) {
        Map<String, String> changed = new LinkedHashMap<>(options);
        value.ifPresentOrElse(text -> changed.put(name, text), () -> changed.remove(name));
        return changed;
    }
}
