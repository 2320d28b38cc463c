package org.quorate.rules.nodes;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.AclRole;
import org.quorate.model.Alert;
import org.quorate.model.ClusterElement;
import org.quorate.model.Constraint;
import org.quorate.model.ElementId;
import org.quorate.model.Resource;
import org.quorate.model.Tag;
import org.quorate.model.Template;
import org.quorate.model.Unmodelled;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;

final class Nod12UniqueIds extends BuiltInRule {

    /// in what is kept as XML, as a group is that has a copy of another resource
    private static final Pattern OBJECT =
            Pattern.compile("<(?:primitive|group|clone|master|bundle|template|rsc_[a-z]+)\\s[^<>]*?\\bid=\"([^\"]+)\"");

    Nod12UniqueIds() {
        super(declare("NOD-12").inputs(RequiredInputs.ANY_FILE.only()).goalImpact(GoalImpact.ANY));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Map<String, List<ElementId>> byId = new LinkedHashMap<>();
        facts.topology().all(ClusterElement.class).forEach(element -> ids(element)
                .forEach(id -> byId.computeIfAbsent(id, _ -> new ArrayList<>()).add(element.id())));
        return byId.entrySet().stream().filter(same -> same.getValue().size() > 1)
                .map(same -> Problem.of(
                        "The id \"%s\" is used by %d objects, so Pacemaker rejects the CIB."
                                .formatted(same.getKey(), same.getValue().size()),
                        same.getValue().stream().distinct().toList()).at("id", same.getKey()));
    }

    private static List<String> ids(ClusterElement element) {
        return switch (element) {
            case Resource _, Template _, Constraint _, Tag _, Alert _, AclRole _ -> List.of(element.name());
            case Unmodelled other -> OBJECT.matcher(other.xml()).results().map(found -> found.group(1)).toList();
            default -> List.of();
        };
    }
}
