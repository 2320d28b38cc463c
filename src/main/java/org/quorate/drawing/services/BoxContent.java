package org.quorate.drawing.services;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.sketch.Sketch;
import org.quorate.layout.Rect;
import org.quorate.layout.services.Vertex;
import org.quorate.model.AgentName;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.ElementId;
import org.quorate.model.Group;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.text.Count;

/// The texts of a box, and the size that they need.
///
/// @param group the group whose members are listed
record BoxContent(String name, Icon icon, String subtitle, Optional<Group> group) {

    static final double PADDING = 10;
    static final double HEADER = 27;
    static final double ROW = 16;
    static final double TITLE_INDENT = 31;
    static final double MEMBER_INDENT = 36;
    private static final double HEIGHT = 74;
    private static final double MOST_WIDTH = 320;
    /// A subtitle widens a box only up to this width.
    private static final double SUBTITLE_WIDTH = 200;

    static BoxContent of(Vertex box, Facts facts, Set<ElementId> expanded) {
        Resource resource = box.resources().getFirst();
        return new BoxContent(box.name(), icon(resource, facts), subtitle(resource, facts),
                ServicesDiagram.group(box, facts).filter(group -> group.equals(resource) || expanded.contains(group.id())));
    }

    private static Icon icon(Resource resource, Facts facts) {
        return switch (resource) {
            case Group _ -> Icon.GROUP;
            case Clone _ -> Icon.CLONE;
            case Bundle _ -> Icon.BUNDLE;
            case Primitive device when facts.isFenceDevice(device) -> Icon.FENCE_DEVICE;
            case Primitive connection when facts.isRemoteConnection(connection) -> Icon.REMOTE_HOST;
            case Primitive primitive -> Stream.of(Map.entry(AgentTrait.MACHINE, Icon.VM), Map.entry(AgentTrait.ADDRESS, Icon.ADDRESS),
                    Map.entry(AgentTrait.STORAGE, Icon.STORAGE), Map.entry(AgentTrait.WEB, Icon.WEB),
                    Map.entry(AgentTrait.DATABASE, Icon.DATABASE))
                    .filter(each -> facts.agent(primitive).is(each.getKey())).map(Map.Entry::getValue).findFirst().orElse(Icon.SERVICE);
        };
    }

    private static String subtitle(Resource resource, Facts facts) {
        List<Primitive> primitives = facts.resources().primitives(resource).toList();
        String inside = primitives.size() == 1 ? agent(primitives.getFirst(), facts)
                : String.join(", ", primitives.stream().map(Primitive::name).toList());
        return switch (resource) {
            case Primitive _ -> inside;
            case Group group -> "Group · " + Count.of(group.members().size(), "member");
            case Clone clone -> {
                String kind = clone.isPromotable() ? "Promotable clone · " : "Clone · ";
                boolean isTooLong = primitives.size() > 1 && PADDING + Sketch.width(kind + inside, Sketch.TEXT) > SUBTITLE_WIDTH;
                yield kind + (isTooLong ? Count.of(primitives.size(), "member") : inside);
            }
            case Bundle bundle -> "Bundle · " + Count.of(bundle.replicas(), "replica");
        };
    }

    /// The name of a system service usually repeats that of its resource, so its standard says more.
    private static String agent(Primitive primitive, Facts facts) {
        AgentName agent = primitive.agent();
        return agent.provider().isPresent() || facts.isFenceDevice(primitive) ? agent.type() : agent.standard();
    }

    List<String> members() {
        return group.map(Group::members).orElse(List.of());
    }

    /// Returns the word at the right of the title, for a box that lists members instead of a subtitle.
    String kind() {
        return group.isEmpty() ? "" : icon == Icon.GROUP ? "Group" : "Clone";
    }

    double width() {
        double title = TITLE_INDENT + Sketch.width(name, Sketch.NAME) + (group.isEmpty() ? 0 : PADDING + Sketch.width(kind(), Sketch.TEXT));
        double below = members().stream().mapToDouble(member -> MEMBER_INDENT + Sketch.width(member, Sketch.TEXT)).max()
                .orElseGet(() -> Math.min(SUBTITLE_WIDTH, PADDING + Sketch.width(subtitle, Sketch.TEXT)));
        return Math.ceil(Math.min(MOST_WIDTH, Math.max(title, below) + PADDING));
    }

    double height() {
        return HEIGHT + ROW * Math.max(0, members().size() - 1);
    }

    static Rect member(Rect box, int index) {
        return new Rect(box.x() + 3, box.y() + HEADER + 2 + index * ROW, box.width() - 6, ROW);
    }
}
