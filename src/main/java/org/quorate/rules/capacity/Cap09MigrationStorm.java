package org.quorate.rules.capacity;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.model.CibBoolean;
import org.quorate.model.Numbers;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Cap09MigrationStorm extends BuiltInRule {

    private static final int MANY = 4;

    Cap09MigrationStorm() {
        super(declare("CAP-09").goalImpact(GoalImpact.HARMLESS));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        long limit = facts.topology().cluster().property("migration-limit").flatMap(Numbers::integer).orElse(-1);
        List<Primitive> migrating = Capacity.of(facts).vms()
                .filter(vm -> vm.meta("allow-migrate").filter(CibBoolean::isTrue).isPresent()).toList();
        int hosts = facts.nodes().clusterNodes().size();
        if (limit > 0 || hosts == 0 || migrating.size() <= MANY * hosts) {
            return Stream.empty();
        }
        return Stream.of(Problem.of("migration-limit is not set for %d live-migrating virtual machines on %d cluster nodes."
                .formatted(migrating.size(), hosts))
                .at("migration-limit")
                .because("A node that enters standby migrates all its virtual machines at once, which slows every migration.")
                .fix(Remedy.setProperty("migration-limit", "2")));
    }
}
