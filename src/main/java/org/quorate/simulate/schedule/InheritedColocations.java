package org.quorate.simulate.schedule;

import java.util.ArrayList;
import java.util.List;

/// Collects the colocations of a resource and those that it inherits from its group, clone or bundle, for [CurrentPlacement].
///
/// Source: Pacemaker 3.0.0, the `this_with_colocations` and `with_this_colocations` methods in lib/pacemaker
enum InheritedColocations {
    /// A group follows its primaries through its first member.
    AS_DEPENDENT,
    /// The dependents of a group reach it through its last member.
    AS_PRIMARY;

    List<Colocation> of(Rsc rsc) {
        if (rsc.parent == null && !rsc.isGroup()) {
            return own(rsc);
        }
        List<Colocation> found = new ArrayList<>();
        collect(rsc, rsc, found);
        return found;
    }

    private void collect(Rsc owner, Rsc heir, List<Colocation> found) {
        if (owner != heir && !inherits(heir, owner)) {
            if (this == AS_DEPENDENT && owner.isGroup()
                    && owner.children.stream().takeWhile(member -> member != heir).anyMatch(member -> !member.managed)) {
                own(owner).stream().filter(each -> each.score() == Scores.INFINITY).forEach(each -> insert(found, each));
            }
            return;
        }
        insertAll(found, own(owner));
        if (owner.parent != null) {
            collect(owner.parent, heir, found);
        }
        if (owner.isGroup() && owner.item.collocated) {
            for (Rsc member : owner.children) {
                for (Colocation colocation : own(member)) {
                    if (member != heir && colocation.isExplicit()) {
                        insert(found, colocation);
                    }
                }
            }
        }
    }

    private boolean inherits(Rsc heir, Rsc owner) {
        return switch (owner.item.variant) {
            case GROUP -> heir == (this == AS_DEPENDENT ? owner.children.getFirst() : owner.last());
            case BUNDLE -> owner.item.replicas.stream().anyMatch(replica -> replica.container() == heir.item);
            case CLONE, PRIMITIVE -> true;
        };
    }

    /// When Pacemaker joins two lists, it inserts the first added colocation once for each added one. Placement shows that.
    private void insertAll(List<Colocation> found, List<Colocation> added) {
        if (found.isEmpty()) {
            found.addAll(added);
        } else {
            added.forEach(_ -> insert(found, added.getFirst()));
        }
    }

    private void insert(List<Colocation> found, Colocation added) {
        if (this == AS_DEPENDENT) {
            Colocation.addThisWith(found, added);
        } else {
            Colocation.addWithThis(found, added);
        }
    }

    private List<Colocation> own(Rsc rsc) {
        return this == AS_DEPENDENT ? rsc.thisWith : rsc.withThis;
    }
}
