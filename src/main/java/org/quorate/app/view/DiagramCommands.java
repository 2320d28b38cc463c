package org.quorate.app.view;

import java.util.Set;
import java.util.stream.Stream;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.action.Handler;
import org.quorate.app.action.Topic;
import org.quorate.app.view.canvas.Lens;

/// Replaces the zoom and legend commands of Hardware while a diagram is shown, and disables manual layout.
public record DiagramCommands(DiagramView<?> view, Actions actions) {

    /// @param arranging the layout commands that work in the view
    public void bind(Set<Command> arranging) {
        Lens lens = view.lens();
        replace(Command.ZOOM_IN, Handler.always(() -> lens.step(true)));
        replace(Command.ZOOM_OUT, Handler.always(() -> lens.step(false)));
        replace(Command.ZOOM_100, Handler.always(() -> lens.zoomTo(1)));
        replace(Command.FIT, Handler.always(lens::fit));
        replace(Command.FIT_SELECTION, Handler.when(() -> !view.model().selection().isEmpty(), view::fitSelection));
        replace(Command.LEGEND, Handler.toggle(view::hasLegend, () -> view.setLegend(!view.hasLegend())));
        Stream.concat(Stream.of(Command.GRID, Command.MINIMAP),
                Stream.of(Command.values()).filter(command -> command.topic() == Topic.ARRANGE))
                .filter(command -> !arranging.contains(command)).forEach(command -> replace(command, Handler.when(() -> false, () -> {})));
    }

    public void replace(Command command, Handler handler) {
        actions.replaceWhile(view.model()::isActive, command, handler);
    }
}
