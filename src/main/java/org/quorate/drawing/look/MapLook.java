package org.quorate.drawing.look;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.drawing.scene.Directory;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.Ink;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.Token;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;

/// The whole as a picture of some centimetres: each box as an area in the colour of its kind, exactly where it stands, and a square
/// at each finding.
public final class MapLook {

    private static final double MARK_PX = 5;

    private final Scene scene;
    private final Directory directory;

    public MapLook(Scene scene, Directory directory) {
        this.scene = scene;
        this.directory = directory;
    }

    public List<Shape> shapes(double zoom) {
        List<Shape> shapes = new ArrayList<>();
        List<Shape> marks = new ArrayList<>();
        for (Placed placed : scene.arrangement().boxes()) {
            Rect box = placed.bounds();
            if (box.width() * zoom >= 1 && box.height() * zoom >= 1) {
                ground(placed).ifPresent(ink -> shapes.add(new Shape.Fill(box, ink)));
                border(placed).ifPresent(ink -> shapes.add(new Shape.Frame(box, ink, 1)));
            }
            scene.worst(placed.id()).ifPresent(worst -> {
                double size = MARK_PX / zoom;
                marks.add(new Shape.Fill(new Rect(box.right() - size, box.y(), size, size), Badge.color(worst.getKey())));
            });
        }
        shapes.addAll(marks);
        return shapes;
    }

    private Optional<Ink> ground(Placed placed) {
        return switch (placed.kind()) {
            case ROOT, GROUP, SERVICE, FENCE_STRIP, TRAY -> Optional.empty();
            case SITE -> Optional.of(Token.SITE);
            case RACK -> Optional.of(Token.RACK);
            case HOST -> Optional.of(Token.HOST);
            case VM -> Optional.of(RoleLook.of(placed.box(), directory).ink());
            case SWITCH, SITE_LINK -> Optional.of(Token.TRUNK);
            case NETWORK -> Optional.of(directory.colours().of(placed.id().element()));
            case STORAGE -> Optional.of(Token.STORAGE_K);
            case QUORUM_DEVICE -> Optional.of(Token.QDEVICE);
            case PDU -> Optional.of(Token.POWER);
            case FENCE_DEVICE -> Optional.of(Token.FENCE);
            case NOTE -> Optional.of(Token.DIM);
        };
    }

    private Optional<Ink> border(Placed placed) {
        return switch (placed.kind()) {
            case SITE -> Optional.of(Token.SITE_LINE);
            case RACK -> Optional.of(Token.RACK_LINE);
            case HOST -> Optional.of(RoleLook.of(placed.box(), directory).ink());
            case ROOT, VM, GROUP, SERVICE, SWITCH, SITE_LINK, NETWORK, STORAGE, QUORUM_DEVICE, PDU, FENCE_STRIP, FENCE_DEVICE, TRAY, NOTE ->
                    Optional.empty();
        };
    }
}
