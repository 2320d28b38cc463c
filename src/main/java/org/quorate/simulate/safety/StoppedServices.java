package org.quorate.simulate.safety;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.simulate.Placement;
import org.quorate.simulate.StartState;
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
        ComparedClusters configured = ComparedClusters.asConfigured(before, after);
        services.compare(configured.before(), configured.after());
        Optional<ComparedClusters> resumed = ComparedClusters.resumed(before, after);
        if (resumed.isPresent() || Placement.assumesFencing(configured.before())) {
            ComparedClusters working = resumed.orElse(configured).startable();
            services.compare(working.before(), working.after());
        }
        List<Price> prices = services.prices("");
        if (prices.isEmpty() && before.facts().observed().isPresent() && after.facts().observed().isPresent()) {
            services.compare(before.facts(), after.facts());
            return services.prices(" with the imported cluster status");
        }
        return prices;
    }

    static boolean stopsAny(Facts before, Facts after) {
        StoppedServices services = new StoppedServices();
        services.compare(Placement.startable(before), Placement.startable(after));
        return !services.stopped.isEmpty();
    }

    private void compare(Facts before, Facts after) {
        RunningResources earlier = RunningResources.of(before, StartState.of(before).startup());
        RunningResources later = RunningResources.of(after, StartState.of(after).startup());
        stopped.addAll(RunningResources.names(before, earlier.stoppedIn(later)));
        demoted.addAll(RunningResources.names(before, earlier.demotedIn(later)));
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
