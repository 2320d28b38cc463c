package org.quorate.rules.operation;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.software.PropertyEdit;
import org.quorate.model.OptionHistory;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Ops07CutOffNodesPanic extends BuiltInRule {

    Ops07CutOffNodesPanic() {
        super(declare("OPS-07"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        String property = PropertyEdit.name(facts.topology().cluster(), facts.version(), "fence-reaction");
        if (facts.topology().cluster().property(property).filter("panic"::equals).isPresent()
                || !facts.version().supports(OptionHistory.Kind.PROPERTY, "fence-reaction", "panic")) {
            return Stream.empty();
        }
        return facts.fencing().devices().stream().filter(device -> device.agent() == FenceAgent.FABRIC).limit(1)
                .map(device -> Problem.of("%s cuts nodes off from storage, but %s is stop; expected panic."
                        .formatted(device.name(), property), device.primitive().id())
                        .because("A fenced node only stops Pacemaker, and stays up without access to its storage.")
                        .choice(Remedy.setProperty(property, "panic")));
    }
}
