package org.quorate.simulate.schedule;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;
import org.quorate.model.AgentName;
import org.quorate.model.CibRule;

/// Converts `<rule>` elements into the rules of the model, and resolves their references.
final class RuleElements {

    private RuleElements() {
    }

    static CibRule read(XmlElement written, CibTree cib) {
        return rule(written, cib, List.of());
    }

    static AgentName agent(XmlElement resource) {
        return new AgentName(text(resource, "class"), resource.attribute("provider"), text(resource, "type"));
    }

    /// A reference to an enclosing or missing rule stays a reference.
    private static CibRule rule(XmlElement written, CibTree cib, List<XmlElement> enclosing) {
        XmlElement rule = cib.resolved(written);
        if (rule == null || enclosing.contains(rule)) {
            return CibRule.referringTo(text(written, "id-ref"));
        }
        List<XmlElement> path = Stream.concat(enclosing.stream(), Stream.of(rule)).toList();
        return new CibRule(Optional.empty(), rule.attribute("score"), rule.attribute("score-attribute"), rule.attribute("boolean-op"),
                rule.attribute("role"), rule.children().stream().map(child -> expression(child, cib, path)).toList());
    }

    private static CibRule.Expression expression(XmlElement xml, CibTree cib, List<XmlElement> enclosing) {
        return switch (xml.name()) {
            case "rule" -> new CibRule.NestedRule(rule(xml, cib, enclosing));
            case "expression" -> new CibRule.NodeExpression(Optional.empty(), text(xml, "attribute"), text(xml, "operation"),
                    xml.attribute("value"), xml.attribute("type"), xml.attribute("value-source"));
            case "date_expression" -> new CibRule.DateExpression(Optional.empty(), xml.attribute("operation").orElse("in_range"),
                    xml.attribute("start"), xml.attribute("end"), time(xml, "date_spec"), time(xml, "duration"));
            case "rsc_expression" -> new CibRule.ResourceExpression(Optional.empty(),
                    new CibRule.AgentPattern(xml.attribute("class"), xml.attribute("provider"), xml.attribute("type")));
            case "op_expression" -> new CibRule.OperationExpression(Optional.empty(), text(xml, "name"), xml.attribute("interval"));
            default -> new CibRule.ForeignExpression(XmlText.of(xml));
        };
    }

    private static Optional<CibRule.TimeParts> time(XmlElement date, String name) {
        return CibTree.children(date, name).findFirst().map(parts -> new CibRule.TimeParts(Optional.empty(), parts.attributes()));
    }

    private static String text(XmlElement xml, String attribute) {
        return xml.attribute(attribute).orElse("");
    }
}
