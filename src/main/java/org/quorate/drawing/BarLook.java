package org.quorate.drawing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.drawing.Font.Weight;
import org.quorate.layout.Box;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Network;
import org.quorate.model.Pdu;
import org.quorate.model.PowerFeed;
import org.quorate.model.Switch;

/// Networks across what they serve, and power distribution units at the foot of a rack.
final class BarLook implements Look {

    private static final double SPLIT = 8;
    /// beside the name of a power distribution unit, in pixels
    private static final double LEAST_ROOM = 3.05;

    private final Scene scene;
    private final Directory directory;
    private final Map<Integer, String> widest = new ConcurrentHashMap<>();

    BarLook(Scene scene, Directory directory) {
        this.scene = scene;
        this.directory = directory;
    }

    @Override
    public void draw(Placed placed, Pen pen) {
        ElementId id = placed.id().element().orElseThrow();
        if (placed.kind() == Box.Kind.PDU) {
            scene.topology().find(id, Pdu.class).ifPresent(pdu -> pdu(pdu, placed, pen));
        } else {
            scene.topology().find(id, Network.class).ifPresent(network -> network(network, switches(placed), pen));
        }
    }

    static Token color(Network network) {
        return switch (network.purpose()) {
            case CLUSTER -> Token.CLUSTER_NET;
            case MANAGEMENT -> Token.MGMT;
            case STORAGE -> Token.STORAGE;
            case SERVICE -> Token.LOCATION;
        };
    }

    private List<Switch> switches(Placed bar) {
        return new NetworkBars(scene.arrangement()).switches(bar, scene.topology());
    }

    /// One bar, or one for each of its switches.
    private void network(Network network, List<Switch> switches, Pen pen) {
        if (!isSplit(switches, pen.width(), pen.view())) {
            String names = switches.stream().map(this::withUplinks).collect(Collectors.joining(", "));
            segment(network, 0, pen.width(), details(network, names), pen);
            return;
        }
        double width = (pen.width() - SPLIT * (switches.size() - 1)) / switches.size();
        for (int i = 0; i < switches.size(); i++) {
            segment(network, i * (width + SPLIT), width, details(network, withUplinks(switches.get(i))), pen);
        }
    }

    private static boolean isSplit(List<Switch> switches, double width, View view) {
        return view.isFull() && switches.size() > 1 && width > switches.size() * 160;
    }

    /// The part of a bar that shows a switch, or else the whole bar.
    Rect bounds(Placed bar, ElementId device, View view) {
        int index = switches(bar).stream().map(Switch::id).toList().indexOf(device);
        List<Rect> parts = parts(bar, view);
        return index >= 0 && index < parts.size() ? parts.get(index) : bar.bounds();
    }

    List<Rect> parts(Placed bar, View view) {
        List<Switch> switches = switches(bar);
        Rect all = bar.bounds();
        int count = isSplit(switches, all.width(), view) ? switches.size() : 1;
        double pitch = (all.width() + SPLIT) / count;
        return IntStream.range(0, count).mapToObj(i -> new Rect(all.x() + i * pitch, all.y(), pitch - SPLIT, all.height())).toList();
    }

    private String withUplinks(Switch device) {
        String uplinks = device.uplinks().stream().flatMap(id -> scene.topology().find(id).stream()).map(Element::name)
                .collect(Collectors.joining(" + "));
        return uplinks.isEmpty() ? device.name() : device.name() + " → " + uplinks;
    }

    private static List<String> details(Network network, String switches) {
        List<String> parts = new ArrayList<>();
        network.subnet().ifPresent(parts::add);
        if (!switches.isEmpty()) {
            parts.add(switches);
        }
        return parts;
    }

    private void segment(Network network, double x, double width, List<String> details, Pen pen) {
        Token color = color(network);
        if (isLine(pen)) {
            pen.fill(x, 0, width, pen.height(), color);
            return;
        }
        boolean upper = directory.ring(network.id()).filter(ring -> ring > 0).isEmpty();
        double strong = pen.px(pen.view().zoom() >= 1 ? 3 : 2);
        pen.fill(x, 0, width, pen.height(), Token.SERVICE);
        pen.frame(x, 0, width, pen.height(), color, 1);
        pen.fill(x, upper ? 0 : pen.height() - strong, width, strong, color);
        double baseline = pen.height() / 2 + 3.8 + (upper ? 0.5 : -0.5);
        double left = x + 8;
        if (pen.view().isFull()) {
            pen.icon(left, 3 + (upper ? 1 : -1), 12, Icon.NETWORK, color);
            left += 18;
        }
        double right = x + width - (x + width == pen.width() ? pen.width() - pen.right() : 0) - 6;
        double end = pen.text(left, baseline, network.name(), Font.text(pen.view().isFull() ? 10.5 : 10, Weight.SEMI_BOLD), Token.INK, right);
        if (end == x + 8) {
            pen.icon(end, pen.height() / 2 - 5, 10, Icon.NETWORK, color);
        }
        pen.parts(end + 8, baseline, details, Font.text(pen.view().isFull() ? 10.5 : 10, Weight.REGULAR), Token.MUTED, right);
    }

    /// Whether a bar is too low for a name.
    private static boolean isLine(Pen pen) {
        return !pen.view().isFull() && pen.height() < Pixels.LINE - 2;
    }

    /// The names in the same rack: all there look alike.
    private List<String> names(Placed placed) {
        return scene.seen(View.at(1)).beside(placed).stream().filter(other -> other.kind() == Box.Kind.PDU)
                .flatMap(other -> other.id().element().flatMap(scene.topology()::find).map(Element::name).stream()).toList();
    }

    /// The widest name with as many letters in any rack, so that racks which are alike look alike.
    private String widest(String name, Font font, Pen pen) {
        return widest.computeIfAbsent(name.length(), length -> scene.topology().all(Pdu.class).map(Pdu::name)
                .filter(other -> other.length() == length).max(Comparator.comparingDouble(other -> pen.textWidth(other, font))).orElse(name));
    }

    /// What is left beside the widest of some names and its bar.
    private static double room(Stream<String> names, Font font, Pen pen) {
        return pen.right() - 3 - names.mapToDouble(name -> pen.textWidth(name, font)).max().orElse(0);
    }

    /// Without the words with which all begin: "…a1" of pdu-a1 and pdu-a2.
    private static UnaryOperator<String> shortening(List<String> names) {
        String first = names.isEmpty() ? "" : names.getFirst();
        int common = IntStream.range(1, first.length()).filter(end -> !Character.isLetterOrDigit(first.charAt(end - 1))
                && names.stream().allMatch(name -> name.length() > end && name.regionMatches(0, first, 0, end))).max().orElse(0);
        return name -> common == 0 || !name.regionMatches(0, first, 0, common) ? name : "…" + name.substring(common);
    }

    private void pdu(Pdu pdu, Placed placed, Pen pen) {
        Optional<PowerFeed> feed = directory.feed(pdu.feed());
        Token color = feed.isEmpty() ? Token.HOST_LINE : Directory.color(feed);
        if (isLine(pen)) {
            pen.fill(0, 0, pen.width(), pen.height(), color);
            return;
        }
        pen.ground(Token.SERVICE, color);
        if (pen.view().isFull()) {
            full(pdu, feed, color, pen);
            return;
        }
        Font font = Font.text(10, Weight.MEDIUM);
        List<String> names = names(placed);
        UnaryOperator<String> written = room(names.stream().map(name -> widest(name, font, pen)), font, pen) < LEAST_ROOM ? shortening(names) : UnaryOperator.identity();
        double room = room(names.stream().map(written), font, pen);
        if (room < LEAST_ROOM) {
            pen.fill(1, 1, pen.width() - 2, pen.height() - 2, color);
            if (pen.right() >= 10) {
                pen.textMiddle(pen.right() / 2, pen.height() / 2 + 3.8, Directory.letter(feed), Font.text(10.5, Weight.BOLD), Token.HOST);
            }
        } else if (room < 20) {
            double bar = room < 6 ? 2 : 3;
            pen.bar(bar, color);
            pen.text(Math.min(6, (bar + 1 + room) / 2), pen.height() / 2 + 3.7, written.apply(pdu.name()), font, Token.INK, pen.right());
        } else {
            pen.block(0, 0, 16, pen.height(), color, Directory.letter(feed), 10.5, Token.HOST);
            pen.text(20, pen.height() / 2 + 3.7, written.apply(pdu.name()), font, Token.INK, pen.right() - 2);
        }
    }

    private static void full(Pdu pdu, Optional<PowerFeed> feed, Token color, Pen pen) {
        pen.block(0, 0, 22, pen.height(), color, Directory.letter(feed), 10.5, Token.HOST);
        double left = 30;
        if (feed.filter(PowerFeed::ups).isPresent()) {
            pen.icon(left - 2, 3, 12, Icon.PLUG, color);
            left += 14;
        }
        double x = pen.text(left, 13, pdu.name(), Font.text(10.5, Weight.SEMI_BOLD), Token.INK, pen.right() - 6);
        List<String> supply = new ArrayList<>(List.of(feed.map(_ -> "feed " + Directory.letter(feed)).orElse("feed unknown")));
        pdu.amperes().ifPresent(amperes -> supply.add(amperes + " A"));
        pen.parts(x + 8, 13, supply, Font.text(10.5, Weight.REGULAR), Token.MUTED, pen.right() - 6);
    }
}
