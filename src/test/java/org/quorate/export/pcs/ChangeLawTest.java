package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.ProofSize;
import org.quorate.RealTool.Outcome;
import org.quorate.cli.Answer;
import org.quorate.finding.UnusableFileException;

/// The law of changes. A script from two designs, or from the cluster's CIB, leads to the new design plus the settings of operators, and
/// crm_simulate interrupts only what its plan announces. Otherwise the script refuses before its first change, with a true reason.
///
/// The expected CIB is the export of the new design, on which the real tools have run the same commands of the operators.
class ChangeLawTest {

    private static final int SEEDS = 60;
    /// A line of the plan, or of crm_simulate's summary: the verb, the resource without the number of its instance, and the rest.
    private static final Pattern ACTION =
            Pattern.compile("(?m)^ +[>*] (Stop|Restart|Move|Migrate|Demote|Recover|Fence \\(\\w+\\)) +([^ :]+)(.*)$");
    private static final Pattern TARGET = Pattern.compile("-> +(\\S+) +\\)");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 39})
    void aChangeKeepsSettingsAndAnnouncesItsInterruptions(long seed) throws IOException, UnusableFileException {
        RandomChange change = new RandomChange(seed);
        Files.writeString(folder.resolve("old.yaml"), change.oldDesign);
        Files.writeString(folder.resolve("new.yaml"), change.newDesign);
        String expected = operated("expected", "new.yaml", change.newSettings);
        String running = operated("running", "old.yaml", String.join("\n", change.oldBans, "started; settle; settle", change.oldSwitches,
                "settle; settle; settle"));
        Files.writeString(folder.resolve("cib.xml"), running);

        apply(change, "old.yaml", running, expected);
        apply(change, "cib.xml", running, expected);
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("seeds")
    void soDoManyMore(long seed) throws IOException, UnusableFileException {
        aChangeKeepsSettingsAndAnnouncesItsInterruptions(seed);
    }

    static LongStream seeds() {
        long first = Long.getLong("quorate.seed", 1);
        return LongStream.range(first, first + ProofSize.CURRENT.of(SEEDS));
    }

    private String file(String name) {
        return folder.resolve(name).toString();
    }

    private ClusterOnAFile cluster(String name, String cib) throws IOException {
        Path own = Files.createDirectory(folder.resolve(name));
        Files.writeString(own.resolve("live.xml"), cib);
        return new ClusterOnAFile(own);
    }

    /// Returns the CIB of a design after some commands.
    private String operated(String name, String design, String commands) throws IOException {
        Answer exported = Answer.to("export", file(design), "--format", "cib");
        assertThat(exported.out()).as(exported.err()).contains("<cib");
        ClusterOnAFile cluster = cluster(name, exported.out());
        Outcome outcome = cluster.run("set -e\n" + commands);
        assertThat(outcome.exit()).as(commands + "\n" + outcome.said()).isZero();
        return cluster.cib().replaceAll(" end=\"[^\"]*\"", " end=\"2999-01-01 00:00:00Z\"");
    }

    private void apply(RandomChange change, String old, String running, String expected) throws IOException, UnusableFileException {
        String label = "from %s: %s".formatted(old, change);
        Answer script = Answer.to("diff", file(old), file("new.yaml"), "--format", "pcs", "--target", System.getProperty("quorate.targets",
                "pcs-0.11").replaceFirst(",.*", ""));
        assertThat(script.out()).as(label + script.err()).startsWith("#!");
        ClusterOnAFile cluster = cluster("from-" + old, running);
        Files.writeString(cluster.folder().resolve("change.bash"), script.out());

        Outcome built = cluster.run("FROZEN=yes bash change.bash build");
        if (built.exit() != 0) {
            boolean isTrue = (built.error().contains("because they are unmanaged") && change.mayRemoveUnmanaged())
                    || (built.error().contains("(blocked)") && change.unmanagedServices().anyMatch(built.error()::contains))
                    || (built.error().contains("begins disabled") && change.renamesDisabledConnection());
            assertThat(isTrue).as("%s\n%s", label, built.said()).isTrue();
            assertThat(cluster.cib()).isEqualTo(running);
            return;
        }
        Outcome pushed = cluster.run("set -e; SKIP_REMOTE_CHECK=yes bash change.bash push; settle; settle");

        assertThat(pushed.exit()).as("%s\n%s", label, pushed.said()).isZero();
        assertThat(ChangeScriptTest.values(cluster.cib())).as(label).containsExactlyInAnyOrderEntriesOf(ChangeScriptTest.values(expected));
        String transitions = Files.readString(cluster.folder().resolve("transitions"));
        assertThat(interrupted(transitions, change.standbyAfterwards())).as("%s\n%s\n%s", label, built.output(), actions(transitions))
                .isSubsetOf(interrupted(built.output(), Set.of())).noneMatch(name -> name.startsWith("fence "));
    }

    private static String actions(String transitions) {
        return String.join("\n", ACTION.matcher(transitions).results().map(MatchResult::group).toList());
    }

    /// crm_simulate moves resources to a node in standby while it connects that node, and back afterwards. A real cluster plans again
    /// as soon as the node is connected, and moves nothing.
    private static Set<String> interrupted(String actions, Set<String> standby) {
        Set<String> names = new TreeSet<>();
        Set<String> movedByMistake = new TreeSet<>();
        for (MatchResult action : ACTION.matcher(actions).results().filter(each -> !each.group(3).contains("blocked")).toList()) {
            boolean isToStandby = TARGET.matcher(action.group(3)).results().anyMatch(target -> standby.contains(target.group(1)));
            (isToStandby ? movedByMistake : names).add(action.group(1).startsWith("Fence") ? "fence " + action.group(2) : action.group(2));
        }
        names.removeAll(movedByMistake);
        return names;
    }
}
