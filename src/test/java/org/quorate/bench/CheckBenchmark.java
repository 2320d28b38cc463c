package org.quorate.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.export.ExportOptions;
import org.quorate.export.cib.CibExporter;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.Placement;
import org.quorate.template.Templates;

/// Our check and placement beside crm_verify and crm_simulate, on the reference deployment, in one run: medians in
/// milliseconds, and ratios; then the check alone of growing clusters, up to 10,000 primitives and 1,000 nodes. The machine
/// should be quiet. To run this or another benchmark class:
///
/// ```sh
/// ./quorate --version && mvn -q test-compile
/// java -cp 'target/classes:target/test-classes:target/lib/*' org.quorate.bench.CheckBenchmark
/// ```
public final class CheckBenchmark {

    private static final int WARM_UP = 60;
    private static final int RUNS = 11;
    private static final int HOSTS = 16;

    private CheckBenchmark() {
    }

    interface Work {
        void run() throws IOException, InterruptedException;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Design design = Templates.named("scale-out-16-64-64").orElseThrow().create(Map.of());
        Path cib = Files.writeString(Files.createTempFile("reference", ".xml"), new CibExporter().export(design, ExportOptions.DEFAULT).text());
        Checker checker = new Checker(RuleCatalogue.standard());
        for (int i = 0; i < WARM_UP; i++) {
            checker.check(design);
            Placement.estimate(Facts.of(design.topology()));
        }
        double check = median(() -> checker.check(design));
        double placement = median(() -> Placement.estimate(Facts.of(design.topology())));
        double verify = median(() -> process("/usr/sbin/crm_verify", "-x", cib.toString()));
        double simulate = median(() -> process("/usr/sbin/crm_simulate", "-R", "-x", cib.toString()));
        Files.delete(cib);
        line("check, warm, 16/64/64", check, verify, "crm_verify");
        line("placement, warm, 16/64/64", placement, simulate, "crm_simulate -R");
        for (int primitives : List.of(100, 1_000, 10_000)) {
            growth(checker, 0, primitives);
        }
        for (int guests : List.of(84, 984)) {
            growth(checker, guests, 10_000);
        }
    }

    /// so many services, each drawn to one node, on 16 cluster nodes and so many guest nodes
    private static void growth(Checker checker, int guests, int services) throws IOException, InterruptedException {
        Designs designs = Designs.cluster().hosts(HOSTS).fenceEach();
        for (int i = 1; i <= guests; i++) {
            designs.guest("vm" + i, "guest" + i);
        }
        for (int i = 1; i <= services; i++) {
            designs.resource("service" + i).location("service" + i, guests == 0 ? "node" + (1 + i % HOSTS) : "guest" + (1 + i % guests), "100");
        }
        Design design = designs.design();
        System.out.printf("| check, %,d services on %,d nodes | %.0f |%n", services, HOSTS + guests, median(() -> checker.check(design)));
    }

    private static void line(String what, double ours, double theirs, String tool) {
        System.out.printf("| %s | %.0f | %s | %.0f | %.2f |%n", what, ours, tool, theirs, ours / theirs);
    }

    private static double median(Work work) throws IOException, InterruptedException {
        List<Double> times = new ArrayList<>();
        for (int i = 0; i < RUNS; i++) {
            long start = System.nanoTime();
            work.run();
            times.add((System.nanoTime() - start) / 1e6);
        }
        times.sort(null);
        return times.get(RUNS / 2);
    }

    private static void process(String... command) throws IOException, InterruptedException {
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor();
    }
}
