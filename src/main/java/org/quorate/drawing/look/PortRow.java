package org.quorate.drawing.look;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.drawing.scene.Directory;
import org.quorate.drawing.scene.FeedLetter;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Pixels;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.state.Standings;
import org.quorate.layout.Box;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.model.Host;
import org.quorate.model.PowerSupply;
import org.quorate.model.VirtualMachine;
import org.quorate.text.MemorySize;

/// The lowest part of a host: power supplies with their feeds, and the memory that its virtual machines take.
final class PortRow {

    private static final double HEIGHT = 15;
    private static final double METER = 54;

    private final Scene scene;
    private final Directory directory;
    /// of each host: the memory of the machines that have come, less that of those that have left
    private final Map<BoxId, Integer> gained = new HashMap<>();
    /// the same for the number of machines without a size
    private final Map<BoxId, Integer> gainedUnsized = new HashMap<>();

    /// @param moves of a what-if
    PortRow(Scene scene, Directory directory, List<Standings.Move> moves) {
        this.scene = scene;
        this.directory = directory;
        for (Standings.Move move : moves.stream().filter(each -> !each.isDrawn()).toList()) {
            int memory = memory(move.from());
            boolean isUnsized = memory == 0 && scene.topology().find(move.from().element(), VirtualMachine.class).isPresent();
            Map<BoxId, Integer> sums = isUnsized ? gainedUnsized : gained;
            int amount = isUnsized ? 1 : memory;
            sums.merge(move.to(), amount, Integer::sum);
            scene.arrangement().find(move.from()).ifPresent(left -> sums.merge(left.parent(), -amount, Integer::sum));
        }
    }

    void draw(Placed placed, Pen pen) {
        placed.id().element().flatMap(id -> scene.topology().find(id, Host.class)).ifPresent(host -> {
            double top = bottom(pen) - HEIGHT;
            double right = pen.width() - placed.box().cabling().width() - 8;
            double left = supplies(host.supplies(), top, pen);
            memory(host, placed.box(), left + 2, right - 6, top, pen);
        });
    }

    private static double bottom(Pen pen) {
        return pen.height() - pen.px(Pixels.BADGE_MARGIN);
    }

    private double supplies(List<PowerSupply> supplies, double top, Pen pen) {
        double x = 12;
        for (PowerSupply supply : supplies) {
            FeedLetter.of(directory.feed(supply.source())).draw(x, top, 20, HEIGHT, pen);
            x += 24;
        }
        return x;
    }

    private int memory(BoxId machine) {
        return scene.topology().find(machine.element(), VirtualMachine.class).flatMap(VirtualMachine::memory).orElse(0);
    }

    private void memory(Host host, Box box, double left, double right, double top, Pen pen) {
        int used = box.children(Box.Kind.VM).mapToInt(vm -> memory(vm.id())).sum() + gained.getOrDefault(box.id(), 0);
        if (host.memory().isEmpty() || host.memory().get() <= 0) {
            return;
        }
        int total = host.memory().get();
        boolean isComplete = box.children(Box.Kind.VM).filter(vm -> memory(vm.id()) == 0).count() + gainedUnsized.getOrDefault(box.id(), 0) <= 0;
        long known = new MemorySize(used).roundedGibibytes();
        String unknown = used == 0 ? "?" : known + "+?";
        String sum = isComplete ? Long.toString(known) : unknown;
        String text = "%s / %d GiB".formatted(sum, new MemorySize(total).roundedGibibytes());
        if (left + METER + 7 + pen.textWidth(text, Font.text(10, Weight.REGULAR)) > right) {
            return;
        }
        pen.frame(left, top + 3, METER, 7, Token.HOST_LINE, 1);
        if (used > 0) {
            pen.fill(left, top + 3, METER * Math.min(1, used / (double) total), 7, used > total ? Token.ERROR : Token.MUTED);
        }
        pen.text(left + METER + 7, bottom(pen) - Math.max(3.8, pen.px(4)), text, Font.text(10, Weight.REGULAR), Token.MUTED, right);
    }
}
