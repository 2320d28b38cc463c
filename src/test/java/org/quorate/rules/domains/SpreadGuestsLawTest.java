package org.quorate.rules.domains;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.ProofSize;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.finding.Fix;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.safety.ChangeGuard;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.CrmSimulate;
import org.quorate.simulate.schedule.Scheduler;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.schedule.StatusWriting;

/// Evenly spread guests are no error, and no fix for replicas puts more of them on one host.
class SpreadGuestsLawTest {

    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());

    private enum Homes {
        EVEN, RANDOM, NONE
    }

    @Test
    void holdsForSomeDesigns() throws CrmSimulate.Failure {
        assertLaw(18, Optional.empty());
    }

    @Test
    @Tag("full")
    void holdsInTheRealScheduler() throws CrmSimulate.Failure {
        assertLaw(ProofSize.CURRENT.of(60), CrmSimulate.find(60));
    }

    @Test
    void theGuardRefusesColocationsThatConcentrateGuests() {
        Designs guests = guests(3, 6, 1, Homes.EVEN, new Random(0));
        DesignCheck spread = DesignCheck.of(CHECKER, guests.design());
        for (int second = 2; second <= 6; second++) {
            for (int first = 1; first < second; first++) {
                guests.colocation("vm" + second, "vm" + first, "-1000");
            }
        }

        assertThat(ChangeGuard.keepsPlacement(spread, spread.after(guests.design()), false)).isFalse();
    }

    private static void assertLaw(int designs, Optional<CrmSimulate> tool) throws CrmSimulate.Failure {
        List<String> broken = new ArrayList<>();
        for (int seed = 0; seed < designs; seed++) {
            Random random = new Random(new SplittableRandom(seed).nextLong());
            int hosts = 2 + random.nextInt(3);
            int guests = 2 + random.nextInt(8);
            Homes homes = Homes.values()[seed % Homes.values().length];
            Design design = guests(hosts, guests, 1 + random.nextInt(hosts), homes, random).design();
            String name = "seed %d, %d guests on %d hosts, %s: ".formatted(seed, guests, hosts, homes);
            broken(design, homes, Math.ceilDiv(guests, hosts), tool).forEach(fault -> broken.add(name + fault));
        }
        assertThat(broken).isEmpty();
    }

    private static List<String> broken(Design design, Homes homes, int share, Optional<CrmSimulate> tool) throws CrmSimulate.Failure {
        List<String> broken = new ArrayList<>();
        for (Finding finding : findings(design)) {
            if (homes == Homes.EVEN && finding.rule().equals("DOM-05")) {
                broken.add("an error");
            }
            if (finding.fixes().isEmpty()) {
                broken.add("no fix for " + finding.rule());
            }
            for (Fix fix : finding.fixes()) {
                Design fixed = fix.edit().apply(design);
                int fullest = mostOnOneHost(fixed, tool);
                if (fullest > share) {
                    broken.add("%s puts %d on one host".formatted(finding.rule(), fullest));
                }
                findings(fixed).forEach(left -> broken.add("%s leaves %s".formatted(finding.rule(), left.rule())));
            }
        }
        return broken;
    }

    private static List<Finding> findings(Design design) {
        return CHECKER.check(design, Facts.of(design.topology()), List.of("DOM-05", "DOM-06")::contains).findings();
    }

    private static int mostOnOneHost(Design design, Optional<CrmSimulate> tool) throws CrmSimulate.Failure {
        SchedulingProblem problem = SchedulingProblem.of(Facts.of(design.topology()));
        ClusterState started = ClusterState.settled(problem);
        Assignment assignment = tool.isPresent() ? tool.get().assign(StatusWriting.cib(started)) : Scheduler.assign(problem, started);
        Map<String, Integer> loads = new HashMap<>();
        assignment.places().forEach((instance, place) -> {
            if (instance.startsWith("vm")) {
                loads.merge(place.runsOn().orElseThrow(), 1, Integer::sum);
            }
        });
        return Collections.max(loads.values());
    }

    private static Designs guests(int hosts, int guests, int racks, Homes homes, Random random) {
        Designs design = Designs.cluster();
        for (int rack = 0; rack < racks; rack++) {
            design.rack("rack" + rack);
        }
        design.hosts(hosts).fenceEach().resource("app").clone("apps", "app");
        for (int host = 0; host < hosts; host++) {
            design.place("host" + (host + 1), "rack" + host * racks / hosts);
        }
        for (int guest = 1; guest <= guests; guest++) {
            design.guest("vm" + guest, "g" + guest).location("apps", "g" + guest, "100");
            if (homes != Homes.NONE) {
                design.location("vm" + guest, "node" + (1 + (homes == Homes.EVEN ? (guest - 1) % hosts : random.nextInt(hosts))), "100");
            }
        }
        return design;
    }
}
