package org.quorate.drawing.scene;

import java.util.Locale;
import java.util.Optional;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Token;
import org.quorate.model.PowerFeed;

/// The sign of a power feed: a grey letter. Feeds alternate between a filled and an outlined square, so they differ without colour.
public record FeedLetter(String text) {

    public static final FeedLetter UNKNOWN = new FeedLetter("?");

    private static final double SIZE = 10.5;

    /// Takes the last character of the feed's letter, or of its name if it has none.
    public static FeedLetter of(Optional<PowerFeed> feed) {
        String name = feed.map(present -> present.letter().orElse(present.name()).strip()).orElse("");
        return name.isEmpty() ? UNKNOWN
                : new FeedLetter(name.substring(name.offsetByCodePoints(name.length(), -1)).toUpperCase(Locale.ROOT));
    }

    /// Whether it looks like feed A, whose square is filled and whose lines are solid.
    public boolean isFilled() {
        return !equals(UNKNOWN) && text.charAt(0) % 2 == 1;
    }

    public void draw(double x, double y, double width, double height, Pen pen) {
        if (isFilled()) {
            pen.block(x, y, width, height, Token.POWER, text, SIZE, Token.HOST);
        } else {
            pen.outlined(x, y, width, height, equals(UNKNOWN) ? Token.DIM : Token.POWER, text, SIZE, Token.MUTED);
        }
    }
}
