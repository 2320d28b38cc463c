package org.quorate.drawing.look;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.drawing.scene.Directory;
import org.quorate.drawing.scene.FeedLetter;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Token;
import org.quorate.layout.Placed;
import org.quorate.model.ElementId;
import org.quorate.model.Pdu;
import org.quorate.model.PowerFeed;

/// Power distribution units at the foot of a rack.
public final class PduLook implements Look {

    private final Scene scene;
    private final Directory directory;
    private final BoxNames names;

    public PduLook(Scene scene, Directory directory, BoxNames names) {
        this.scene = scene;
        this.directory = directory;
        this.names = names;
    }

    @Override
    public void draw(Placed placed, Pen pen) {
        ElementId id = placed.id().element().orElseThrow();
        scene.topology().find(id, Pdu.class).ifPresent(pdu -> pdu(pdu, placed, pen));
    }

    private void pdu(Pdu pdu, Placed placed, Pen pen) {
        Optional<PowerFeed> feed = directory.feed(pdu.feed());
        double right = pen.right() - CardPorts.room(placed) - 6;
        pen.ground(Token.SERVICE, Token.SERVICE_LINE);
        FeedLetter.of(feed).draw(5, 4, 18, pen.height() - 8, pen);
        double left = 30;
        if (feed.filter(PowerFeed::ups).isPresent()) {
            pen.icon(left - 2, 6, 12, Icon.PLUG, Token.POWER);
            left += 14;
        }
        double x = names.write(placed, left, 16, Font.text(10.5, Weight.SEMI_BOLD), right, pen);
        List<String> supply = new ArrayList<>(List.of(feed.map(_ -> "feed " + FeedLetter.of(feed).text()).orElse("feed unknown")));
        pdu.amperes().ifPresent(amperes -> supply.add(amperes + " A"));
        pen.parts(x + 8, 16, supply, Font.text(10.5, Weight.REGULAR), Token.MUTED, right);
    }
}
