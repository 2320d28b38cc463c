package org.quorate.simulate.whatif.playback;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Element;
import org.quorate.simulate.StartState;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.CrmMon;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.playback.Snapshot.Progress;
import org.quorate.simulate.whatif.playback.Snapshot.Run;
import org.quorate.simulate.whatif.playback.Snapshot.Target;

/// What `crm_mon` prints at a moment of what happens: what nobody has noticed stands there as if it ran.
public final class MomentStatus {

    private final Snapshot snapshot;
    private final ClusterState after;

    private MomentStatus(Snapshot snapshot) {
        this.snapshot = snapshot;
        after = snapshot.outcome().after().running();
    }

    /// Takes a while: before the first events are noticed it is asked how the cluster has started.
    public static List<CrmMon.Line> of(Snapshot snapshot) {
        MomentStatus status = new MomentStatus(snapshot);
        return CrmMon.of(status.after.problem(), status.present());
    }

    private CrmMon.Present present() {
        if (snapshot.isSettled()) {
            return CrmMon.present(after);
        }
        ClusterState before =
                snapshot.past().isEmpty() ? start(snapshot, after) : snapshot.past().getLast().after().running();
        CrmMon.Present now = CrmMon
                .present(snapshot.isNoticed() ? before.losing(targets(false)).without(targets(true)).quorate(after.hasQuorum()) : before);
        Map<String, CrmMon.Standing> nodes = new LinkedHashMap<>(now.nodes());
        Map<String, CrmMon.Doing> resources = new LinkedHashMap<>(now.resources());
        for (Run run : snapshot.runs()) {
            Fate fate = run.fate();
            if (run.progress() == Progress.STARTING && fate.turn() != Turn.PROMOTED && fate.turn() != Turn.DEMOTED
                    && fate.turn() != Turn.MIGRATED) {
                fate.to().ifPresent(node -> resources.put(fate.instance(), new CrmMon.Doing(node, false, true)));
            } else if (run.progress() == Progress.SETTLED && fate.turn() != Turn.KEPT) {
                run.place().ifPresentOrElse(node -> {
                    resources.put(fate.instance(), new CrmMon.Doing(node, fate.role().after(), false));
                    guest(fate).ifPresent(guest -> nodes.put(guest, CrmMon.Standing.ONLINE));
                }, () -> {
                    if (fate.turn() != Turn.BLOCKED) {
                        resources.remove(fate.instance());
                    }
                });
            }
        }
        return new CrmMon.Present(now.quorate(), nodes, resources);
    }

    /// @param done whether they have been fenced, or are still to be
    private List<String> targets(boolean done) {
        List<String> names = new ArrayList<>(snapshot.targets().stream().filter(target -> target.progress() != Progress.UNNOTICED)
                .filter(target -> done == (target.progress() == Progress.SETTLED && target.fencing().possible())).map(Target::fencing)
                .map(FencingOutcome::node).toList());
        if (done) {
            snapshot.outcome().after().down().stream()
                    .filter(name -> snapshot.targets().stream().noneMatch(target -> target.fencing().node().equals(name)))
                    .forEach(names::add);
        }
        return names;
    }

    /// the guest node that a VM brings
    private Optional<String> guest(Fate fate) {
        return snapshot.facts().nodes().of(Node.Kind.GUEST)
                .filter(node -> snapshot.facts().topology().find(node.element()).map(Element::name).filter(fate.instance()::equals)
                        .isPresent())
                .map(Node::name).findFirst();
    }

    private static ClusterState start(Snapshot snapshot, ClusterState after) {
        return StartState.of(snapshot.facts()).imported().map(live -> live.start().state())
                .orElseGet(() -> ClusterState.settled(after.problem()));
    }
}
