package org.quorate.advice.cure;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.quorate.model.NvSet;
import org.quorate.model.Resource;
import org.quorate.model.Value;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Remedy;
import org.quorate.text.Names;

/// Lets a resource restart on its node after a failure. It changes `migration-threshold` where the design sets it.
final class RaiseThreshold implements Cure {

    private static final String THRESHOLD = "migration-threshold";
    private static final String EXPIRY = "failure-timeout";
    private static final String USUAL_THRESHOLD = "3";
    private static final String USUAL_EXPIRY = "10min";

    @Override
    public List<Candidate> against(Trouble trouble) {
        Resource stopped = trouble.resources().getFirst();
        List<Resource> holders = trouble.facts().topology().all(Resource.class)
                .filter(each -> trouble.facts().resources().isIn(each.name(), stopped) && NvSet.names(each.metaAttributes(), THRESHOLD))
                .toList();
        List<NvSet> defaults = trouble.topology().cluster().resourceDefaults();
        boolean expires = trouble.facts().resources().primitives(stopped)
                .anyMatch(each -> trouble.facts().resources().inherited(each, EXPIRY, defaults).isPresent());
        String values = THRESHOLD + "=" + USUAL_THRESHOLD + (expires ? "" : " and " + EXPIRY + "=" + USUAL_EXPIRY);
        if (holders.isEmpty()) {
            return List.of(Candidate.of("Set %s in the resource defaults".formatted(values), Optional.empty(), Candidate.Effort.OPTION,
                    design -> Changes.cluster(design, all -> all.withResourceDefaults(raised(all.resourceDefaults(), expires)))));
        }
        String label = "Set %s on %s".formatted(values, Names.listed(holders.stream().map(Resource::name).toList()));
        UnaryOperator<Resource> raising = each -> each.withMetaAttributes(raised(each.metaAttributes(), expires));
        Edit edit = holders.stream().map(each -> Remedy.change(label, each.id(), Resource.class, raising)).reduce(Edit::then).orElseThrow();
        return List.of(new Candidate(edit, Optional.of(holders.getFirst().id()), Candidate.Effort.OPTION));
    }

    private static List<NvSet> raised(List<NvSet> options, boolean expires) {
        List<NvSet> raised = NvSet.with(options, THRESHOLD, Optional.of(Value.of(USUAL_THRESHOLD)));
        return expires ? raised : NvSet.with(raised, EXPIRY, Optional.of(Value.of(USUAL_EXPIRY)));
    }
}
