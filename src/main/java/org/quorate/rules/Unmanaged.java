package org.quorate.rules;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.quorate.analysis.Facts;
import org.quorate.model.CibBoolean;
import org.quorate.model.NvSet;
import org.quorate.model.Resource;
import org.quorate.model.edit.Edit;

/// What the cluster leaves alone: `is-managed=false` or `maintenance=true`.
public final class Unmanaged {

    private static final String IS_MANAGED = "is-managed";
    private static final String MAINTENANCE = "maintenance";

    private Unmanaged() {
    }

    public static boolean isSaidIn(List<NvSet> meta) {
        return NvSet.text(meta, IS_MANAGED).filter(CibBoolean::isFalse).isPresent()
                || NvSet.text(meta, MAINTENANCE).filter(CibBoolean::isTrue).isPresent();
    }

    /// Whether the resource defaults make a resource unmanaged: neither it nor a group or clone around it overrides them.
    public static boolean isByDefault(Facts facts, Resource resource) {
        List<NvSet> defaults = facts.topology().cluster().resourceDefaults();
        Predicate<String> isUnset = option -> facts.resources().inherited(resource, option, List.of()).isEmpty();
        return isUnset.test(IS_MANAGED) && NvSet.text(defaults, IS_MANAGED).filter(CibBoolean::isFalse).isPresent()
                || isUnset.test(MAINTENANCE) && NvSet.text(defaults, MAINTENANCE).filter(CibBoolean::isTrue).isPresent();
    }

    /// Returns the option that makes a resource unmanaged.
    public static String option(List<NvSet> meta) {
        return NvSet.text(meta, IS_MANAGED).filter(CibBoolean::isFalse).isPresent() ? IS_MANAGED : MAINTENANCE;
    }

    /// The same without what keeps the cluster from it.
    public static List<NvSet> without(List<NvSet> meta) {
        return NvSet.with(NvSet.with(meta, IS_MANAGED, Optional.empty()), MAINTENANCE, Optional.empty());
    }

    public static Edit end(Resource resource) {
        return Remedy.change("Let the cluster manage " + resource.name(), resource.id(), Resource.class,
                each -> each.withMetaAttributes(without(each.metaAttributes())));
    }
}
