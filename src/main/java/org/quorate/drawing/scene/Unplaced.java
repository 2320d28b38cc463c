package org.quorate.drawing.scene;

import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.drawing.shape.Token;
import org.quorate.layout.Box;
import org.quorate.model.Resource;
import org.quorate.simulate.DisabledResources;

/// Tells why the boxes in the tray run nowhere. A disabled resource is no fault.
public final class Unplaced {

    private final Facts facts;
    private final Directory directory;

    Unplaced(Facts facts, Directory directory) {
        this.facts = facts;
        this.directory = directory;
    }

    public boolean isDisabled(Box box) {
        return resource(box).filter(DisabledResources.of(facts)::contains).isPresent();
    }

    public boolean hasOnlyDisabled(Box tray) {
        return !tray.children().isEmpty() && tray.children().stream().allMatch(this::isDisabled);
    }

    public String heading(Box tray) {
        return hasOnlyDisabled(tray) ? "Disabled" : "Not placed";
    }

    public String remark(Box tray) {
        if (hasOnlyDisabled(tray)) {
            return "resources with target-role=Stopped";
        }
        return "resources that the cluster would not start on any node"
                + (tray.children().stream().anyMatch(this::isDisabled) ? "; those with a grey border are disabled" : "");
    }

    public Token border(Box box) {
        return isDisabled(box) ? Token.SERVICE_LINE : Token.WARNING;
    }

    /// Returns the note beside the name of a box.
    public String note(Box box) {
        if (isDisabled(box)) {
            return "disabled";
        }
        return resource(box).flatMap(each -> DisabledResources.of(facts).neededBy(each.name())).isPresent() ? "needs disabled" : "no node";
    }

    private Optional<Resource> resource(Box box) {
        return box.id().element().flatMap(id -> facts.topology().find(id, Resource.class).or(() -> directory.maker(id)));
    }
}
