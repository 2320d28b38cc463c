package org.quorate.rules.resources;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.model.Element;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.text.Count;
import org.quorate.text.Names;

final class Res13Stickiness extends BuiltInRule {

    Res13Stickiness() {
        super(declare("RES-13").coverage(Coverage.WARNINGS));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        if (NvSet.names(facts.topology().cluster().resourceDefaults(), "resource-stickiness")) {
            return Stream.empty();
        }
        List<Primitive> loose = Capacity.of(facts).vms().filter(vm -> !NvSet.names(vm.metaAttributes(), "resource-stickiness")).toList();
        return loose.isEmpty() ? Stream.empty()
                : Stream.of(Problem.of("%s %s no resource-stickiness.".formatted(Names.first(loose.stream().map(Element::name).toList(), 3), Count.form(loose.size(), "has", "have")),
                        loose.stream().map(Primitive::id).toList())
                        .because("Pacemaker can move a running virtual machine whenever scores or the load balance change.")
                        .fix(Remedy.setResourceDefault("resource-stickiness", "100")));
    }
}
