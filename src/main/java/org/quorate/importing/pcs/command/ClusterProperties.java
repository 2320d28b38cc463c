package org.quorate.importing.pcs.command;

import java.util.Map;
import java.util.stream.Collectors;

/// Implements `property set` and `property unset`. With `--node`, pcs 0.9 changes node attributes instead.
final class ClusterProperties {

    private ClusterProperties() {
    }

    static void set(ClusterState state, Arguments words) {
        Map<String, String> values = words.pairs();
        Refusal.unless(!values.isEmpty(), "pcs expects NAME=VALUE");
        state.validatesNames(words);
        change(state, values, words);
    }

    static void unset(ClusterState state, Arguments words) {
        change(state, words.names("a property").stream().distinct().collect(Collectors.toMap(name -> name, _ -> "")), words);
    }

    private static void change(ClusterState state, Map<String, String> values, Arguments words) {
        words.value("--node").ifPresentOrElse(node -> {
            state.reveals(ClusterState.Release.PCS_0_9);
            NodeAttributes.node(state, node).update("instance_attributes", values);
        }, () -> update(state, values));
    }

    static void update(ClusterState state, Map<String, String> values) {
        state.configure("crm_config").update("cluster_property_set", values);
    }
}
