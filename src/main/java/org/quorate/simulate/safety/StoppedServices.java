package org.quorate.simulate.safety;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.finding.Trait;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.simulate.Placement;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.text.Names;

/// Finds the resources that run, or are promoted, before a change and not after it. Fence devices work without being started.
final class StoppedServices {

    private static final int NAMED = 4;

    private final Set<String> stopped = new LinkedHashSet<>();
    private final Set<String> demoted = new LinkedHashSet<>();

    private StoppedServices() {
    }

    /// Compares a fresh start and the imported status. Maintenance or missing fencing must not hide a stop, so it also compares the
    /// cluster without them.
    static List<Price> between(CheckedDesign before, CheckedDesign after) {
        StoppedServices services = new StoppedServices();
        Facts fresh = before.facts().withoutStatus();
        services.compare(fresh, after.facts().withoutStatus());
        Optional<Facts> resumed = resumed(before);
        if (resumed.isPresent() || Placement.assumesFencing(fresh)) {
            Facts changed = resumed(after).orElseGet(after.facts()::withoutStatus);
            services.compare(Placement.startable(resumed.orElse(fresh)), Placement.startable(changed));
        }
        List<Price> prices = services.prices("");
        if (prices.isEmpty() && before.facts().observed().isPresent() && after.facts().observed().isPresent()) {
            services.compare(before.facts(), after.facts());
            return services.prices(" with the imported cluster status");
        }
        return prices;
    }

    /// Returns the facts after all maintenance and standby has ended; empty if there is none.
    private static Optional<Facts> resumed(CheckedDesign checked) {
        Design design = checked.design();
        for (Finding finding : checked.allFindings()) {
            if (finding.has(Trait.ENDS_MAINTENANCE) && !finding.fixes().isEmpty()) {
                design = finding.fixes().getFirst().edit().apply(design);
            }
        }
        if (design.equals(checked.design())) {
            return Optional.empty();
        }
        return Optional.of(Facts.withoutFixes(design.topology().withOwnAgents(checked.facts().topology().ownAgents()), Optional.empty()));
    }

    private void compare(Facts before, Facts after) {
        Placement earlier = Placement.estimate(before);
        Placement later = Placement.estimate(after);
        // Pacemaker neither stops nor demotes an unmanaged resource.
        Set<ElementId> unmanaged = namesById(after, later.unmanaged()).keySet();
        Map<ElementId, String> gone = namesById(before, running(earlier));
        gone.keySet().removeAll(namesById(after, running(later)).keySet());
        gone.keySet().removeAll(unmanaged);
        stopped.addAll(gone.values());
        Map<ElementId, String> unpromoted = namesById(before, earlier.promoted().stream().sorted().toList());
        unpromoted.keySet().removeAll(namesById(after, later.promoted()).keySet());
        unpromoted.keySet().removeAll(unmanaged);
        demoted.addAll(unpromoted.values());
    }

    private static List<String> running(Placement placement) {
        return placement.nodes().keySet().stream().filter(instance -> placement.node(instance).isPresent()).toList();
    }

    /// Identifies resources by id, which a rename keeps.
    private static Map<ElementId, String> namesById(Facts facts, Collection<String> instances) {
        Map<ElementId, String> names = new LinkedHashMap<>();
        for (String instance : instances) {
            Optional<Resource> resource = facts.resources().find(Assignment.resource(instance));
            resource.filter(each -> !(each instanceof Primitive primitive && primitive.isFenceDevice()))
                    .ifPresent(each -> names.put(each.id(), each.name()));
        }
        return names;
    }

    private List<Price> prices(String condition) {
        List<Price> prices = new ArrayList<>();
        if (!stopped.isEmpty()) {
            prices.add(price("%s would stay stopped%s.", List.copyOf(stopped), condition));
        }
        List<String> unpromoted = demoted.stream().filter(name -> !stopped.contains(name)).toList();
        if (!unpromoted.isEmpty()) {
            prices.add(price("%s would have no promoted instance%s.", unpromoted, condition));
        }
        return prices;
    }

    private static Price price(String sentence, List<String> resources, String condition) {
        return new Price(Price.Kind.STOPPED_SERVICE, sentence.formatted(Names.listed(resources, NAMED), condition));
    }
}
