package org.quorate.simulate.whatif.impact;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.model.Bundle;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.simulate.DisabledResources;
import org.quorate.simulate.Idle;
import org.quorate.simulate.Placement;
import org.quorate.simulate.StartState;
import org.quorate.simulate.schedule.Reason;
import org.quorate.simulate.whatif.event.Prose;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Defines what a service is: a top-level primitive, group, clone or bundle that users see, however many members and instances it has.
public final class Services {

    /// A group has the first kind that one of its members has.
    public enum Kind {
        SERVICE, GUEST_VM,
        /// ping, DLM, monitoring and the like
        SUPPORT,
        /// fence devices and remote connections
        INTERNAL
    }

    /// A top-level resource. It is up while each member has an instance in the expected role.
    ///
    /// @param members its primitives of its own kind; a bundle without a primitive is its own member
    /// @param enabled those that are not disabled, and follow no disabled primitive in their group
    public record Unit(Resource resource, Kind kind, List<String> members, List<String> enabled) {

        public String name() {
            return resource.name();
        }

        public boolean isService() {
            return kind == Kind.SERVICE;
        }
    }

    /// The clause for each result that leaves out the [#unmanaged] services.
    public static final String UNMANAGED_IMPACT = "unmanaged services may stay stopped";

    private static final int NAMED = 3;

    private final Facts facts;
    private final DisabledResources disabled;
    private final List<Unit> units;
    private final Set<String> names;

    private Services(Facts facts) {
        this.facts = facts;
        disabled = DisabledResources.of(facts);
        units = facts.resources().topLevel().map(this::unit).filter(unit -> unit.kind() != Kind.INTERNAL).toList();
        names = units.stream().filter(Unit::isService).map(Unit::name).collect(Collectors.toUnmodifiableSet());
    }

    public static Services of(Facts facts) {
        return facts.keep(Services.class, () -> new Services(facts));
    }

    /// Returns the services, guest VMs and supporting resources, in the order of the design.
    public List<Unit> units() {
        return units;
    }

    /// Returns the names of the services alone.
    public Set<String> names() {
        return names;
    }

    /// Says what to do if the only workloads are guest nodes, which a goal cannot cover.
    public Optional<String> emptyGuestAdvice() {
        boolean hasOnlyGuests = names.isEmpty() && units.stream().anyMatch(unit -> unit.kind() == Kind.GUEST_VM);
        return hasOnlyGuests ? Optional.of("A guest node is not a service. Add the service that runs in it, or use a managed VM instead.")
                : Optional.empty();
    }

    /// Returns the enabled services and guest VMs that predictions leave out, because a fresh start starts no unmanaged resource.
    /// If one only waits for an unmanaged resource, that resource is named instead.
    public List<String> unmanaged() {
        List<String> members = workloads().flatMap(unit -> unit.enabled().stream()).toList();
        return leftOut().filter(idle -> members.contains(idle.resource()))
                .map(idle -> facts.resources().find(idle.cause()).or(() -> facts.resources().find(idle.resource())).orElseThrow())
                .map(cause -> facts.resources().outermost(cause).name()).distinct().toList();
    }

    /// Whether an [#unmanaged] resource is the reason why predictions do not start a unit.
    public boolean isLeftOut(Unit unit) {
        return leftOut().map(Idle::resource).anyMatch(unit.enabled()::contains);
    }

    private Stream<Idle> leftOut() {
        return StartState.of(facts).isImported() ? Stream.empty()
                : Placement.estimate(facts).idle().stream().filter(idle -> idle.root() == Reason.UNMANAGED);
    }

    /// Returns the services and guest VMs.
    public Stream<Unit> workloads() {
        return units.stream().filter(unit -> unit.kind() != Kind.SUPPORT);
    }

    public static String unrecovered(List<String> unmanaged) {
        return "Nothing recovers %s after a failure, because %s unmanaged.".formatted(Names.listed(unmanaged, NAMED),
                Count.form(unmanaged.size(), "it is", "they are"));
    }

    /// Returns a warning about the enabled members that run in none of these states. No impact includes them.
    public Optional<String> neverRunning(ClusterCondition... states) {
        List<String> unmanaged = unmanaged();
        List<String> explained = unmanaged.isEmpty() ? List.of() : leftOut().map(Idle::resource).toList();
        List<String> idle = idle(states).filter(member -> !disabled.contains(member) && !explained.contains(member))
                .map(member -> member + disabled.need(member).map(" (%s)"::formatted).orElse("")).toList();
        String when = StartState.of(facts).isImported() ? "Already stopped or blocked" : "Stopped even without a failure";
        String warning = (unmanaged.isEmpty() ? "" : unrecovered(unmanaged))
                + (idle.isEmpty() ? "" : " %s, and therefore not counted: %s.".formatted(when, Names.first(idle, Prose.MOST)));
        return Optional.of(warning.strip()).filter(text -> !text.isEmpty());
    }

    /// Returns a plain remark about the disabled ones.
    public Optional<String> disabledIn(ClusterCondition... states) {
        List<String> idle = idle(states).filter(disabled::contains).toList();
        return idle.isEmpty() ? Optional.empty()
                : Optional.of("Disabled, and therefore not counted: %s.".formatted(Names.first(idle, NAMED)));
    }

    private Stream<String> idle(ClusterCondition... states) {
        List<ActiveMembers> active = Stream.of(states).map(ActiveMembers::in).toList();
        return units.stream().flatMap(unit -> unit.members().stream()).filter(member -> active.stream().noneMatch(each -> each.runs(
                member)));
    }

    private Unit unit(Resource resource) {
        List<Primitive> primitives = facts.resources().primitives(resource).toList();
        if (primitives.isEmpty() && resource instanceof Bundle) {
            return new Unit(resource, Kind.SERVICE, List.of(resource.name()), List.of(resource.name()));
        }
        Kind kind = primitives.stream().map(each -> kind(facts, each)).min(Comparator.naturalOrder()).orElse(Kind.INTERNAL);
        List<String> members = primitives.stream().filter(each -> kind(facts, each) == kind).map(Primitive::name).toList();
        List<String> enabled = primitives.stream().takeWhile(each -> !disabled.contains(each)).filter(each -> kind(facts, each) == kind)
                .map(Primitive::name).toList();
        return new Unit(resource, kind, members, enabled);
    }

    private static Kind kind(Facts facts, Primitive primitive) {
        if (facts.isFenceDevice(primitive) || facts.isRemoteConnection(primitive)) {
            return Kind.INTERNAL;
        }
        if (primitive.guestNode().isPresent()) {
            return Kind.GUEST_VM;
        }
        AgentBehaviour agent = facts.agent(primitive);
        boolean isLocking = agent.is(AgentTrait.CLUSTER_STORAGE) && !agent.is(AgentTrait.STORAGE);
        boolean isMonitoring = agent.is(AgentTrait.CONNECTIVITY) || agent.is(AgentTrait.WATCHER);
        return isLocking || isMonitoring || agent.is(AgentTrait.HYPERVISOR) ? Kind.SUPPORT : Kind.SERVICE;
    }
}
