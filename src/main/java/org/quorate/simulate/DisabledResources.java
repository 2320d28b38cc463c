package org.quorate.simulate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.simulate.schedule.Reason;
import org.quorate.text.Count;
import org.quorate.text.Ranges;

/// The resources that an administrator has disabled, and those that stay stopped because they need one of them.
public final class DisabledResources {

    private final Facts facts;
    /// the disabled resource, by the name of each primitive or bundle that needs it
    private final Lazy<Map<String, String>> needed = new Lazy<>(this::findNeeded);

    private DisabledResources(Facts facts) {
        this.facts = facts;
    }

    public static DisabledResources of(Facts facts) {
        return facts.keep(DisabledResources.class, () -> new DisabledResources(facts));
    }

    /// Whether each primitive of a resource has or inherits `target-role=Stopped`.
    public boolean contains(Resource resource) {
        List<Primitive> primitives = facts.resources().primitives(resource).toList();
        return primitives.isEmpty() ? hasRole(resource) : primitives.stream().allMatch(this::hasRole);
    }

    public boolean contains(String resource) {
        return facts.resources().find(resource).filter(this::contains).isPresent();
    }

    private boolean hasRole(Resource resource) {
        return facts.resources().isDisabled(resource, facts.topology().cluster().resourceDefaults());
    }

    /// Returns the disabled resource that keeps all of an enabled resource stopped. It can be the first member of a group.
    public Optional<String> neededBy(String name) {
        Optional<Resource> enabled = facts.resources().find(name).filter(resource -> !contains(resource));
        Optional<String> first = enabled.flatMap(resource -> facts.resources().primitives(resource).findFirst()).map(Primitive::name);
        return enabled.flatMap(_ -> Optional.ofNullable(needed.get().get(first.orElse(name))));
    }

    /// Returns `needs disabled lv`, if that is why a resource stays stopped.
    public Optional<String> need(String resource) {
        return neededBy(resource).map(DisabledResources::needs);
    }

    public static String needs(String disabled) {
        return "needs disabled " + disabled;
    }

    /// Returns sentences about resources that do not run: the disabled ones, those that need them, and the others.
    public String whyIdle(List<String> idle) {
        List<String> disabled = idle.stream().filter(name -> contains(name)).toList();
        List<String> waiting = idle.stream().filter(name -> neededBy(name).isPresent()).toList();
        List<String> others = idle.stream().filter(name -> !contains(name) && neededBy(name).isEmpty()).toList();
        List<String> sentences = new ArrayList<>();
        if (!others.isEmpty()) {
            sentences.add("The cluster does not start %s.".formatted(Ranges.of(others)));
        }
        if (!disabled.isEmpty()) {
            sentences.add(Ranges.of(disabled) + Count.form(disabled.size(), " is disabled.", " are disabled."));
        }
        if (!waiting.isEmpty()) {
            sentences.add(Ranges.of(waiting) + Count.form(waiting.size(), " needs a disabled resource, and stays stopped.",
                    " need a disabled resource, and stay stopped."));
        }
        return String.join(" ", sentences);
    }

    private Map<String, String> findNeeded() {
        Map<String, String> found = new HashMap<>();
        if (facts.resources().all().anyMatch(this::hasRole)) {
            for (Idle idle : Placement.onceFenced(facts).idle()) {
                if (idle.root() == Reason.TARGET_ROLE && contains(idle.cause())) {
                    found.put(idle.resource(), outermostDisabled(idle.cause()));
                }
            }
        }
        return found;
    }

    private String outermostDisabled(String name) {
        return facts.resources().find(name).map(facts.resources()::outermost).filter(this::contains).map(Resource::name).orElse(name);
    }
}
