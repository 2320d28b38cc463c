package org.quorate.rules.capacity;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.model.Design;
import org.quorate.model.Resource;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.simulate.Idle;
import org.quorate.simulate.Placement;
import org.quorate.simulate.schedule.Reason;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Asks the scheduler itself whether what finds no room finds it when it is placed first.
final class Cap08PlacedFirst extends BuiltInRule {

    Cap08PlacedFirst() {
        super(declare("CAP-08"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        if (!Capacity.of(facts).isHeeded() || facts.resources().all().anyMatch(resource -> Capacity.priority(resource) != 0)) {
            return Stream.empty();
        }
        List<Resource> homeless = Placement.estimate(facts).idle().stream().filter(idle -> idle.reason() == Reason.CAPACITY)
                .flatMap(idle -> facts.resources().find(idle.resource()).stream()).map(facts.resources()::outermost).distinct().toList();
        if (homeless.isEmpty()) {
            return Stream.empty();
        }
        List<String> names = homeless.stream().map(Resource::name).toList();
        Edit first = homeless.stream().map(resource -> Remedy.setMeta(resource, "priority", "1")).reduce(Edit::then).orElseThrow();
        return roomFor(facts, first)
                ? Stream.of(Problem.of("%s %s stopped for lack of capacity, but would fit if %s placed first."
                        .formatted(Names.listed(names, 3),
                                Count.form(names.size(), "stays", "stay"), Count.form(names.size(), "it were", "they were")),
                        homeless.stream().map(Resource::id).toList())
                        .because("Pacemaker places resources one at a time, and does not move them to free capacity.")
                        .choice("Set priority=1 on " + Names.listed(names, 3), first))
                : Stream.empty();
    }

    private static boolean roomFor(Facts facts, Edit first) {
        Design design = first.apply(Design.of(facts.topology()));
        return Placement.estimate(Facts.of(design.topology())).idle().stream().map(Idle::reason).noneMatch(Reason.CAPACITY::equals);
    }
}
