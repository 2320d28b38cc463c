package org.quorate.rules;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.work.Lazy;
import org.quorate.export.ExportOptions;
import org.quorate.export.cib.CibExporter;
import org.quorate.model.Design;
import org.quorate.rules.SimulatedOutages.Outage;
import org.quorate.rules.SimulatedOutages.Result;
import org.quorate.rules.catalogue.RuleCatalogue;

/// Requires that fixes make no node's loss or standby worse, and let no resource run where it could not, unless their rule is exempt.
/// crm_simulate is the only judge.
final class NothingTakenLaw {

    private final List<Correction> fixes;
    /// The cluster after each number of fixes.
    private final List<Lazy<SimulatedOutages>> clusters = new ArrayList<>();

    /// @param cib the input, which has not passed through Quorate
    NothingTakenLaw(Path folder, String cib, Design imported, List<Correction> fixes) {
        this.fixes = fixes;
        clusters.add(new Lazy<>(() -> new SimulatedOutages(folder, cib)));
        Design design = imported;
        for (Correction correction : fixes) {
            Design fixed = correction.fix().edit().apply(design);
            clusters.add(new Lazy<>(() -> new SimulatedOutages(folder, new CibExporter().export(fixed, ExportOptions.DEFAULT).text())));
            design = fixed;
        }
    }

    /// Returns the number of losses and standbys for which crm_simulate has an answer with and without the fixes.
    long comparedOutages() {
        SimulatedOutages before = clusters.getFirst().get();
        SimulatedOutages after = clusters.getLast().get();
        return commonOutages(before, after).stream().filter(each -> before.after(each).isPresent() && after.after(each).isPresent())
                .count();
    }

    /// Returns a line for each fix that breaks the law.
    List<String> violations() {
        return violations(0, fixes.size());
    }

    /// Halves a series of fixes until each difference has its cause.
    private List<String> violations(int from, int to) {
        if (fixes.subList(from, to).stream().map(Correction::finding).allMatch(RuleCatalogue.standard()::exemptsFixes)) {
            return List.of();
        }
        List<String> differences = differences(clusters.get(from).get(), clusters.get(to).get());
        if (differences.isEmpty()) {
            return List.of();
        }
        if (to - from == 1) {
            return List.of(fixes.get(from).finding().rule() + " " + differences.getFirst());
        }
        int middle = (from + to) / 2;
        return Stream.concat(violations(from, middle).stream(), violations(middle, to).stream()).toList();
    }

    private static List<Outage> commonOutages(SimulatedOutages before, SimulatedOutages after) {
        return before.outages().stream().filter(outage -> after.nodes().contains(outage.node())).toList();
    }

    private static List<String> differences(SimulatedOutages before, SimulatedOutages after) {
        List<Outage> outages = new ArrayList<>(commonOutages(before, after));
        outages.addFirst(SimulatedOutages.NONE);
        Set<String> resources = before.resources();
        resources.retainAll(after.resources());
        // Each of these can show that a resource could already run on a node.
        outages.forEach(before::after);
        List<String> differences = new ArrayList<>();
        for (Outage outage : outages) {
            Result old = before.after(outage).orElse(null);
            Result now = after.after(outage).orElse(null);
            if (old != null && now == null) {
                differences.add("makes crm_simulate fail, " + outage);
            }
            if (old == null || now == null) {
                continue;
            }
            for (String resource : resources) {
                Set<String> oldNodes = nodes(old, resource);
                if (!oldNodes.isEmpty() && nodes(now, resource).isEmpty()) {
                    differences.add("stops %s, %s".formatted(resource, outage));
                } else if (old.promoted().contains(resource) && !now.promoted().contains(resource)) {
                    differences.add("demotes %s, %s".formatted(resource, outage));
                }
                for (String node : nodes(now, resource)) {
                    if (oldNodes.isEmpty() || (before.nodes().contains(node) && !before.canRun(old, resource, node))) {
                        differences.add("lets %s run on %s, %s".formatted(resource, node, outage));
                    }
                }
            }
        }
        return differences;
    }

    private static Set<String> nodes(Result result, String resource) {
        return result.places().getOrDefault(resource, Set.of());
    }
}
