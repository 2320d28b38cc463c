package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Resource;
import org.quorate.rules.resources.AttributeTypo;

/// Corrects a misspelt node attribute that keeps a resource off a remaining node.
final class CorrectAttribute implements Cure {

    @Override
    public List<Candidate> against(Trouble trouble) {
        Set<String> usable = trouble.usable().map(Node::name).collect(Collectors.toSet());
        List<Candidate> candidates = new ArrayList<>();
        for (Resource resource : trouble.resources()) {
            for (AttributeTypo typo : AttributeTypo.excluding(trouble.facts(), resource)) {
                if (usable.contains(typo.node())) {
                    candidates.add(new Candidate(typo.correction(), Optional.of(typo.constraint().id()), Candidate.Effort.OPTION)
                            .needing("Check that %s can run %s: %s requires %s, and %s looks like a typing error.".formatted(typo.node(),
                                    resource.name(), typo.constraint().name(), typo.wanted(), typo.written())));
                }
            }
        }
        return candidates;
    }
}
