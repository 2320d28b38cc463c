package org.quorate.app.view.canvas.gesture;

import java.util.List;
import java.util.function.Consumer;
import org.quorate.compose.Offer;
import org.quorate.compose.Repetition;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.model.AgentName;

/// Lets somebody choose between offers.
public interface Chooser {

    /// Asks before anything is done. Nothing happens when nothing is chosen.
    ///
    /// @param x of the canvas' screen
    void choose(List<Offer> offers, double x, double y, Consumer<Offer> then);

    /// Asks for the agent of a service, unless the item offers only one.
    void agent(PaletteItem item, double x, double y, Consumer<AgentName> then);

    /// Asks for a number, and for the way if there are several.
    void count(String question, List<Repetition> ways, double x, double y, Consumer<Offer> then);

    /// The first has been done; another one may take its place.
    ///
    /// @param instead takes back the first and does the other one
    void reconsider(List<Offer> offers, double x, double y, Consumer<Offer> instead);
}
