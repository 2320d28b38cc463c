package org.quorate.compose.consequences;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.quorate.compose.RemotePlatforms;
import org.quorate.compose.addresses.UnitAddresses;
import org.quorate.compose.drop.NeededType;
import org.quorate.compose.naming.GeneratedValues;
import org.quorate.compose.naming.NameChanges;
import org.quorate.compose.naming.Naming;
import org.quorate.compose.services.AgentPaths;
import org.quorate.model.Constraint;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.model.edit.DirectCabling;
import org.quorate.model.edit.Edit;
import org.quorate.model.edit.EditPath;
import org.quorate.simulate.ids.DeniedPasswords;

/// Adds to an edit everything that follows from it. Each edit takes an [EditPath] from here, so no editor has to.
public final class Consequences {

    /// The path of a design whose objects may all be deployed, and whose file has no short forms.
    public static final EditPath PLAIN = path(_ -> false, UnaryOperator.identity());

    private Consequences() {
    }

    /// Returns the path that calls [#added] with these arguments.
    public static EditPath path(Predicate<ElementId> isNew, UnaryOperator<Edit> shortForms) {
        return (edit, before) -> added(edit, before, isNew, shortForms);
    }

    /// Returns the edit with its consequences, for one design.
    ///
    /// @param isNew      whether an object cannot be deployed yet, so that the values derived from its name may change
    /// @param shortForms adds what follows from the short forms of the design's file, such as a fence device for each host
    /// @throws RefusedEdit if the addresses of a network do not fit into its new subnet, or if a reference cannot keep its meaning
    public static Edit added(Edit edit, Design before, Predicate<ElementId> isNew, UnaryOperator<Edit> shortForms) {
        Design edited = edit.apply(before);
        Edit done = new Edit(edit.label(), edit.mergeKey(), _ -> edited, edit.assumed());
        if (edited.topology() == before.topology()) {
            return done;
        }
        Edit moved = NewSubnet.completed(done, before);
        Edit completed = changesAgent(before.topology(), edited.topology()) ? ofAgents(moved) : moved;
        completed = completed.completed(RemotePlatforms::withoutEmptied).completed((_, after) -> DirectCabling.withoutLooseEnds(after))
                .completed(SharedBmcPorts::follow);
        completed = UnitAddresses.keptTogether(completed);
        completed = Naming.keptDescriptive(completed, changedConstraints(before.topology(), edited.topology(), isNew));
        Design followed = completed.apply(before);
        Edit linked = new Edit(edit.label(), edit.mergeKey(), _ -> followed, moved.assumed()).then(NewLinks.added(before, followed))
                .then(PeerStorage.added(before.topology(), followed.topology()));
        Edit whole = unlessBroken(shortForms.apply(GeneratedValues.followingInNew(before, linked, isNew)), before);
        return DeniedPasswords.followed(before.topology(), whole.apply(before).topology()).map(whole::then).orElse(whole);
    }

    private static Edit unlessBroken(Edit edit, Design before) {
        Edit whole = edit.precomputed(before);
        Optional<NameChanges> names = NameChanges.between(before.topology(), whole.apply(before).topology());
        Optional<String> objection = names.flatMap(changes -> changes.objection("This edit"));
        if (objection.isPresent()) {
            throw new RefusedEdit(objection.get() + ".");
        }
        return whole.assuming(names.map(NameChanges::keptParameters).orElse(List.of()));
    }

    /// Adds only the type and paths that an agent needs. An edit that creates services from agent names needs this, and a copy does not.
    public static Edit ofAgents(Edit edit) {
        return edit.completed(NeededType::complete).completed(AgentPaths::complete);
    }

    private static boolean changesAgent(Topology before, Topology after) {
        return after.all(Primitive.class)
                .anyMatch(now -> !before.find(now.id(), Primitive.class).orElse(now).agent().equals(now.agent()));
    }

    private static List<ElementId> changedConstraints(Topology before, Topology after, Predicate<ElementId> isNew) {
        return before.all(Constraint.class).filter(old -> !after.find(old.id()).equals(Optional.of(old))).map(Constraint::id)
                .filter(isNew).toList();
    }
}
