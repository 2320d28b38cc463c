package org.quorate.template;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.agents.AdvisedOperations;
import org.quorate.fencing.FenceDevices;
import org.quorate.fencing.LevelFactory;
import org.quorate.fencing.SbdDefaults;
import org.quorate.model.AgentName;
import org.quorate.model.CibRule;
import org.quorate.model.Cluster;
import org.quorate.model.Corosync;
import org.quorate.model.Design;
import org.quorate.model.Diagram;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;
import org.quorate.model.FailureKind;
import org.quorate.model.Foreign;
import org.quorate.model.Group;
import org.quorate.model.Info;
import org.quorate.model.Intentions;
import org.quorate.model.LocationConstraint;
import org.quorate.model.NaturalId;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Ordered;
import org.quorate.model.OutsideTask;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Sbd;
import org.quorate.model.Scenario;
import org.quorate.model.Scenario.Expectation;
import org.quorate.model.Score;
import org.quorate.model.ServiceGoal;
import org.quorate.model.Settings;
import org.quorate.model.Topology;

/// A design in the making: the cluster's side of it. What is put here is put in the order in which the CIB has it.
final class Draft {

    /// The kinds of failure that a cluster at one site can survive.
    static final List<FailureKind> WITHIN_SITE = FailureKind.SINGLE.stream().filter(kind -> kind != FailureKind.SITE).toList();

    private static final String LESSON_FENCING_TIMEOUT = "120s";

    private final List<Element> elements = new ArrayList<>();
    private final Map<String, String> properties = new LinkedHashMap<>();
    private final List<Scenario> scenarios = new ArrayList<>();
    private final List<ServiceGoal> goals = new ArrayList<>();
    private final List<Settings.Waiver> risks = new ArrayList<>();
    private final List<OutsideTask> tasks = new ArrayList<>();
    private final Edition edition;

    Draft(Edition edition) {
        this.edition = edition;
        properties.put("stonith-enabled", "true");
    }

    <E extends Element> ElementId add(E element) {
        elements.add(element);
        return element.id();
    }

    <E extends Element> E find(ElementId id, Class<E> type) {
        return elements.stream().filter(element -> element.id().equals(id)).map(type::cast).findFirst().orElseThrow();
    }

    static ElementId id(Class<? extends Element> kind, String name) {
        return NaturalId.of(kind, name).orElseThrow();
    }

    static ElementId resource(String name) {
        return id(Primitive.class, name);
    }

    void property(String name, String value) {
        properties.put(name, value);
    }

    /// Lets the nodes of a failed rack or site wait for their watchdogs at the same time.
    void fenceConcurrently() {
        property("concurrent-fencing", "true");
    }

    /// Makes the fence devices so far give up after one attempt, so that the next fencing level starts sooner.
    void fenceWithoutRetries() {
        Topology topology = Topology.EMPTY.withElements(Elements.of(elements));
        elements.replaceAll(element -> element instanceof Primitive device && topology.isFenceDevice(device)
                ? withoutRetries(device) : element);
    }

    /// A level with two PDUs uses `off` in place of `reboot`.
    private static Primitive withoutRetries(Primitive device) {
        List<NvSet> parameters = device.instanceAttributes();
        for (String option : List.of("pcmk_reboot_retries", "pcmk_off_retries")) {
            parameters = NvSet.with(parameters, option, Optional.of(Nv.of(option, "1").value()));
        }
        return device.withInstanceAttributes(parameters);
    }

    /// Adds the goal of all services that no other goal names.
    void goal(List<FailureKind> kinds, Optional<Integer> within) {
        goals.add(new ServiceGoal(List.of(), kinds, within));
    }

    /// Adds the goal of some services, unless there are none.
    void goal(List<String> services, List<FailureKind> kinds, Optional<Integer> within) {
        if (!services.isEmpty()) {
            goals.add(new ServiceGoal(services, kinds, within));
        }
    }

    /// @param service empty: all services
    void acceptRisk(Optional<String> service, String failure, String reason) {
        risks.add(new Settings.Waiver("GOAL-01", service.map(ElementId::of), reason, "Service owner", Optional.empty(),
                Optional.of(failure)));
    }

    /// Adds a task outside the cluster that is due before the deployment.
    void task(String text) {
        tasks.add(OutsideTask.before(text));
    }

    /// A test of the design, and a lesson for whoever plays it.
    ///
    /// @param steps one after the other, each with the events of one instant
    void scenario(String name, String description, Expectation expected, List<List<String>> steps) {
        scenarios.add(new Scenario(name, description, steps, expected));
    }

    /// What is to come of a scenario.
    ///
    /// @param runs    resources that run, wherever
    /// @param stopped resources that run nowhere
    /// @param fenced  nodes that are fenced in the last step
    static Expectation expect(boolean quorate, List<String> runs, List<String> stopped, List<String> fenced) {
        Map<String, String> anywhere = new LinkedHashMap<>();
        runs.forEach(resource -> anywhere.put(resource, Expectation.ANY));
        return new Expectation(Optional.of(quorate), anywhere, stopped, fenced, List.of());
    }

    /// A service with the operations that its agent advises.
    void service(String name, String agent, Map<String, String> parameters) {
        add(new Primitive(resource(name), name, AgentName.parse(agent), Optional.empty(), set(parameters), List.of(), List.of(),
                AdvisedOperations.of(AgentName.parse(agent)), Optional.empty(), Optional.empty(), Foreign.NONE));
    }

    static List<NvSet> set(Map<String, String> values) {
        return values.isEmpty() ? List.of() : List.of(NvSet.of(values.entrySet().stream().map(e -> Nv.of(e.getKey(), e.getValue())).toList()));
    }

    /// Fencing by the nodes' own watchdogs: a node that is lost or without quorum is reset by SBD within the timeout.
    ///
    /// @param timeout SBD's, in seconds; peers wait twice as long
    Sbd watchdogs(List<String> nodes, int timeout) {
        properties.putAll(SbdDefaults.properties(timeout));
        if (edition == Edition.LESSON) {
            properties.replace("stonith-timeout", LESSON_FENCING_TIMEOUT);
        }
        add(FenceDevices.watchdog(resource(FenceDevices.WATCHDOG), nodes));
        return SbdDefaults.diskless(SbdDefaults.withOption(SbdDefaults.initial(), "SBD_WATCHDOG_DEV", SbdDefaults.WATCHDOG_DEVICE), timeout);
    }

    /// The levels of a node, counted from 1.
    void levels(String node, List<List<String>> levels) {
        LevelFactory.numbered(node, node, levels).forEach(this::add);
    }

    void group(String name, String... members) {
        add(new Group(id(Group.class, name), name, Optional.empty(), List.of(members), List.of(), List.of(), Foreign.NONE));
    }

    /// Confines resources to one node: they neither run nor are looked for anywhere else.
    void confine(String resource, String node) {
        String name = "%s-on-%s".formatted(resource, node);
        add(new LocationConstraint(id(LocationConstraint.class, name), name, new LocationConstraint.Named(resource), Optional.empty(),
                new LocationConstraint.OnNode(node, Score.INFINITY), Optional.of("exclusive"), Foreign.NONE));
    }

    /// A location constraint for all resources whose names a pattern finds, by a rule on the kind of node.
    void byKind(String name, String pattern, String operation, String kind, Score score, String discovery) {
        CibRule rule = new CibRule(Optional.empty(), Optional.of(score.text()), Optional.empty(), Optional.empty(), Optional.empty(),
                List.of(CibRule.NodeExpression.of("#kind", operation, kind)));
        add(new LocationConstraint(id(LocationConstraint.class, name), name, new LocationConstraint.Pattern(pattern), Optional.empty(),
                new LocationConstraint.ByRules(List.of(rule)), Optional.of(discovery), Foreign.NONE));
    }

    /// Moves a resource off nodes that cannot ping the gateway. A ban would stop it everywhere if the gateway itself failed.
    void preferConnectedNodes(String resource) {
        String name = resource + "-connected";
        CibRule rule = new CibRule(Optional.empty(), Optional.of("1000"), Optional.empty(), Optional.empty(), Optional.empty(),
                List.of(CibRule.NodeExpression.of("pingd", "gt", "0")));
        add(new LocationConstraint(id(LocationConstraint.class, name), name, new LocationConstraint.Named(resource), Optional.empty(),
                new LocationConstraint.ByRules(List.of(rule)), Optional.empty(), Foreign.NONE));
    }

    void quorumDevice(String name, String address, ElementId place) {
        quorumDevice(name, address, place, Ordered.of("votes", "1"));
    }

    void quorumDevice(String name, String address, ElementId place, Map<String, String> options) {
        add(new QuorumDevice(id(QuorumDevice.class, name), name, Optional.of(place), "net", options,
                Ordered.of("algorithm", "ffsplit", "host", address), Map.of()));
    }

    Design design(String cluster, Info info, Intentions intentions, Sbd sbd, List<ElementId> rings) {
        List<Corosync.Link> links = new ArrayList<>();
        for (ElementId ring : rings) {
            links.add(new Corosync.Link(links.size(), Optional.of(ring), Map.of()));
        }
        Corosync corosync = new Corosync(Optional.of("knet"), links, Ordered.of("crypto_cipher", "aes256", "crypto_hash", "sha256"),
                Map.of(),
                Map.of());
        Cluster configuration = new Cluster(cluster, corosync, Optional.of(sbd), set(properties),
                set(Ordered.of("resource-stickiness", "1")), List.of(), Optional.empty(), Map.of(), List.of());
        return new Design(info.withTasks(tasks), new Topology(Elements.of(elements), configuration, intentions), Diagram.EMPTY,
                Settings.DEFAULT.withWaivers(risks), scenarios, goals);
    }

    /// A template states neither the size of guests nor headroom.
    static Intentions intentions(int survive, Optional<Integer> failOver, boolean liveMigration, boolean siteFailOver) {
        return new Intentions(Optional.of(survive), failOver, liveMigration, siteFailOver, Optional.empty(), Optional.empty(),
                Optional.empty(), Optional.empty());
    }
}
