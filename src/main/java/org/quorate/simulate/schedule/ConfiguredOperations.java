package org.quorate.simulate.schedule;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.quorate.analysis.expressions.RuleContext;
import org.quorate.cib.XmlElement;
import org.quorate.model.CibBoolean;

/// Reads the operations of resources, with their defaults.
///
/// Source: lib/pengine/pe_actions.c (`unpack_operation`)
record ConfiguredOperations(CibTree cib, NameValues sets) {

    List<XmlElement> enabled(Item item) {
        return CibTree.children(item.xml, "operations").map(cib::resolved).filter(Objects::nonNull)
                .flatMap(operations -> CibTree.children(operations, "op"))
                .filter(op -> op.attribute("enabled").filter(CibBoolean::isFalse).isEmpty()).toList();
    }

    /// @param interval in ms
    Optional<XmlElement> entry(Item item, String task, long interval) {
        return enabled(item).stream().filter(op -> task.equals(CibTree.text(op, "name")) && interval(op) == interval).findFirst();
    }

    /// Returns options such as `timeout` and `on-fail`.
    Map<String, String> options(Item item, String task, long interval) {
        Map<String, String> options = new HashMap<>();
        RuleContext about = RuleContext.ofAgent(RuleElements.agent(item.xml), new RuleContext.Action(task, interval));
        cib.section("op_defaults").ifPresent(defaults -> sets.addTo(options, defaults, "meta_attributes", null, false, about));
        entry(item, task, interval).ifPresent(op -> {
            sets.addTo(options, op, "meta_attributes", null, true, about);
            options.putAll(op.attributes());
        });
        return options;
    }

    /// Returns milliseconds.
    static long interval(XmlElement op) {
        return MetaValues.millis(CibTree.text(op, "interval"));
    }
}
