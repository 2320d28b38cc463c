package org.quorate.simulate.safety;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Finding;
import org.quorate.finding.FindingChanges;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.ElementId;
import org.quorate.simulate.safety.Price.Kind;

/// Finds the errors, wrong targets and gaps in fencing that a change causes, as opposed to those that it only reveals.
final class CausedFindings {

    private static final Set<Trait> UNFENCED = Set.of(Trait.NO_FENCE_DEVICE, Trait.UNCOVERED_NODE, Trait.INEFFECTIVE_DEVICE);

    private CausedFindings() {
    }

    static List<Price> between(CheckedDesign before, CheckedDesign after) {
        List<Price> prices = new ArrayList<>(wrongHosts(before, after));
        // Disabled fencing, maintenance and standby mask the faults in whatever they keep out of use.
        List<Finding> removed = FindingChanges.between(before.allFindings(), after.allFindings()).removed();
        boolean enablesFencing = !before.facts().fencing().isEnabled() && after.facts().fencing().isEnabled();
        if (enablesFencing || removed.stream().anyMatch(gone -> gone.has(Trait.ENDS_MAINTENANCE))) {
            return prices;
        }
        List<Finding> caused = new ArrayList<>(added(grave(before.findings()), grave(after.findings())));
        caused.removeIf(before::masks);
        caused.removeIf(finding -> isInherited(finding, before, after));
        // Rules cannot see through a name that refers to nothing.
        for (Finding gone : removed) {
            if (gone.has(Trait.MISSPELLING) && gone.severity() == Severity.ERROR) {
                caused.removeIf(finding -> !Collections.disjoint(finding.subjects(), gone.subjects()));
            }
        }
        prices.forEach(price -> price.finding().ifPresent(caused::remove));
        for (Finding finding : caused) {
            boolean isError = finding.severity() == Severity.ERROR;
            prices.add(price(isError ? Kind.ERROR : Kind.LOST_FENCING, isError ? "This would add an error" : "This would weaken fencing",
                    finding));
        }
        return prices;
    }

    /// A new node like its peers shares the weaknesses of their fencing method, and their findings about other objects. One cure then
    /// serves all of them.
    private static boolean isInherited(Finding finding, CheckedDesign before, CheckedDesign after) {
        List<ElementId> newNodes =
                after.facts().nodes().all().stream().map(Node::element).filter(id -> before.facts().topology().find(id).isEmpty()).toList();
        List<ElementId> others = finding.subjects().stream().filter(id -> !newNodes.contains(id)).toList();
        if (others.size() == finding.subjects().size() || (others.isEmpty() && !finding.has(Trait.FENCING_METHOD))) {
            return false;
        }
        return before.findings().stream().filter(old -> old.rule().equals(finding.rule()) && old.severity() == finding.severity())
                .anyMatch(old -> others.isEmpty() || (old.subjects().size() == finding.subjects().size() && old.subjects().containsAll(
                        others)));
    }

    /// A wrong target counts even if it was masked, because the change puts it into effect. So does one whose rule is disabled.
    private static List<Price> wrongHosts(CheckedDesign before, CheckedDesign after) {
        List<Price> prices = new ArrayList<>();
        List<Finding> added = added(wrongTargets(before.allFindings()), wrongTargets(after.allFindings()));
        added.forEach(finding -> prices.add(price(Kind.WRONG_HOST, "A fence device could power off the wrong host", finding)));
        if (prices.isEmpty() && activatesCluster(before, after)) {
            wrongTargets(after.findings()).stream().filter(finding -> finding.severity() == Severity.ERROR).findFirst()
                    .ifPresent(error -> prices.add(new Price(Kind.WRONG_HOST,
                            "%s must be fixed first, or the cluster can power off the wrong host.".formatted(error.rule()))));
        }
        return prices;
    }

    /// Whether the change enables fencing, or ends the maintenance of the whole cluster.
    private static boolean activatesCluster(CheckedDesign before, CheckedDesign after) {
        return FindingChanges.between(before.allFindings(), after.allFindings()).removed().stream()
                .anyMatch(gone -> gone.subjects().isEmpty() && (gone.has(Trait.ENABLES_FENCING) || gone.has(Trait.ENDS_MAINTENANCE)));
    }

    /// A rule may report only the first fault of an object. The next one is then masked by the finding that the change removes.
    private static List<Finding> added(List<Finding> before, List<Finding> after) {
        FindingChanges changes = FindingChanges.between(before, after);
        List<Finding> added = new ArrayList<>(changes.added());
        for (Finding removed : changes.removed()) {
            added.removeIf(finding -> finding.rule().equals(removed.rule()) && finding.severity().compareTo(removed.severity()) >= 0
                    && (finding.subjects().equals(removed.subjects()) || !Collections.disjoint(finding.subjects(), removed.subjects())));
        }
        return added;
    }

    private static List<Finding> grave(List<Finding> findings) {
        return findings.stream().filter(each -> each.severity() == Severity.ERROR || !Collections.disjoint(each.traits(), UNFENCED))
                .toList();
    }

    private static List<Finding> wrongTargets(List<Finding> findings) {
        return findings.stream().filter(finding -> finding.has(Trait.WRONG_TARGET)).toList();
    }

    private static Price price(Kind kind, String consequence, Finding finding) {
        return new Price(kind, "%s (%s): %s".formatted(consequence, finding.rule(), finding.message()), Optional.of(finding));
    }
}
