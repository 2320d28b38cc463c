package org.quorate.analysis.agents;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.resources.Resources;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;

/// What an agent is handed: its parameters, those of the groups and clones around it, and whether it is cloned. A secret, and what hangs on
/// a rule, is set and has no known value.
///
/// Source: Pacemaker lib/pengine/complex.c (`get_rsc_attributes`); resource-agents heartbeat/ocf-shellfuncs.in
record AgentSetting(List<NvSet> parameters, Resource outermost) {

    static final String TRUE = "yes|true|1|YES|TRUE|True|ja|on|ON";

    static AgentSetting of(Resources resources, Primitive primitive) {
        Resource outermost = resources.outermost(primitive);
        return new AgentSetting(Stream.concat(Stream.concat(Stream.of(primitive), resources.parent(primitive.name()).stream()),
                Stream.of(outermost)).flatMap(each -> each.instanceAttributes().stream()).toList(), outermost);
    }

    Optional<String> value(String name) {
        return NvSet.text(parameters, name).filter(text -> !text.isEmpty() && !text.equals("lrm://")
                && parameters.stream().noneMatch(set -> set.rule().isPresent() && set.pair(name).isPresent()));
    }

    boolean lacks(String name) {
        return parameters.stream().flatMap(set -> set.pair(name).stream()).allMatch(pair -> pair.text().equals(Optional.of("")));
    }

    boolean has(String name) {
        return !lacks(name);
    }

    boolean is(String name, String pattern) {
        return value(name).filter(text -> text.matches(pattern)).isPresent();
    }

    /// Whether it has a known value of another form.
    boolean isOther(String name, String pattern) {
        return value(name).isPresent() && !is(name, pattern);
    }

    boolean isOn(String name) {
        return is(name, TRUE);
    }

    boolean isOff(String name) {
        return lacks(name) || isOther(name, TRUE);
    }

    boolean isCloned() {
        return outermost instanceof Clone;
    }

    boolean isPromotable() {
        return outermost instanceof Clone clone && clone.isPromotable();
    }

    /// How many instances are promoted; 0 without roles.
    int promoted() {
        return outermost instanceof Clone clone && clone.isPromotable() ? clone.promotedMax() : 0;
    }

    /// What a bundle hands on is not judged.
    boolean lacksRoles() {
        return !isPromotable() && !(outermost instanceof Bundle);
    }

    /// Whether the clone around it has a meta attribute of a form.
    boolean cloneHas(String name, String pattern) {
        return outermost instanceof Clone clone && clone.meta(name).filter(text -> text.matches(pattern)).isPresent();
    }
}
