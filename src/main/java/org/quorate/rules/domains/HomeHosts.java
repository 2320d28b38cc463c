package org.quorate.rules.domains;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Primitive;
import org.quorate.model.Score;
import org.quorate.model.edit.Edit;
import org.quorate.rules.ResourceRemedy;
import org.quorate.simulate.Placement;

/// Judges and chooses the hosts that the virtual machines of one service prefer.
///
/// Colocations cannot spread more machines than there are places. Pacemaker ignores the one that would leave a machine no host, so all
/// further machines end in the same place.
final class HomeHosts {

    private static final int PREFERENCE = 100;

    private final Facts facts;
    private final List<Primitive> machines;
    private final List<Node> hosts;
    /// If not, it matters which machines share a host, and not only how many.
    private final boolean areAllPaired;

    /// @param service all its pairs of replicas
    HomeHosts(Facts facts, List<Replicas> service) {
        this.facts = facts;
        machines = Replicas.machines(service);
        hosts = machines.stream().flatMap(machine -> facts.locations().allowedClusterNodes(machine).stream()).distinct().toList();
        areAllPaired = service.size() >= machines.size() * (machines.size() - 1) / 2;
    }

    List<Primitive> machines() {
        return machines;
    }

    /// Returns the cluster nodes on which any of the machines may run.
    List<Node> hosts() {
        return hosts;
    }

    /// Whether the machines prefer their hosts so that none has more than its share, and also start that way.
    boolean areEven() {
        List<Node> homes = machines.stream().flatMap(machine -> home(machine).stream()).toList();
        if (!areAllPaired || homes.size() < machines.size() || !isEven(homes)) {
            return false;
        }
        Placement start = Placement.onceFenced(facts);
        return isEven(machines.stream().flatMap(machine -> start.node(machine.name()).stream()).toList());
    }

    /// Whether the machines must share some of so many hosts or racks.
    boolean outnumber(long places) {
        return areAllPaired && places > 1 && machines.size() > places;
    }

    private boolean isEven(List<?> places) {
        return hosts.size() > 1
                && places.stream().allMatch(place -> Collections.frequency(places, place) <= Math.ceilDiv(machines.size(), hosts.size()));
    }

    /// Returns the hosts with the highest score for a machine.
    List<Node> favourites(Primitive machine) {
        int best = bestScore(machine);
        return allowed(machine).stream().filter(host -> score(machine, host) == best).toList();
    }

    private Optional<Node> home(Primitive machine) {
        List<Node> favourites = favourites(machine);
        return favourites.size() == 1 ? Optional.of(favourites.getFirst()) : Optional.empty();
    }

    /// Adds the preferences that spread the machines over the hosts, and then over the racks.
    ///
    /// @return empty if they already prefer these hosts, or their constraints allow no even spread
    Optional<Edit> spreading(String label, Function<Node, ?> rack) {
        Map<Primitive, Node> chosen = choose(rack);
        List<Edit> preferences = new ArrayList<>();
        for (Primitive machine : machines) {
            Node host = chosen.get(machine);
            if (host == null || home(machine).equals(Optional.of(host))) {
                continue;
            }
            if (bestScore(machine) + PREFERENCE >= Score.LIMIT) {
                return Optional.empty();
            }
            Score lead = Score.of(bestScore(machine) - score(machine, host) + PREFERENCE);
            preferences.add(ResourceRemedy.locate(label, facts.resources().outermost(machine).name(), host.name(), lead));
        }
        boolean isEnough = chosen.size() == machines.size() && isEven(List.copyOf(chosen.values()));
        return isEnough ? preferences.stream().reduce(Edit::then) : Optional.empty();
    }

    /// A machine keeps its home while that has less than its share, or if no score can outweigh its preference.
    private Map<Primitive, Node> choose(Function<Node, ?> rack) {
        List<Primitive> open = new ArrayList<>(machines);
        open.sort(Comparator.comparing((Primitive machine) -> !isBound(machine)).thenComparingInt(machine -> allowed(machine).size()));
        int share = machines.size() / hosts.size();
        Map<Primitive, Node> chosen = new LinkedHashMap<>();
        for (Primitive machine : open) {
            home(machine).filter(home -> isBound(machine) || Collections.frequency(chosen.values(), home) < share)
                    .ifPresent(home -> chosen.put(machine, home));
        }
        open.removeAll(chosen.keySet());
        for (Primitive machine : open) {
            List<?> racks = chosen.values().stream().map(rack).toList();
            Comparator<Node> emptiestFirst = Comparator.comparingInt((Node host) -> Collections.frequency(chosen.values(), host))
                    .thenComparingInt(host -> Collections.frequency(racks, rack.apply(host)))
                    .thenComparingInt(host -> -score(machine, host));
            allowed(machine).stream().min(emptiestFirst).ifPresent(host -> chosen.put(machine, host));
        }
        return chosen;
    }

    private boolean isBound(Primitive machine) {
        return bestScore(machine) >= Score.LIMIT || allowed(machine).size() == 1;
    }

    private int bestScore(Primitive machine) {
        return allowed(machine).stream().mapToInt(host -> score(machine, host)).max().orElse(0);
    }

    private int score(Primitive machine, Node host) {
        return facts.locations().score(machine, host).orElse(0);
    }

    private List<Node> allowed(Primitive machine) {
        return facts.locations().allowedClusterNodes(machine);
    }
}
