package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.model.NvSet;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.Value;
import org.quorate.model.edit.Changes;

/// Keeps resources where they are when a host returns. No stickiness is offered against a score of INFINITY.
final class RaiseStickiness implements Cure {

    private static final String OPTION = "resource-stickiness";
    private static final int USUAL = 100;
    private static final int MOST_RESOURCES = 3;

    @Override
    public List<Candidate> against(Trouble trouble) {
        List<Candidate> candidates = new ArrayList<>();
        if (!NvSet.names(trouble.topology().cluster().resourceDefaults(), OPTION)) {
            candidates
                    .add(Candidate.of("Set the resource default %s=%d".formatted(OPTION, USUAL), Optional.empty(), Candidate.Effort.OPTION,
                            design -> Changes.cluster(design, all -> all.withResourceDefaults(sticky(all.resourceDefaults(), USUAL)))));
        }
        trouble.cause().links().reversed().stream().flatMap(link -> link.element().stream()).distinct()
                .flatMap(id -> trouble.topology().find(id, Resource.class).stream()).limit(MOST_RESOURCES)
                .forEach(resource -> raising(trouble.facts(), resource).ifPresent(candidates::add));
        return candidates;
    }

    /// Outweighs the preferences of a resource and of those that follow it.
    private static Optional<Candidate> raising(Facts facts, Resource resource) {
        long preference = facts.resources().topLevel().filter(each -> each.equals(resource) || facts.colocations().follows(each, resource))
                .mapToLong(each -> preference(facts, each)).sum();
        long stickiness = Math.max(USUAL, 2 * preference);
        if (stickiness >= Score.LIMIT) {
            return Optional.empty();
        }
        return Optional.of(Candidate.of("Set %s=%d on %s".formatted(OPTION, stickiness, resource.name()), Optional.of(resource.id()),
                Candidate.Effort.OPTION, design -> Changes.element(design, resource.id(), Resource.class,
                        each -> each.withMetaAttributes(sticky(each.metaAttributes(), stickiness)))));
    }

    private static long preference(Facts facts, Resource resource) {
        IntSummaryStatistics scores =
                facts.locations().allowed(resource).stream().mapToInt(node -> facts.locations().score(resource, node).orElse(0))
                        .summaryStatistics();
        return scores.getCount() == 0 ? 0 : (long) scores.getMax() - scores.getMin();
    }

    private static List<NvSet> sticky(List<NvSet> options, long stickiness) {
        return NvSet.with(options, OPTION, Optional.of(Value.of(Long.toString(stickiness))));
    }
}
