package org.quorate.drawing.scene;

import java.util.Optional;
import org.quorate.drawing.shape.Group;
import org.quorate.layout.Box;
import org.quorate.layout.BoxId;
import org.quorate.layout.NetworkBoxes;
import org.quorate.layout.Placed;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Switch;
import org.quorate.model.Term;

/// What things are called for a reader who does not see them.
public final class Captions {

    private final Scene scene;
    private final Directory directory;

    public Captions(Scene scene, Directory directory) {
        this.scene = scene;
        this.directory = directory;
    }

    /// "cluster node node1", "guest node web1", "fence device fence-node1"
    public String of(Placed placed) {
        Optional<ElementId> id = placed.id().element();
        return switch (placed.kind()) {
            case ROOT -> "design";
            case NETWORK -> Term.NETWORK.one() + " " + name(id);
            case SWITCH -> scene.topology().find(id, Switch.class).isPresent() ? Term.SWITCH.one() + " " + name(id)
                    : Term.NETWORK.one() + " " + name(id) + ", " + NetworkBoxes.NO_SWITCHES;
            case SITE_LINK -> "site link " + name(id);
            case SITE -> Term.SITE.one() + " " + name(id);
            case RACK -> Term.RACK.one() + " " + name(id);
            case HOST, VM -> id.map(machine -> directory.role(machine).term()).orElse("") + " " + name(id);
            case GROUP -> Term.GROUP.one() + " " + instance(placed.id());
            case SERVICE -> Term.SERVICE.one() + " " + instance(placed.id());
            case STORAGE -> Term.STORAGE.one() + " " + name(id);
            case QUORUM_DEVICE -> Term.QUORUM_DEVICE.one() + " " + name(id);
            case PDU -> "power distribution unit " + name(id);
            case FENCE_STRIP -> Term.FENCE_DEVICE.many();
            case FENCE_DEVICE -> Term.FENCE_DEVICE.one() + " " + name(id);
            case TRAY -> "not placed";
            case NOTE -> Term.NOTE.one();
        };
    }

    private String instance(BoxId id) {
        return id.part().isEmpty() ? name(id.element()) : id.part();
    }

    private String name(Optional<ElementId> id) {
        return id.flatMap(scene.topology()::find).map(Element::name).orElse("");
    }

    /// Whether the box belongs to the ground on which others stand.
    public static Group.Layer layer(Box.Kind kind) {
        return switch (kind) {
            case ROOT, SITE, RACK -> Group.Layer.GROUND;
            case SWITCH, SITE_LINK, NETWORK, HOST, VM, GROUP, SERVICE, STORAGE, QUORUM_DEVICE, PDU, FENCE_STRIP, FENCE_DEVICE, TRAY, NOTE -> Group.Layer.ELEMENTS;
        };
    }
}
