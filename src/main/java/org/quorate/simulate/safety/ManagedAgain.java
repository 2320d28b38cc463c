package org.quorate.simulate.safety;

import java.util.ArrayList;
import java.util.List;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Finds the unmanaged services that a change returns to Pacemaker.
final class ManagedAgain {

    private static final int NAMED = 4;

    private ManagedAgain() {
    }

    static List<Price> between(CheckedDesign before, CheckedDesign after) {
        ComparedClusters clusters = ComparedClusters.asConfigured(before, after);
        List<String> services = new ArrayList<>(Services.of(clusters.before()).unmanaged());
        if (!services.isEmpty()) {
            services.removeAll(Services.of(clusters.after()).unmanaged());
        }
        if (services.isEmpty()) {
            return List.of();
        }
        String text = "Pacemaker may start, stop or move %s. Make sure that no administrator is working on %s."
                .formatted(Names.listed(services, NAMED), Count.form(services.size(), "it", "them"));
        return List.of(new Price(Price.Kind.MANAGED_AGAIN, text));
    }
}
