package org.quorate.rules.nodes;

import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.AclRole;
import org.quorate.model.Alert;
import org.quorate.model.ClusterElement;
import org.quorate.model.Constraint;
import org.quorate.model.FencingLevel;
import org.quorate.model.Resource;
import org.quorate.model.Tag;
import org.quorate.model.Template;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;

final class Nod16ValidIds extends BuiltInRule {

    /// An XML name without a colon (NCName).
    private static final Pattern ID = Pattern.compile("[\\p{L}_][\\p{L}\\p{M}\\p{Nd}._\\u00B7-]*");

    Nod16ValidIds() {
        super(declare("NOD-16").inputs(RequiredInputs.ANY_FILE.only()).goalImpact(GoalImpact.ANY));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().all(ClusterElement.class).flatMap(element -> ids(element).filter(id -> !ID.matcher(id).matches())
                .map(id -> Problem.of("\"%s\" is not a valid id, so Pacemaker rejects the CIB.".formatted(id), element.id()).at("id", id)
                        .because("An id starts with a letter or _, and contains only letters, digits, _, - and the full stop.")));
    }

    /// Nodes and ACL users may have any name: their ids have another type in the schema.
    private static Stream<String> ids(ClusterElement element) {
        return switch (element) {
            case Alert alert -> Stream.concat(Stream.of(alert.name()), alert.recipients().stream().flatMap(each -> each.id().stream()));
            case Resource _, Template _, Constraint _, Tag _, AclRole _, FencingLevel _ -> Stream.of(element.name());
            default -> Stream.empty();
        };
    }
}
