package org.quorate.simulate.whatif.fencing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.unknown.Gap;
import org.quorate.simulate.schedule.NodeNameOrder;
import org.quorate.simulate.whatif.fencing.FencingPlan.Duty;

/// Who waits for whose fencing. Unless several nodes may be fenced at a time, they are fenced in the order of their names, each only when the one
/// before it is done: a node that cannot be fenced keeps all those that come after it from being fenced.
///
/// Source: lib/pacemaker/pcmk_sched_allocate.c (`add_nondc_fencing`); seen on real clusters
public final class FencingOrder {

    private final Fencing fencing;
    private final String pacemaker;

    public FencingOrder(Facts facts) {
        fencing = facts.fencing();
        pacemaker = facts.software().pacemakerLabel();
    }

    public boolean isConcurrent() {
        return fencing.isConcurrent();
    }

    /// What is taken for `concurrent-fencing` where nobody says it and outcomes depend on it: who builds Pacemaker 2 chooses the default.
    ///
    /// Source: Pacemaker 2.1 configure.ac (`--with-concurrent-fencing-default`), rpm/pacemaker.spec.in
    public Optional<Gap> gap(List<List<FencingOutcome>> outcomes) {
        boolean open = fencing.concurrency().isEmpty() && !isConcurrent();
        return open && outcomes.stream().anyMatch(FencingOrder::isInTurn)
                ? Optional.of(new Gap("concurrent-fencing", "false, as in Debian; Pacemaker 2 for RHEL is built with true",
                        "Assumed concurrent-fencing=false, as in Debian (true in RHEL's Pacemaker 2)", Optional.of("false")))
                : Optional.empty();
    }

    /// whether several nodes have to be fenced by others
    private static boolean isInTurn(List<FencingOutcome> fenced) {
        return fenced.stream().filter(each -> !each.isReset()).count() > 1;
    }

    /// How several nodes are fenced, and what says so.
    public String words() {
        String set = fencing.concurrency().map(value -> "concurrent-fencing=" + value)
                .orElseGet(() -> "concurrent-fencing is %s by default in Pacemaker %s%s".formatted(isConcurrent(),
                        pacemaker, fencing.isOfRhel() ? " for RHEL" : ""));
        return (isConcurrent() ? "nodes are fenced in parallel: " : "nodes are fenced one at a time: ") + set;
    }

    /// The duties in the order in which they are carried out, each with the one that it waits for in vain.
    ///
    /// @param known the nodes that were lost before this moment; of the others the cluster nodes are noticed first, so that none of them waits for a remote node
    List<Duty> inTurn(List<Duty> duties, Set<String> known) {
        if (duties.size() < 2 || isConcurrent()) {
            return duties;
        }
        List<Duty> ordered = new ArrayList<>(duties);
        ordered.sort(Comparator.comparing(duty -> duty.target().name(), NodeNameOrder::compare));
        List<Duty> result = new ArrayList<>();
        for (Duty duty : ordered) {
            Optional<Node> before = result.stream().filter(other -> !other.outlook().possible())
                    .filter(other -> isKnownAtOnce(other, known) || !duty.target().isClusterNode()).map(Duty::target).findFirst();
            result.add(before.map(duty::behind).orElse(duty));
        }
        return result;
    }

    /// The scheduler fences a stranded remote node in the same transition as the holder of its connection.
    private static boolean isKnownAtOnce(Duty duty, Set<String> known) {
        return duty.target().isClusterNode() || duty.cause() == FencingPlan.Cause.STRANDED || known.contains(duty.target().name());
    }
}
