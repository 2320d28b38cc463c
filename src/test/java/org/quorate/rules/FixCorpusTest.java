package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.analysis.Facts;
import org.quorate.export.ExportOptions;
import org.quorate.export.cib.CibExporter;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.Status;

/// Applies all automatic fixes to each CIB of Pacemaker's scheduler tests below a folder (`-Dquorate.corpus=FOLDER`). crm_simulate
/// must then run every resource that it ran before, after a fresh start and from the CIB's own status. The fixes must also obey
/// [NothingTakenLaw].
///
/// `-Dquorate.corpus.fixed=N` takes only N small CIBs. `target/corpus-fixes.txt` has the figures, and names each withheld fix.
@Tag("corpus")
class FixCorpusTest {

    private static final String WAITS = "The remote node is lost, and after REM-33 its connection waits. No time passes in crm_simulate.";
    private static final String RESTARTS =
            "REM-33 changes a migrating connection. The old status demands a restart for that, and the transition is invalid.";

    /// The CIBs in which a resource stops, each with the reason.
    private static final Map<String, String> EXCEPTIONS = Map.of("bug-5025-4.xml",
            "The resource has failed, and the cluster has no quorum. Pacemaker clears the failure, because the resource's agent changed.",
            "promoted-score-startup.xml", "OPS-17 removes promotion scores, which the agent writes. crm_simulate runs no agents.",
            "migrate-both-vms.xml", "RES-54 restarts a clone while two VMs that depend on it migrate, and the transition is invalid.",
            "remote-fence-unclean.xml", WAITS, "remote-unclean2.xml", WAITS,
            "migration-behind-migrating-remote.xml", RESTARTS, "remote-partial-migrate2.xml", RESTARTS);

    /// A larger CIB takes seconds.
    private static final long LARGEST_IN_SAMPLE = 30_000;

    private static final Pattern CONFIGURATION = Pattern.compile("(?s)<configuration>.*</configuration>");
    private static final Pattern SCHEMA = Pattern.compile("validate-with=\"[^\"]*\"");

    private final Checker checker = new Checker(RuleCatalogue.standard());
    private final Map<String, Integer> counts = new TreeMap<>();
    private final Map<String, String> stops = new TreeMap<>();
    private final Map<String, List<String>> violations = new TreeMap<>();
    private final List<String> notes = new ArrayList<>();

    @TempDir
    private Path folder;

    @Test
    void automaticFixesTakeNothingAway() throws IOException {
        String corpus = System.getProperty("quorate.corpus");
        assumeTrue(corpus != null, "no folder of CIBs is given with -Dquorate.corpus");
        List<Path> files = schedulerTests(Path.of(corpus));
        for (Path file : files) {
            judge(file.getFileName().toString(), Files.readString(file));
        }
        List<String> report = new ArrayList<>();
        counts.forEach((what, count) -> report.add("%6d %s".formatted(count, what)));
        stops.forEach((name, stop) -> report.add("%s: %s %s".formatted(name, stop, EXCEPTIONS.getOrDefault(name, "UNEXPECTED"))));
        violations.forEach((name, found) -> report.add("%s: %s UNEXPECTED".formatted(name, found)));
        report.addAll(notes);
        Files.write(Path.of("target", "corpus-fixes.txt"), report);

        assertThat(counts).containsKey("CIBs compared after a fresh start");
        List<String> names = files.stream().map(file -> file.getFileName().toString()).toList();
        assertThat(stops.keySet()).containsExactlyInAnyOrderElementsOf(names.stream().filter(EXCEPTIONS::containsKey).toList());
        assertThat(counts.get("losses and standbys compared")).isPositive();
        assertThat(violations).isEmpty();
    }

    /// A folder without Pacemaker's sources is taken as a whole.
    private static List<Path> schedulerTests(Path corpus) throws IOException {
        List<Path> all;
        try (Stream<Path> files = Files.walk(corpus)) {
            all = files.filter(file -> file.toString().endsWith(".xml")).sorted().toList();
        }
        List<Path> tests = all.stream().filter(file -> file.toString().contains("cts/scheduler/xml/")).toList();
        List<Path> chosen = tests.isEmpty() ? all : tests;
        Integer sample = Integer.getInteger("quorate.corpus.fixed");
        if (sample == null) {
            return chosen;
        }
        List<Path> small = chosen.stream().filter(file -> file.toFile().length() <= LARGEST_IN_SAMPLE).toList();
        int step = Math.ceilDiv(small.size(), sample);
        return Stream.iterate(0, index -> index < small.size(), index -> index + step).map(small::get).toList();
    }

    private void judge(String name, String cib) {
        count("CIBs");
        List<NamedText> input = List.of(new NamedText(name, cib));
        DesignCheck start;
        try {
            Design design = Importer.read(input, true).design();
            start = DesignCheck.of(checker, design, Facts.of(design.topology(), Status.of(Importer.status(input))));
        } catch (UnusableFileException refused) {
            count("CIBs refused by Quorate");
            return;
        }
        Fixer.Fixed fixed = new Fixer(checker).fix(start, List.of());
        fixed.unsafe().forEach((finding, prices) -> {
            count("fixes withheld");
            count("fixes withheld: " + prices.getFirst().kind());
            notes.add("%s: %s withheld. %s".formatted(name, finding.rule(), prices.getFirst().text()));
        });
        fixed.applied().forEach(_ -> count("fixes applied"));
        if (fixed.applied().isEmpty()) {
            count("CIBs without a change");
            return;
        }
        String changed = withConfiguration(cib, new CibExporter().export(fixed.design(), ExportOptions.DEFAULT).text());
        compare(name, "after a fresh start", StartedCluster::of, cib, changed, start.design(), fixed);
        if (cib.contains("<node_state")) {
            compare(name, "from their status", StartedCluster::fromStatus, cib, changed, start.design(), fixed);
        }
        NothingTakenLaw law = new NothingTakenLaw(folder, cib, start.design(), fixed.applied());
        List<String> broken = law.violations();
        if (!broken.isEmpty()) {
            violations.put(name, broken);
        }
        long outages = law.comparedOutages();
        counts.merge("losses and standbys compared", Math.toIntExact(outages), Integer::sum);
        count(outages > 0 ? "CIBs compared after losses and standbys" : "CIBs without a loss or standby to compare");
    }

    private void compare(String name, String when, BiFunction<Path, String, Optional<StartedCluster>> simulation, String cib,
            String changed,
            Design original, Fixer.Fixed fixed) {
        Optional<StartedCluster> after = simulation.apply(folder, changed);
        Set<String> missing = new TreeSet<>();
        original.topology().all(Primitive.class).filter(each -> !original.topology().isFenceDevice(each))
                .forEach(each -> missing.add(each.name()));
        after.ifPresent(cluster -> missing.removeAll(cluster.running()));
        if (after.isEmpty() || !missing.isEmpty()) {
            Optional<StartedCluster> before = simulation.apply(folder, cib);
            if (before.isEmpty()) {
                count("CIBs refused by crm_simulate " + when);
                return;
            }
            missing.retainAll(before.get().running());
        }
        count("CIBs compared " + when);
        if (after.isEmpty() || !missing.isEmpty()) {
            List<String> rules = fixed.applied().stream().map(each -> each.finding().rule()).distinct().toList();
            String result = after.isEmpty() ? "is refused" : "stops " + missing;
            stops.merge(name, "%s %s %s.".formatted(rules, result, when), (first, second) -> first + " " + second);
        }
    }

    /// Keeps the status and the attributes of the original, which an export omits.
    private static String withConfiguration(String cib, String exported) {
        String changed = replaceFirst(CONFIGURATION, cib, exported);
        return replaceFirst(SCHEMA, changed, exported);
    }

    private static String replaceFirst(Pattern part, String text, String source) {
        Matcher replacement = part.matcher(source);
        assertThat(replacement.find()).isTrue();
        return part.matcher(text).replaceFirst(Matcher.quoteReplacement(replacement.group()));
    }

    private void count(String what) {
        counts.merge(what, 1, Integer::sum);
    }
}
