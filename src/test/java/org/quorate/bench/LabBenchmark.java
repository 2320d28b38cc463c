package org.quorate.bench;

import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.cli.output.LabText;
import org.quorate.cli.output.Streams;
import org.quorate.designfile.DesignFile;
import org.quorate.lab.Lab;
import org.quorate.lab.LabPlan;
import org.quorate.lab.LabUser;
import org.quorate.lab.compare.LabComparison;
import org.quorate.lab.compare.StepComparison;
import org.quorate.model.Scenario;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.timeline.Downtime;

/// Times the start of a sample's lab, and each recovery beside its prediction. Needs a quiet computer.
///
/// The arguments are a file in `samples` (default: the three-node sample) and the numbers of the scenarios to run (default: all).
public final class LabBenchmark {

    private static final String SAMPLE = "three-node-remotes-guests.yaml";

    private LabBenchmark() {
    }

    public static void main(String[] arguments) throws Exception {
        Path folder = Files.createTempDirectory("lab-benchmark");
        try {
            LabUser user = new LabUser(folder);
            user.copy("samples/" + sample(arguments));
            user.java(Measurement.class.getName(), arguments).inheritIO().start().waitFor();
        } finally {
            new ProcessBuilder("rm", "-rf", folder.toString()).start().waitFor();
        }
    }

    private static String sample(String[] arguments) {
        return Stream.of(arguments).filter(word -> word.endsWith(".yaml")).findFirst().orElse(SAMPLE);
    }

    /// The part that runs as an ordinary user.
    public static final class Measurement {

        private Measurement() {
        }

        public static void main(String[] arguments) throws Exception {
            LabPlan plan = LabPlan.of(DesignFile.read(Path.of(sample(arguments))).design());
            List<Scenario> all = plan.design().scenarios();
            System.out.printf("Targets: up within 90 s; recovery within 15 %% or 10 s of the prediction%n");
            List<Scenario> chosen = Stream.of(arguments).filter(word -> !word.equals(sample(arguments)))
                    .map(number -> all.get(Integer.parseInt(number) - 1)).toList();
            for (Scenario each : chosen.isEmpty() ? all : chosen) {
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
                    StepComparison step = comparison.next(events, lab.awaitStable(new LabText(Streams.standard().errorText()).following()));
                    step.resources().forEach(Measurement::print);
                    System.out.printf("  result %s, load average %.1f%n", step.agrees() ? "as predicted" : "DIFFERS",
                            ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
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
