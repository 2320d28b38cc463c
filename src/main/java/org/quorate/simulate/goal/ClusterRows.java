package org.quorate.simulate.goal;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.availability.FenceAvailability;
import org.quorate.analysis.fencing.effect.FenceEffects;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.votes.Votes;
import org.quorate.model.ElementId;
import org.quorate.model.FailureKind;
import org.quorate.model.PlaceTree;
import org.quorate.model.SiteLink;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.text.Count;

/// Provides the texts of the matrix that belong to no service: the column headings, and the rows on quorum and fencing.
public record ClusterRows(Facts facts) {

    private static final Entry NOTHING = new Entry("–", "");

    /// The two lines of a heading or cell. The second can be empty.
    public record Entry(String value, String detail) {
    }

    /// Returns the lines of a service's cell in a table that has no other place for the verdict.
    public static Entry entry(GoalCell cell) {
        return new Entry(cell.value(), cell.isConditional() ? "Met if…" : cell.tightMargin().map(SpareTime::text).orElseGet(cell::detail));
    }

    /// Returns the kind and the number of its failures: `Network`, `9 parts`.
    public Entry heading(GoalColumn column) {
        int count = column.failures().size();
        String extent = switch (column.kind()) {
            case CRASH -> "VM or process";
            case HOST, RACK -> String.valueOf(count);
            case NETWORK, POWER, STORAGE -> Count.of(count, "part");
            case RETURN -> Count.of(count, "host");
            case COLD_START -> count > 1 ? "all, or all but 1" : "all nodes";
            case SITE -> sites(column);
            case NODES -> "%d at once".formatted(facts.topology().intentions().survive().orElse(1));
        };
        return new Entry(column.kind().label(), count == 0 ? "none" : extent);
    }

    private String sites(GoalColumn column) {
        long links = column.failures().stream().filter(failure -> failure.parts().stream().anyMatch(this::isSiteLink)).count();
        long sites = column.failures().size() - links;
        return links == 0 ? String.valueOf(sites) : Count.of(sites, "site") + ", " + Count.of(links, "link");
    }

    private boolean isSiteLink(Part part) {
        return part.aspect() == Part.Aspect.CABLE || facts.topology().find(part.element(), SiteLink.class).isPresent();
    }

    public Entry quorumHeading() {
        if (!facts.origins().corosync()) {
            return new Entry("Quorum", "assumed: no corosync.conf");
        }
        Votes votes = facts.votes();
        return new Entry("Quorum", "%s, %d required".formatted(Count.of(votes.expected(), "vote"), votes.quorum()));
    }

    /// Returns `Kept`, or `Lost` with a failure that causes it. The row is for a cluster without maintenance.
    public Entry quorum(GoalColumn column, GoalMatrix matrix) {
        List<GoalFailure> lost = column.withoutQuorum();
        if (lost.isEmpty()) {
            boolean isAssumed = !column.quorumInDoubt().isEmpty();
            String limit = isRequiredDuringMaintenance(matrix, column.kind()) ? "if all nodes run" : isAssumed ? "as assumed" : "";
            return column.failures().isEmpty() ? NOTHING : new Entry("Kept", limit);
        }
        return new Entry("Lost", lost.getFirst().label() + (lost.size() > 1 ? ", %d more".formatted(lost.size() - 1) : ""));
    }

    /// Whether cells of a column also include failures during maintenance.
    public static boolean isRequiredDuringMaintenance(GoalMatrix matrix, FailureKind kind) {
        return matrix.cells().stream().filter(cell -> cell.kind() == kind)
                .flatMap(cell -> Stream.concat(cell.requirement().stream(), cell.misses().stream().map(GoalMiss::requirement)))
                .anyMatch(Requirement::duringMaintenance);
    }

    public Entry fencingHeading() {
        return new Entry("Fencing", "highest level needed");
    }

    /// Returns the level and its method, or `Not fenced` with a node that cannot be fenced or with the lack of quorum. If the whole
    /// cluster is lost, it names the cause.
    public Entry fencing(GoalColumn column) {
        if (column.withoutQuorumToFence().isPresent()) {
            return new Entry("Not fenced", "no quorum");
        }
        Optional<GoalFailure> total = column.withoutNodeToFence();
        if (total.isPresent()) {
            return new Entry("No node left", totalLoss(column.kind(), total.get()));
        }
        boolean losesGuest = column.kind() == FailureKind.CRASH && facts.nodes().of(Node.Kind.GUEST).findAny().isPresent();
        return column.hardestFencing().map(this::fencing).orElse(losesGuest ? new Entry("VM stop", "") : NOTHING);
    }

    private String totalLoss(FailureKind kind, GoalFailure failure) {
        return switch (kind) {
            case SITE, RACK -> (containsAllNodes(failure) ? "all in " : "all need ") + failure.label();
            case HOST, POWER, STORAGE, NETWORK -> "all need " + failure.label();
            case CRASH, NODES, RETURN, COLD_START -> failure.label();
        };
    }

    /// Whether every cluster node is located in a failed place. Others can fail with it through their power or storage.
    public boolean containsAllNodes(GoalFailure failure) {
        List<ElementId> failed = failure.parts().stream().filter(part -> part.aspect() == Part.Aspect.WHOLE).map(Part::element).toList();
        return facts.nodes().clusterNodes().stream().allMatch(node -> isIn(node.machine(), failed));
    }

    private boolean isIn(Optional<ElementId> element, List<ElementId> places) {
        PlaceTree tree = PlaceTree.of(facts.topology());
        return element.isPresent() && places.stream().anyMatch(place -> tree.isIn(element.get(), place));
    }

    private Entry fencing(FencingOutcome outcome) {
        boolean misses = facts.nodes().find(outcome.node()).flatMap(node -> FenceEffects.of(facts).miss(node, outcome.devices()))
                .isPresent();
        if (!outcome.possible() || misses) {
            return new Entry("Not fenced", outcome.node());
        }
        String method = outcome.devices().stream().flatMap(name -> facts.fencing().device(name).stream()).map(ClusterRows::method)
                .distinct().collect(Collectors.joining(", "));
        if (method.isEmpty()) {
            method = "watchdog";
        }
        boolean isCertain = facts.nodes().find(outcome.node()).filter(node -> node.kind() != Node.Kind.GUEST)
                .map(node -> FenceAvailability.of(facts).canCertainlyFence(node, FaultTree.of(facts).outage(List.of()))).orElse(true);
        return new Entry(outcome.level().map("Level %d"::formatted).orElse(isCertain ? "Fenced" : "Assumed"), method);
    }

    private static String method(FenceDevice device) {
        return switch (device.agent()) {
            case CONTROLLER -> "BMC";
            case OUTLET -> "PDU";
            case SBD -> "SBD";
            case FABRIC -> "storage";
            case CHASSIS, HYPERVISOR, WATCHDOG, KDUMP -> device.agent().name().toLowerCase(Locale.ROOT);
            case SOFTWARE, PRETENCE, OTHER -> device.name();
        };
    }
}
