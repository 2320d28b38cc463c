package org.quorate.importing.pcs.command;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.model.ClusterPart;

/// Implements `quorum update` and the commands for the quorum device.
final class QuorumCommands {

    private static final List<String> INCOMPATIBLE_WITH_DEVICE =
            List.of("auto_tie_breaker", "last_man_standing", "last_man_standing_window");

    private QuorumCommands() {
    }

    static void update(ClusterState state, Arguments words) {
        Map<String, String> options = words.options("quorum");
        Refusal.unless(!options.isEmpty(), "pcs expects NAME=VALUE");
        Refusal.unless(state.corosync().device().isEmpty() || Collections.disjoint(options.keySet(), INCOMPATIBLE_WITH_DEVICE),
                "auto_tie_breaker and last_man_standing cannot be set with a quorum device");
        Element quorum = state.corosync().quorum().set(options);
        Refusal.unless(quorum.has("auto_tie_breaker", "1") || !options.containsKey("auto_tie_breaker") || words.isForced()
                || !SbdCommands.needsTieBreaker(state), "SBD without disks needs auto_tie_breaker, and --force is missing");
    }

    static void addDevice(ClusterState state, Arguments words) {
        Refusal.unless(state.corosync().device().isEmpty(), "an earlier command has added a quorum device");
        Element quorum = state.corosync().quorum();
        INCOMPATIBLE_WITH_DEVICE.forEach(option -> quorum.set(option, ""));
        Element device = quorum.add("device").set(deviceOptions("device", words));
        words.expect("model");
        String model = words.nextIf("[A-Za-z]\\w*").orElseThrow(() -> new Refusal("pcs expects the name of a model, such as net"));
        device.set("model", model).child("model").set(deviceOptions(model, words));
        readSections(device, words);
        state.describes(ClusterPart.QUORUM_DEVICES);
    }

    static void updateDevice(ClusterState state, Arguments words) {
        readSections(device(state).set(deviceOptions("device", words)), words);
    }

    private static Map<String, String> deviceOptions(String section, Arguments words) {
        return words.isForced() ? words.pairs() : words.options(section);
    }

    private static void readSections(Element device, Arguments words) {
        for (Optional<String> name = words.nextIf("model|heuristics"); name.isPresent(); name = words.nextIf("model|heuristics")) {
            device.child(name.get()).set(deviceOptions(name.get().equals("model") ? device.get("model") : name.get(), words));
        }
        for (String required : device.has("model", "net") ? List.of("host", "algorithm") : List.<String>of()) {
            Refusal.unless(!device.child("model").has(required, ""), "the model net requires the option %s", required);
        }
    }

    static void removeDevice(ClusterState state, Arguments words) {
        words.end();
        if (state.corosync().isSetUp() || state.corosync().device().isPresent()) {
            device(state).remove();
        } else {
            state.notes().warn("No earlier command adds a quorum device. If you import into a design that has one, remove it there.");
        }
        state.describes(ClusterPart.QUORUM_DEVICES);
        SbdCommands.breakTies(state);
    }

    static void removeHeuristics(ClusterState state, Arguments words) {
        words.end();
        device(state).child("heuristics").remove();
    }

    private static Element device(ClusterState state) {
        return state.corosync().device().orElseThrow(() -> new Refusal("no earlier command adds a quorum device"));
    }
}
