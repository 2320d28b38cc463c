package org.quorate.bench;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.designfile.DesignFile;
import org.quorate.lab.Lab;
import org.quorate.lab.LabPlan;
import org.quorate.lab.LabUser;
import org.quorate.lab.compare.LabComparison;
import org.quorate.lab.compare.StepComparison;
import org.quorate.model.Scenario;
import org.quorate.simulate.whatif.Downtime;
import org.quorate.simulate.whatif.Event;
import org.quorate.simulate.whatif.WhatIf;

/// Times the start of the three-node sample's lab, and each recovery beside its prediction. Needs a quiet computer.
///
/// The arguments are the numbers of the scenarios to run; without any, all run.
public final class LabBenchmark {

    private static final String SAMPLE = "three-node-remotes-guests.yaml";

    private LabBenchmark() {
    }

    public static void main(String[] arguments) throws Exception {
        Path folder = Files.createTempDirectory("lab-benchmark");
        try {
            LabUser user = new LabUser(folder);
            user.copy("samples/" + SAMPLE);
            user.java(Measurement.class.getName(), arguments).inheritIO().start().waitFor();
        } finally {
            new ProcessBuilder("rm", "-rf", folder.toString()).start().waitFor();
        }
    }

    /// The part that runs as an ordinary user.
    public static final class Measurement {

        private Measurement() {
        }

        public static void main(String[] numbers) throws Exception {
            LabPlan plan = LabPlan.of(DesignFile.read(Path.of(SAMPLE)).design());
            List<Scenario> all = plan.design().scenarios();
            System.out.printf("Targets: up within 90 s; recovery within 15 %% or 10 s of the prediction%n");
            for (Scenario each : numbers.length == 0 ? all
                    : Stream.of(numbers).map(number -> all.get(Integer.parseInt(number) - 1)).toList()) {
                measure(plan, each);
            }
        }

        private static void measure(LabPlan plan, Scenario scenario) throws Exception {
            long start = System.nanoTime();
            try (Lab lab = Lab.start(plan, LabPlan.Size.LIMIT, Measurement::progress)) {
                System.out.printf("%s: up after %.0f s%n", scenario.name(), (System.nanoTime() - start) / 1e9);
                LabComparison comparison = LabComparison.of(plan, lab);
                for (List<Event> events : WhatIf.of(plan.facts()).words().instants(scenario.steps())) {
                    lab.apply(events);
                    comparison.next(events, lab.awaitStable(_ -> {})).resources().forEach(Measurement::print);
                }
            }
        }

        private static void progress(String line) {
            System.err.println(line);
        }

        private static void print(StepComparison.ResourceRow row) {
            row.observed().downtime().ifPresent(observed -> {
                long predicted = row.predicted().downtime().orElse(0L);
                System.out.printf("  %-10s predicted %3d s, observed %3d s: %s%n", row.resource(), Downtime.toSeconds(predicted),
                        Downtime.toSeconds(observed),
                        Math.abs(observed - predicted) <= Math.max(10_000, predicted * 0.15) ? "met" : "MISSED");
            });
        }
    }
}
