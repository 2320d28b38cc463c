package org.quorate.model.edit;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.model.Components;
import org.quorate.model.Element;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Resolution;
import org.quorate.model.Topology;
import org.quorate.model.Value;

/// Stores objects that were edited in their stored form. A new value that would lose against an inherited or shared one goes through
/// [Overrides] instead.
final class OwnValues {

    private OwnValues() {
    }

    /// @param component the list of attribute sets that has the value
    private record Setting(Element owner, String component, String name, Optional<Value> value) {

        Element in(Element element) {
            return (Element) Components.with((Record) element, component, NvSet.with(sets(element, component), name, value));
        }

        Setting asIn(Element element) {
            return new Setting(owner, component, name, NvSet.value(sets(element, component), name));
        }
    }

    static Topology stored(Topology topology, List<? extends Element> edited) {
        Resolution resolution = new Resolution(topology);
        List<Element> withoutLosers = new ArrayList<>();
        List<Setting> losers = new ArrayList<>();
        for (Element element : edited) {
            Element old = topology.find(element.id(), element.getClass()).map(Element.class::cast).orElse(element);
            List<Setting> own = old.equals(element) ? List.of() : losers(old, element, resolution.of(element));
            Element rest = element;
            for (Setting loser : own) {
                rest = loser.asIn(old).in(rest);
            }
            withoutLosers.add(rest);
            losers.addAll(own);
        }
        Topology result = resolution.keptIn(topology.withElements(topology.elements().with(withoutLosers)));
        if (edited.size() == 1) {
            // The object's references to its own parts follow the edit.
            result = result.withElements(result.elements().with(withoutLosers));
        }
        for (Setting loser : losers) {
            result = Overrides.changed(result, result.find(loser.owner().id()).orElseThrow(), loser::in);
        }
        return result;
    }

    /// Returns the new values of an object that are not its only effective ones.
    private static List<Setting> losers(Element old, Element edited, Element resolved) {
        List<Setting> losers = new ArrayList<>();
        if (resolved.equals(edited)) {
            return losers;
        }
        for (RecordComponent part : edited.getClass().getRecordComponents()) {
            List<NvSet> own = sets(edited, part.getName());
            List<NvSet> effective = sets(resolved, part.getName());
            for (String name : own.stream().flatMap(set -> set.pairs().stream()).map(Nv::name).distinct().toList()) {
                Optional<Value> value = NvSet.value(own, name).filter(each -> each instanceof Value.Text || each instanceof Value.Secret);
                boolean isNew = value.isPresent() && !value.equals(NvSet.value(sets(old, part.getName()), name));
                boolean wins = value.equals(NvSet.value(effective, name)) && !NvSet.ties(effective).contains(name);
                if (isNew && !wins) {
                    losers.add(new Setting(edited, part.getName(), name, value));
                }
            }
        }
        return losers;
    }

    private static List<NvSet> sets(Element element, String component) {
        return NvSet.listed(Components.get((Record) element, component));
    }
}
