package org.quorate.importing.pcs.command;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.importing.draft.AgentLookup;
import org.quorate.model.AgentKind;
import org.quorate.model.AgentName;
import org.quorate.model.ClusterPart;

/// Implements `resource create` and `stonith create`.
final class ResourceCreation {

    /// `--master` is the flag of pcs 0.9; `group` is the keyword of pcs 0.12.
    private static final String[] WRAPPERS = {"clone", "promotable", "master", "--master", "bundle", "group"};
    private static final String[] KEYWORDS = Stream.concat(Stream.of("op", "meta"), Stream.of(WRAPPERS)).toArray(String[]::new);

    private final ClusterState state;
    private final Arguments words;
    private final boolean future;
    private final Map<String, String> parameters;
    private final Map<String, String> meta = new LinkedHashMap<>();
    private final List<Map<String, String>> operations = new ArrayList<>();
    private final Map<String, String> cloneMeta = new LinkedHashMap<>();
    private String wrapper = "";
    private String wrapperId = "";
    private Optional<Position> position;

    /// Consumes everything after the agent.
    ResourceCreation(ClusterState state, Arguments words) {
        this.state = state;
        this.words = words;
        future = words.flag("--future") || state.uses(ClusterState.Release.PCS_0_12);
        position = Position.of(words);
        words.value("--group").ifPresent(group -> {
            wrapper = "group";
            wrapperId = group;
        });
        parameters = words.pairs();
        Refusal.unless(!words.take("params"), "params is a crmsh keyword; with pcs the parameters follow the agent");
        while (words.hasMore()) {
            if (words.take("op")) {
                Arguments section = words.until(KEYWORDS);
                operations.addAll(Operations.parse(section));
                section.end();
            } else if (words.take("meta")) {
                words.pairs(meta);
            } else {
                Optional<String> keyword = words.nextIf(String.join("|", WRAPPERS));
                keyword.ifPresentOrElse(this::readWrapper, words::end);
            }
        }
        Refusal.unless(position.isEmpty() || wrapper.equals("group"), "--before and --after require --group");
    }

    static void resource(ClusterState state, Arguments words) {
        String id = words.next("a resource id");
        String agent = words.nextIf(Arguments.NAME).orElseThrow(() -> new Refusal("pcs expects an agent after the resource id"));
        AgentLookup.Result found = AgentLookup.resource(agent)
                .orElseThrow(() -> new Refusal("%s is not an agent name of the form STANDARD:TYPE or ocf:PROVIDER:TYPE", agent));
        found.warning().ifPresent(state.notes()::warn);
        new ResourceCreation(state, words).create(id, found.agent());
    }

    static void fenceDevice(ClusterState state, Arguments words) {
        String id = words.next("a device id");
        String agent = words.nextIf("(?:stonith:)?[^=:]+").orElseThrow(() -> new Refusal("pcs expects a fence agent after the device id"));
        new ResourceCreation(state, words).create(id, AgentName.stonith(agent.replaceFirst("^stonith:", "")));
    }

    private void readWrapper(String keyword) {
        Refusal.unless(wrapper.isEmpty() || wrapper.equals("clone") && keyword.equals("clone"),
                "a resource can be created in only one clone, group or bundle");
        wrapper = keyword;
        if (keyword.equals("bundle") || keyword.equals("group")) {
            wrapperId = words.next("the id of a " + keyword);
            if (keyword.equals("group")) {
                state.reveals(ClusterState.Release.PCS_0_12);
                position = words.nextIf("before|after").map(side -> new Position(words.next("a resource"), side.equals("after")))
                        .or(() -> position);
            }
            return;
        }
        if (keyword.endsWith("master")) {
            state.reveals(ClusterState.Release.PCS_0_9);
        }
        Arguments section = words.until(KEYWORDS);
        wrapperId = section.nextIf(Arguments.NAME).orElse(wrapperId);
        section.pairs(cloneMeta);
        section.end();
        if (cloneMeta.isEmpty() && words.peek(1).equals(List.of("meta")) && !keyword.equals("--master")) {
            readMetaAfterClone(keyword);
        }
    }

    private void readMetaAfterClone(String keyword) {
        if (future) {
            words.expect("meta");
            words.pairs(cloneMeta);
        } else if (!keyword.equals("master")) {
            state.notes().warn(("The meta attributes after '%s' are applied to the primitive, as pcs does before 0.12. If they belong to "
                    + "the clone, remove the word 'meta' or add --future.").formatted(keyword));
        }
    }

    /// Returns the parameters, for a command that adds one.
    Map<String, String> parameters() {
        return parameters;
    }

    Element create(String id, AgentName agent) {
        Element primitive = state.cib().identify(state.cib().section("resources").add("primitive"), id).set("class", agent.standard())
                .set("provider", agent.provider().orElse("")).set("type", agent.type());
        state.created(primitive);
        state.validatesNames(words);
        boolean fences = AgentKind.FENCE.includes(agent);
        state.describes(fences ? ClusterPart.FENCE_DEVICES : ClusterPart.RESOURCES);
        if (wrapper.equals("--master") && !meta.isEmpty()) {
            cloneMeta.putAll(meta);
            meta.clear();
            state.notes().warn("The meta attributes of %s are given to %s-master, as pcs does before 0.9.156.".formatted(id, id));
        }
        primitive.addPairs("instance_attributes", parameters);
        primitive.addPairs("meta_attributes", meta);
        operations.forEach(operation -> Operations.append(state, primitive, operation));
        // pcs always adds a monitor. It adds no other operation to a fence device.
        boolean monitored = words.isPrinted() || operations.stream().anyMatch(operation -> "monitor".equals(operation.get("name")));
        if (!(words.flag("--no-default-ops") || fences) || !monitored) {
            state.getsAgentOperations(primitive);
        }
        if (!monitored) {
            state.defaultMonitors().expect(primitive, agent, words.flag("--no-default-ops"));
        }
        Element outermost = wrap(primitive);
        if (words.flag("--disabled")) {
            outermost.update("meta_attributes", Map.of("target-role", "Stopped"));
        }
        return primitive;
    }

    /// Returns the resource that `--disabled` applies to.
    private Element wrap(Element primitive) {
        switch (wrapper) {
            case "" -> {
                return primitive;
            }
            case "group" -> Groups.move(state, List.of(primitive), wrapperId, position);
            case "bundle" -> {
                Element bundle = state.cib().require(wrapperId, "a bundle", "bundle");
                Refusal.unless(bundle.children("primitive").isEmpty(), "the bundle %s already contains a resource", wrapperId);
                bundle.append(primitive);
            }
            default -> {
                return Clones.wrap(state, primitive, wrapperId, wrapper.replace("--", ""), cloneMeta);
            }
        }
        return primitive;
    }
}
