package org.quorate.rules.remote.connections;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.AgentKind;
import org.quorate.model.Constraint;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Primitive;
import org.quorate.model.Resolution;
import org.quorate.model.Template;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.text.Names;

final class Rem36ConnectionHasNoTemplate extends BuiltInRule {

    private static final int NAMED = 3;

    Rem36ConnectionHasNoTemplate() {
        super(declare("REM-36").goalImpact(GoalImpact.ANY));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Topology stored = facts.asWritten();
        return stored.all(Template.class).filter(template -> AgentKind.REMOTE.includes(template.agent()))
                .map(template -> problem(stored, template));
    }

    private static Problem problem(Topology stored, Template template) {
        List<Primitive> connections = connections(stored, template).toList();
        String message = "Template %1$s has the agent ocf:pacemaker:remote, so Pacemaker creates a remote node named %1$s."
                .formatted(template.name());
        Problem problem = Problem.of(message,
                Stream.<Element>concat(Stream.of(template), connections.stream()).map(Element::id).toList());
        if (!connections.isEmpty()) {
            String names = Names.listed(connections.stream().map(Primitive::name).toList(), NAMED);
            problem = problem.because("It creates no node for %s.".formatted(names));
        }
        // A constraint on the template would be deleted with it.
        boolean isConstrained = stored.all(Constraint.class).anyMatch(constraint -> constraint.resources().contains(template.name()));
        String label = "Copy the settings of %s to its connections, and delete it".formatted(template.name());
        return isConstrained ? problem
                : problem.fix(Edit.of(label, design -> withOwnSettings(design, template)).then(Remedy.remove(template)));
    }

    private static Stream<Primitive> connections(Topology stored, Template template) {
        return stored.all(Primitive.class).filter(primitive -> primitive.template().equals(Optional.of(template.name())));
    }

    private static Design withOwnSettings(Design design, Template template) {
        Topology stored = design.topology();
        Resolution resolution = new Resolution(stored);
        List<Primitive> complete = connections(stored, template).map(each -> resolution.of(each).withTemplate(Optional.empty())).toList();
        return design.withTopology(resolution.keptIn(stored.withElements(stored.elements().with(complete))));
    }
}
