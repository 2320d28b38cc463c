package org.quorate.export.crmsh;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.cib.XmlElement;
import org.quorate.model.Ordered;

/// The statements for an object of the CIB; XML where crmsh has no words for it.
///
/// Source: tried with crmsh 4.4.1; crmsh/parse.py
final class Words {

    private static final Map<String, String> RESOURCE_SETS =
            Ordered.of("instance_attributes", "params", "meta_attributes", "meta", "utilization", "utilization");
    private static final Map<String, String> NODE_SETS = Ordered.of("instance_attributes", "attributes", "utilization", "utilization");
    private static final Map<String, String> META = Map.of("meta_attributes", "meta");
    private static final Set<String> ROLES = Set.of("Started", "Stopped", "Promoted", "Unpromoted");
    private static final Set<String> ACTIONS = Set.of("start", "stop", "promote", "demote");

    private Words() {
    }

    /// @return one statement for each resource within it, the innermost first
    static List<String> of(XmlElement object) {
        List<String> lines = new ArrayList<>();
        object.children().stream().filter(child -> child.name().equals("primitive") || child.name().equals("group"))
                .forEach(child -> lines.addAll(of(child)));
        lines.add(line(object).flatMap(Line::text).orElseGet(() -> Line.xml(object)));
        return lines;
    }

    private static Optional<Line> line(XmlElement object) {
        return switch (object.name()) {
            case "node" -> Optional.of(Line.of("node", value(object, "uname")).expecting(object, "id", "uname").sets(object, NODE_SETS)
                    .unless(!Line.others(object, "instance_attributes", "utilization").isEmpty()));
            case "cluster_property_set" -> Optional.of(Line.of("property", value(object, "id") + ":").pairs(object));
            case "primitive" -> Optional.of(resource(Line.of("primitive", value(object, "id")), object));
            case "template" -> Optional.of(resource(Line.of("rsc_template", value(object, "id")), object));
            case "group" -> Optional
                    .of(Line.of("group", value(object, "id")).expecting(object, "id").words(ids(object, "primitive")).sets(object, META)
                            .unless(!Line.others(object, "primitive", "meta_attributes").isEmpty()));
            case "clone" -> Optional.of(Line.of("clone", value(object, "id")).expecting(object, "id")
                    .words(ids(object, "primitive", "group")).sets(object, META)
                    .unless(!Line.others(object, "primitive", "group", "meta_attributes").isEmpty()));
            case "rsc_location" -> Optional.of(location(object));
            case "rsc_colocation" -> Optional.of(colocation(object));
            case "rsc_order" -> Optional.of(order(object));
            case "rsc_ticket" -> Optional
                    .of(Line.of("rsc_ticket", value(object, "id"), value(object, "ticket") + ":", withRole(object, "rsc", "rsc-role"))
                            .expecting(object, "id", "ticket", "rsc", "rsc-role", "loss-policy")
                            .pair("loss-policy", object.attribute("loss-policy")).unless(!object.children().isEmpty()));
            case "tag" -> Optional.of(Line.of("tag", value(object, "id")).words(ids(object, "obj_ref")).expecting(object, "id")
                    .unless(object.children().isEmpty()));
            case "acl_target", "acl_group" ->
                    Optional.of(Line.of(object.name(), value(object, "id")).words(ids(object, "role")).expecting(object, "id")
                            .unless(object.children().isEmpty()));
            default -> Optional.empty();
        };
    }

    /// All fencing levels together, which are one object for crmsh: those of a node count from 1.
    static Optional<String> topology(List<XmlElement> levels) {
        Line line = Line.of("fencing_topology");
        Map<String, List<XmlElement>> byNode =
                levels.stream().collect(Collectors.groupingBy(level -> value(level, "target"), LinkedHashMap::new, Collectors.toList()));
        byNode.forEach((node, own) -> {
            line.word(node + ":");
            for (int i = 0; i < own.size(); i++) {
                line.expecting(own.get(i), "id", "index", "target", "devices").word(value(own.get(i), "devices"))
                        .unless(!value(own.get(i), "index").equals(String.valueOf(i + 1)));
            }
        });
        return line.text();
    }

    private static String value(XmlElement element, String attribute) {
        return element.attribute(attribute).orElse("");
    }

    private static List<String> ids(XmlElement element, String... tags) {
        return element.children().stream().filter(child -> List.of(tags).contains(child.name())).map(child -> value(child, "id")).toList();
    }

    private static Line resource(Line line, XmlElement object) {
        line.word(object.attribute("template").map(template -> "@" + template).orElseGet(() -> Stream.of("class", "provider", "type")
                .flatMap(key -> object.attribute(key).stream()).collect(Collectors.joining(":"))));
        line.expecting(object, "id", "class", "provider", "type", "template").sets(object, RESOURCE_SETS);
        line.unless(!Line.others(object, "instance_attributes", "meta_attributes", "utilization", "operations").isEmpty());
        object.children().stream().filter(child -> child.name().equals("operations")).forEach(operations -> {
            line.unless(!operations.attributes().isEmpty());
            operations.children().forEach(operation -> operation(line, operation));
        });
        return line;
    }

    private static void operation(Line line, XmlElement operation) {
        line.raw("op").word(value(operation, "name")).unless(!operation.children().isEmpty() || !operation.name().equals("op"));
        operation.attributes().forEach((name, value) -> {
            if (!name.equals("id") && !name.equals("name")) {
                line.pair(name, value);
            }
        });
    }

    private static Line location(XmlElement object) {
        Line line = Line.of("location", value(object, "id")).expecting(object, "id", "rsc", "rsc-pattern", "node", "score", "role",
                "resource-discovery");
        object.attribute("rsc-pattern").ifPresentOrElse(
                pattern -> line.raw("/" + pattern + "/").unless(!pattern.matches("[A-Za-z0-9_^$.*+-]+")),
                () -> line.word(value(object, "rsc")));
        line.pair("resource-discovery", object.attribute("resource-discovery")).pair("role", object.attribute("role"));
        if (object.children().isEmpty()) {
            return line.word(value(object, "score") + ":").word(value(object, "node"));
        }
        XmlElement rule = object.children().getFirst();
        line.unless(object.children().size() > 1 || !rule.name().equals("rule") || rule.attribute("score").isEmpty()
                || rule.children().isEmpty())
                .expecting(rule, "id", "score", "boolean-op", "role").raw("rule");
        rule.attribute("role").ifPresent(role -> line.raw("$role=" + role).unless(!ROLES.contains(role)));
        line.word(value(rule, "score") + ":");
        for (int i = 0; i < rule.children().size(); i++) {
            if (i > 0) {
                line.raw(rule.attribute("boolean-op").orElse("and"));
            }
            expression(line, rule.children().get(i));
        }
        return line;
    }

    private static void expression(Line line, XmlElement expression) {
        line.expecting(expression, "id", "attribute", "operation", "value").unless(!expression.name().equals("expression"));
        String attribute = value(expression, "attribute");
        line.unless(!attribute.matches("#?[A-Za-z0-9_-]+"));
        if (expression.attribute("value").isEmpty()) {
            line.word(value(expression, "operation")).raw(attribute);
        } else {
            line.raw(attribute).word(value(expression, "operation")).word(value(expression, "value"))
                    .unless(value(expression, "value").contains(":"));
        }
    }

    private static String withRole(XmlElement object, String resource, String role) {
        return value(object, resource) + object.attribute(role).map(name -> ":" + name).orElse("");
    }

    private static Line colocation(XmlElement object) {
        return Line
                .of("colocation", value(object, "id"), value(object, "score") + ":", withRole(object, "rsc", "rsc-role"),
                        withRole(object, "with-rsc", "with-rsc-role"))
                .expecting(object, "id", "score", "rsc", "rsc-role", "with-rsc", "with-rsc-role", "node-attribute")
                .pair("node-attribute", object.attribute("node-attribute"))
                .unless(!object.children().isEmpty() || object.attribute("score").isEmpty()
                        || Stream.of("rsc-role", "with-rsc-role").flatMap(key -> object.attribute(key).stream())
                                .anyMatch(role -> !ROLES.contains(role)));
    }

    private static Line order(XmlElement object) {
        Line line = Line.of("order", value(object, "id"));
        object.attribute("kind").ifPresent(kind -> line.word(kind + ":"));
        return line.word(withRole(object, "first", "first-action")).word(withRole(object, "then", "then-action"))
                .expecting(object, "id", "kind", "first", "first-action", "then", "then-action", "symmetrical")
                .pair("symmetrical", object.attribute("symmetrical"))
                .unless(!object.children().isEmpty()
                        || object.attribute("first-action").isPresent() != object.attribute("then-action").isPresent()
                        || Stream.of("first-action", "then-action").flatMap(key -> object.attribute(key).stream())
                                .anyMatch(action -> !ACTIONS.contains(action)));
    }
}
