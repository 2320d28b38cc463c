package org.quorate.simulate.schedule;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.expressions.RuleContext;
import org.quorate.analysis.expressions.RuleEvaluator;
import org.quorate.cib.XmlElement;

/// Reads the [Definition] of each resource, including those that Pacemaker creates for bundles and guest nodes.
///
/// Source: lib/pengine/pe_digest.c (`calculate_main_digest`), remote.c (`pe_create_remote_xml`)
final class Definitions {

    /// The parameter with the address of a guest node. Its agent does not declare it.
    static final String GUEST_ADDRESS = "addr";

    private final ClusterState state;
    private final SchedulingProblem problem;
    private final NameValues sets;
    private final ConfiguredOperations operations;

    /// @param now the time at which rules are evaluated
    Definitions(ClusterState state, Instant now) {
        this.state = state;
        problem = state.problem();
        CibTree cib = new CibTree(problem.cib());
        sets = new NameValues(cib, new RuleEvaluator(now));
        operations = new ConfiguredOperations(cib, sets);
    }

    /// Returns empty if the configuration lacks the primitive or the node.
    Optional<Definition> of(String primitive, String node) {
        Optional<Item> item = problem.instances(primitive).stream().findFirst().flatMap(problem::item);
        return item.flatMap(found -> problem.node(node).map(SchedulerNode::index).map(index -> of(found, index)));
    }

    private Definition of(Item item, int node) {
        Map<String, String> transientOnes = state.node(node).attributes();
        RuleContext onNode = RuleContext
                .ofNode(name -> transientOnes.containsKey(name) ? transientOnes.get(name) : problem.attributes.valueWhenUp(node, name));
        Map<String, String> parameters = sets.parameters(item, onNode);
        parameters.putAll(implicitParameters(item));
        Map<String, Map<String, String>> recurring = new HashMap<>();
        for (XmlElement op : operations.enabled(item)) {
            String task = op.attribute("name").orElse("");
            long interval = ConfiguredOperations.interval(op);
            if (interval > 0) {
                Map<String, String> values = values(op, "instance_attributes", onNode);
                values.put("CRM_meta_timeout", String.valueOf(MetaValues.millis(operations.options(item, task, interval).get("timeout"))));
                recurring.put(task + " " + interval, values);
            }
        }
        Map<String, String> ofStart =
                operations.entry(item, "start", 0).map(op -> values(op, "instance_attributes", onNode)).orElse(Map.of());
        return new Definition(RuleElements.agent(item.xml), parameters, ofStart, recurring);
    }

    private Map<String, String> implicitParameters(Item item) {
        Item parent = item.parent;
        if (parent != null && parent.variant == Variant.BUNDLE) {
            return BundleParameters.of(parent, item);
        }
        if (item.container == null || !problem.isImplied(item.id)) {
            return Map.of();
        }
        Map<String, String> meta = values(item.container.xml, "meta_attributes", RuleContext.EMPTY);
        return Map.of(GUEST_ADDRESS, meta.getOrDefault("remote-addr", item.id), "port", meta.getOrDefault("remote-port", ""));
    }

    private Map<String, String> values(XmlElement owner, String kind, RuleContext about) {
        Map<String, String> values = new HashMap<>();
        sets.addTo(values, owner, kind, null, false, about);
        return values;
    }
}
