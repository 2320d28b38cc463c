package org.quorate.drawing.look;

import java.util.Optional;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.drawing.scene.Directory;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Token;
import org.quorate.layout.Box;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Sizes;
import org.quorate.model.Bundle;
import org.quorate.model.Element;
import org.quorate.model.Group;
import org.quorate.model.Primitive;

/// A service: a primitive, a member of a group, an instance of a clone; and the group around its members.
public final class ServiceLook implements Look {

    static final double NAME_INDENT = 28;
    private static final double SIGN = 12;

    private final Scene scene;
    private final Directory directory;
    private final BoxNames names;
    private final Crowns crowns;

    public ServiceLook(Scene scene, Directory directory, BoxNames names, Crowns crowns) {
        this.scene = scene;
        this.directory = directory;
        this.names = names;
        this.crowns = crowns;
    }

    @Override
    public void draw(Placed placed, Pen pen) {
        if (placed.kind() == Box.Kind.GROUP) {
            group(placed, pen);
        } else {
            service(placed, pen);
        }
    }

    private void group(Placed placed, Pen pen) {
        pen.ground(Token.SERVICE, border(placed));
        Element group = element(placed);
        Optional<Bundle> bundle = Optional.of(group).filter(Bundle.class::isInstance).map(Bundle.class::cast);
        pen.icon(9, 4, 14, bundle.isPresent() ? Icon.BUNDLE : Icon.GROUP, Token.SVC);
        double left = signs(group.name(), names.write(placed, NAME_INDENT, 15.2, Font.text(11.5, Weight.SEMI_BOLD), pen.right() - 8, pen), 5, pen);
        pen.textEnd(pen.right() - 8, 14.8, note(placed, pen).orElse(bundle.map(each -> each.container().engine()).orElse("group")),
                Font.text(10, Weight.REGULAR), Token.MUTED, left + 8);
    }

    private void service(Placed placed, Pen pen) {
        Optional<Box> group = scene.arrangement().find(placed.parent()).map(Placed::box).filter(box -> box.kind() == Box.Kind.GROUP);
        boolean numbered = group.flatMap(box -> box.id().element()).flatMap(scene.topology()::find).filter(Bundle.class::isInstance).isEmpty();
        if (group.isPresent()) {
            pen.rule(2, pen.width() - 2, 0, Token.LINE);
        } else {
            pen.ground(Token.SERVICE, border(placed));
        }
        Element element = element(placed);
        if (crowns.isOn(placed, pen.view())) {
            Crowns.draw(8, 5, 16, pen);
        } else if (group.isPresent() && numbered) {
            pen.text(11, 17.2, Integer.toString(group.get().children().indexOf(placed.box()) + 1), Font.text(11.5, Weight.REGULAR), Token.MUTED, 26);
        } else {
            pen.icon(9, 6, 14, icon(element, scene.facts()), Token.SVC);
        }
        double left = names.write(placed, NAME_INDENT, Sizes.SERVICE / 2 + 4.2, Font.text(11.5, Weight.MEDIUM), pen.right() - 8, pen);
        String instance = instance(placed.id());
        if (!instance.isEmpty() && group.isEmpty()) {
            left = pen.text(left, Sizes.SERVICE / 2 + 4.2, instance, Font.text(11.5, Weight.REGULAR), Token.MUTED, pen.right() - 8);
            pen.upright(pen.width() + 2, 2, pen.height() - 2, Token.SERVICE_LINE);
            pen.upright(pen.width() + 4, 4, pen.height() - 4, Token.SERVICE_LINE);
        }
        left = signs(element.name(), left, (Sizes.SERVICE - SIGN) / 2, pen);
        String tail = note(placed, pen).orElseGet(() -> agent(element));
        pen.textEnd(pen.right() - 8, Sizes.SERVICE / 2 + 3.8, tail, Font.text(10, Weight.REGULAR), Token.MUTED, left + 8);
    }

    /// Small signs after the name: a ticket that it needs, a tag that it has.
    ///
    /// @return where they end
    private double signs(String resource, double left, double top, Pen pen) {
        double x = left;
        if (!directory.tickets(resource).isEmpty()) {
            x = sign(x, top, Icon.TICKET, Token.ORDER, pen);
        }
        if (!directory.tags(resource).isEmpty()) {
            x = sign(x, top, Icon.TAG, Token.MUTED, pen);
        }
        return x;
    }

    private static double sign(double left, double top, Icon icon, Token ink, Pen pen) {
        if (left + 6 + SIGN > pen.right() - 8) {
            return left;
        }
        pen.icon(left + 6, top, SIGN, icon, ink);
        return left + 6 + SIGN;
    }

    private Element element(Placed placed) {
        return scene.facts().topology().find(placed.id().element().orElseThrow()).orElseThrow();
    }

    /// `:1` of `ping:1`
    private static String instance(BoxId id) {
        int colon = id.part().lastIndexOf(':');
        return colon < 0 ? "" : id.part().substring(colon);
    }

    private boolean isNowhere(Placed placed) {
        return scene.arrangement().find(placed.parent()).filter(parent -> parent.kind() == Box.Kind.TRAY).isPresent();
    }

    private Token border(Placed placed) {
        return isNowhere(placed) ? directory.unplaced().border(placed.box()) : Token.SERVICE_LINE;
    }

    private Optional<String> note(Placed placed, Pen pen) {
        return !isNowhere(placed) ? Optional.of("promoted").filter(_ -> crowns.isOn(placed, pen.view())) : Optional.of(directory.unplaced().note(placed.box()));
    }

    /// The agent without its provider; what is no OCF agent is told by its standard.
    private static String agent(Element element) {
        if (element instanceof Bundle bundle) {
            return bundle.container().engine();
        }
        return element instanceof Primitive primitive
                ? primitive.agent().standard().equals("ocf") ? primitive.agent().type() : primitive.agent().standard() : "";
    }

    static Icon icon(Element element, Facts facts) {
        return switch (element) {
            case Primitive primitive -> icon(facts.agent(primitive));
            case Bundle _ -> Icon.BUNDLE;
            case Group _ -> Icon.GROUP;
            default -> Icon.CLONE;
        };
    }

    private static Icon icon(AgentBehaviour agent) {
        return agent.is(AgentTrait.WEB) ? Icon.WEB : agent.is(AgentTrait.DATABASE) ? Icon.DATABASE : Icon.SERVICE;
    }
}
