package org.quorate.cib;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import org.quorate.model.Foreign;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Value;

/// Sets of pairs.
final class SetReading {

    private static final List<String> USUAL = List.of("rule", "nvpair");

    private final Reading reading;
    private final RuleReading rules;

    SetReading(Reading reading) {
        this.reading = reading;
        rules = new RuleReading(reading);
    }

    List<NvSet> instanceAttributes(String owner, XmlObject object) {
        return sets(object, XmlSets.InstanceAttributes.class, index -> CibIds.set(owner, "instance_attributes", index));
    }

    List<NvSet> metaAttributes(String owner, XmlObject object) {
        return sets(object, XmlSets.MetaAttributes.class, index -> CibIds.set(owner, "meta_attributes", index));
    }

    List<NvSet> utilization(String owner, XmlObject object) {
        return sets(object, XmlSets.Utilization.class, index -> CibIds.set(owner, "utilization", index));
    }

    /// The sets of one kind in an object.
    ///
    /// @param ids   the id that the set at an index has by nature
    List<NvSet> sets(XmlObject object, Class<? extends XmlSets.NvSetObject> kind, IntFunction<String> ids) {
        List<NvSet> sets = new ArrayList<>();
        object.children(kind).forEach(set -> sets.add(set(set, ids.apply(sets.size()))));
        return sets;
    }

    private NvSet set(XmlSets.NvSetObject set, String natural) {
        boolean own = set.reference == null;
        String id = own ? set.id().orElse(natural) : natural;
        Optional<XmlSets.Rule> first = set.children(XmlSets.Rule.class).findFirst().filter(RuleReading::isPlain);
        Foreign foreign = reading.foreign(set, child -> child instanceof XmlSets.NvPair pair && isPlain(pair)
                || first.isPresent() && child == first.get(), USUAL);
        List<Nv> pairs = set.children(XmlSets.NvPair.class).filter(SetReading::isPlain).map(pair -> pair(pair, id)).toList();
        return new NvSet(own ? reading.written(set.id, natural) : set.id(), set.reference(), Optional.ofNullable(set.score),
                first.map(rule -> rules.rule(rule, CibIds.rule(id, 0))), pairs, foreign);
    }

    /// whether the model has a place for all of it
    private static boolean isPlain(XmlSets.NvPair pair) {
        return pair.isLeaf() && (pair.reference == null ? pair.name != null : pair.value == null && !"".equals(pair.name));
    }

    private Nv pair(XmlSets.NvPair pair, String set) {
        if (pair.reference != null) {
            return new Nv(Objects.requireNonNullElse(pair.name, ""), new Value.Shared(pair.reference), pair.id());
        }
        String name = Objects.requireNonNull(pair.name);
        Value value = pair.value == null ? new Value.Absent() : SecretPlaceholder.value(pair.value);
        return new Nv(name, value, reading.written(pair.id, CibIds.pair(set, name)));
    }
}
