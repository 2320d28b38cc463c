package org.quorate.drawing.state;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.hardware.Part;
import org.quorate.layout.BoxId;
import org.quorate.layout.Cable;
import org.quorate.layout.CableChanges;
import org.quorate.layout.Lead;
import org.quorate.layout.cables.CableLine;
import org.quorate.model.SiteCable;
import org.quorate.model.SiteCables;
import org.quorate.model.Topology;

/// Gives each line of cables its state in a what-if or comparison.
///
/// @param down the parts that do not work
/// @param cut  the cables between sites among them
public record CableStates(Set<Part> down, List<SiteCable> cut, CableChanges changes) {

    public static CableStates of(Topology topology, Set<Part> down, CableChanges changes) {
        List<SiteCable> cables = down.isEmpty() ? List.of() : SiteCables.of(topology).all();
        return new CableStates(down, cables.stream().filter(each -> down.contains(Part.cable(each.first().id(), each.number()))).toList(),
                changes);
    }

    public CableState of(Lead lead) {
        CableState state = inWhatIf(lead);
        return state == CableState.NORMAL ? inComparison(lead) : state;
    }

    /// A trunk has the state of its switch.
    public CableState of(CableLine line) {
        if (line.kind() != CableLine.Kind.TRUNK) {
            return of(line.lead());
        }
        boolean isDown = line.lead().to().flatMap(BoxId::element).map(Part::of).filter(down::contains).isPresent();
        boolean isRemoved = line.lead().to().flatMap(BoxId::element).filter(changes.removedTargets()::contains).isPresent();
        return isDown ? CableState.DOWN : isRemoved ? CableState.REMOVED : CableState.NORMAL;
    }

    private CableState inWhatIf(Lead lead) {
        if (down.isEmpty()) {
            return CableState.NORMAL;
        }
        long count = lead.cables().stream().filter(this::isDown).count();
        if (count < lead.cables().size()) {
            return count == 0 ? CableState.NORMAL : CableState.PARTLY_DOWN;
        }
        Cable first = lead.cables().getFirst();
        boolean hasOtherCause = down.contains(Part.of(first.from().element())) || isCutOff(first);
        return count == 1 && !hasOtherCause ? CableState.FAILED : CableState.DOWN;
    }

    /// A BMC outlives its host.
    private boolean isDown(Cable cable) {
        boolean isCardDown = cable.from().aspect() != Part.Aspect.CONTROLLER && down.contains(Part.of(cable.from().element()));
        boolean isCut = cable.to().filter(to -> cut.stream().anyMatch(each -> each.joins(cable.from().element(), to))).isPresent();
        return isCardDown || isCut || cable.ends().stream().anyMatch(down::contains) || isCutOff(cable);
    }

    private boolean isCutOff(Cable cable) {
        return Stream.concat(cable.network().stream(), cable.to().stream()).map(Part::of).anyMatch(down::contains);
    }

    private CableState inComparison(Lead lead) {
        if (changes.isEmpty()) {
            return CableState.NORMAL;
        }
        List<CableState> states = lead.cables().stream().map(this::of).distinct().toList();
        return states.size() == 1 ? states.getFirst() : CableState.CHANGED;
    }

    private CableState of(Cable cable) {
        if (changes.removed().contains(cable)) {
            return CableState.REMOVED;
        }
        return changes.moved().contains(cable) ? CableState.MOVED : changes.added().contains(cable) ? CableState.ADDED : CableState.NORMAL;
    }
}
