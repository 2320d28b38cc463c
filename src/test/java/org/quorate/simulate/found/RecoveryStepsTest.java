package org.quorate.simulate.found;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.RealTool;
import org.quorate.advice.recovery.RecoverySteps;
import org.quorate.analysis.Facts;
import org.quorate.cli.Answer;
import org.quorate.finding.UnusableFileException;

/// The advised commands are given to pcs, and crm_simulate confirms their result.
class RecoveryStepsTest {

    private static final Path BANNED = Path.of("src/test/resources/cases/recovery/banned-connection.xml");
    private static final Pattern COMMAND =
            Pattern.compile("pcs (resource clear|node unstandby|constraint remove|stonith enable) [\\w.-]*\\w");

    @TempDir
    Path folder;

    private static FoundCibs banned() throws IOException {
        return new FoundCibs(Files.readString(BANNED));
    }

    private static FoundCibs withoutBans() throws IOException {
        return new FoundCibs(banned().text().replaceAll("<rsc_location id=\"cli-ban.*\n", ""));
    }

    private static List<String> steps(FoundCibs cib) throws UnusableFileException {
        return RecoverySteps.of(cib.facts());
    }

    private Path obeyed(FoundCibs cib, String step) throws IOException {
        Path file = Files.writeString(folder.resolve("cib.xml"), cib.text());
        for (String command : COMMAND.matcher(step).results().map(MatchResult::group).toList()) {
            List<String> arguments = new ArrayList<>(List.of("-f", file.toString()));
            Stream.of(command.split(" ", -1)).skip(1).forEach(arguments::add);
            RealTool.Outcome outcome = RealTool.require("pcs").run(folder, arguments);
            assertThat(outcome.exit()).as(outcome.said()).isZero();
        }
        return file;
    }

    private List<String> fenced(Path cib) throws IOException {
        return PacemakersView.of(cib, folder).orElseThrow().fenced();
    }

    private String transition(Path cib, String... injections) {
        List<String> arguments = new ArrayList<>(List.of("-x", cib.toString(), "-R"));
        arguments.addAll(List.of(injections));
        String output = RealTool.require("crm_simulate").run(folder, arguments).output();
        assertThat(output).contains("Current cluster status");
        return output.contains("Transition Summary") ? output.substring(output.indexOf("Transition Summary")) : "";
    }

    @Test
    void aLeftoverBanIsClearedBeforeAHealthyNodeIsPoweredOff() throws Exception {
        List<String> steps = steps(banned());

        assertThat(steps).hasSize(4);
        assertThat(steps.getFirst()).startsWith("Run 'pcs resource clear edge'")
                .endsWith("edge needs no fencing. Pacemaker fences cedar.");
        assertThat(banned().found().recovery().text().orElseThrow()).contains("This assumes that the fencing succeeds.");
        assertThat(steps.get(2)).startsWith("Last resort, for a node that stays unclean: Power off cedar and edge manually.");
        assertThat(fenced(BANNED.toAbsolutePath())).containsExactlyInAnyOrder("cedar", "edge");
        assertThat(transition(obeyed(banned(), steps.getFirst()))).contains("Fence (reboot) cedar").containsPattern("Move +edge")
                .doesNotContain("Fence (reboot) edge", "ledger");
    }

    /// Whoever reads the report comes after the fencing that can succeed.
    @Test
    void theSameStepWorksOnceTheLostNodeIsFenced() throws Exception {
        FoundCibs later = new FoundCibs(banned().text().replaceFirst("(?s)join=\"down\" expected=\"member\">.*?</lrm>",
                "join=\"down\" expected=\"down\">"));

        assertThat(steps(later).getFirst()).startsWith("Run 'pcs resource clear edge'");
        assertThat(transition(obeyed(later, steps(banned()).getFirst()))).containsPattern("Start +edge").doesNotContain("Fence");
    }

    @Test
    void aBanThatHoldsNothingUpIsKept() throws Exception {
        FoundCibs cib = banned().with("<constraints>",
                "<constraints><rsc_location id='cli-ban-ledger-on-ash' rsc='ledger' node='ash' score='-INFINITY'/>");

        assertThat(steps(cib).getFirst()).contains("clear edge").doesNotContain("clear ledger");
    }

    @Test
    void onlyOneOfTwoPermanentBansIsRemoved() throws Exception {
        FoundCibs cib = banned().with("cli-ban-", "no-");
        String step = steps(cib).getFirst();

        assertThat(step).containsOnlyOnce("pcs constraint remove no-edge-on-");
        assertThat(fenced(obeyed(cib, step))).containsExactly("cedar");
    }

    @Test
    void aStandbyIsEndedIfThatSparesANode() throws Exception {
        String standby = "><instance_attributes id='%1$s-a'><nvpair id='%1$s-s' name='standby' value='on'/></instance_attributes></node>";
        FoundCibs cib = withoutBans().with("uname=\"ash\"/>", "uname=\"ash\"" + standby.formatted("ash"))
                .with("uname=\"birch\"/>", "uname=\"birch\"" + standby.formatted("birch"));
        String step = steps(cib).getFirst();

        assertThat(step).containsOnlyOnce("pcs node unstandby");
        assertThat(fenced(obeyed(cib, ""))).contains("edge");
        assertThat(fenced(obeyed(cib, step))).containsExactly("cedar");
    }

    @Test
    void aLostNodeReturnsOrIsFencedBeforeItIsPoweredOffManually() throws Exception {
        String device = "<primitive id=\"fence-cedar\" class=\"stonith\" type=\"fence_ipmilan\">";
        FoundCibs cib = withoutBans().with(device,
                device + "<meta_attributes id='m'><nvpair id='m-r' name='target-role' value='Stopped'/></meta_attributes>");
        List<String> steps = steps(cib);

        assertThat(steps).satisfiesExactly(step -> assertThat(step).startsWith("Bring cedar back").contains("cedar needs no fencing"),
                step -> assertThat(step).contains("pcs stonith enable fence-cedar", "Pacemaker fences cedar"),
                step -> assertThat(step).startsWith("Last resort").contains("pcs stonith confirm cedar"));
        assertThat(transition(obeyed(cib, ""), "--node-up", "cedar")).doesNotContain("Fence");
        assertThat(transition(obeyed(cib, steps.get(1)))).contains("Fence (reboot) cedar").doesNotContainPattern("Stop +fence-cedar");
    }

    @Test
    void aFailedStopIsCleanedUpFirstOnlyIfItsNodeCannotBeFenced() throws Exception {
        FoundCibs cib = FoundCibs.lostNode().withNode2Online().withFailed("stop", 0);

        assertThat(String.join(" ", steps(cib.withDeviceForRemote()))).containsOnlyOnce("pcs resource cleanup")
                .containsSubsequence("pcs stonith confirm remote1", "Only when no node is unclean", "pcs resource cleanup");
        assertThat(steps(cib)).as("without a fence device").satisfiesExactly(
                step -> assertThat(step).containsSubsequence("failed stop is complete", "pcs resource cleanup", "remote1 needs no fencing"),
                step -> assertThat(step).startsWith("Last resort"));
        assertThat(fenced(obeyed(cib, ""))).containsExactly("remote1");
        FoundCibs cleaned = new FoundCibs(cib.text().replaceFirst("(?s)<lrm_resource id=\"app\".*?</lrm_resource>", ""));
        assertThat(fenced(obeyed(cleaned, ""))).isEmpty();
    }

    @Test
    void aPartitionWithoutQuorumPowersOffNothing() throws Exception {
        FoundCibs cib = withoutBans().with("have-quorum=\"1\"", "have-quorum=\"0\"").with(
                "uname=\"birch\" in_ccm=\"true\" crmd=\"online\" join=\"member\"",
                "uname=\"birch\" in_ccm=\"false\" crmd=\"offline\" join=\"down\"");

        assertThat(steps(cib).getFirst()).startsWith("Bring birch and cedar back").contains("Quorum returns");
        assertThat(steps(cib)).noneMatch(step -> step.contains("Power off") || step.contains("stonith confirm"));
        assertThat(transition(obeyed(cib, ""), "--node-up", "birch", "--node-up", "cedar", "--quorum", "true")).doesNotContain("Fence");
    }

    @Test
    void aNodeThatWasNeverSeenCanJoinToo() throws Exception {
        FoundCibs cib = new FoundCibs(withoutBans().with("have-quorum=\"1\"", "have-quorum=\"0\"").text()
                .replaceFirst("(?s)<node_state id=\"2\".*?</node_state>", ""));

        assertThat(steps(cib).getFirst()).contains("birch and cedar need no fencing").doesNotContain("fences");
    }

    @Test
    void aNodeThatOnlyWaitsForItsTurnIsNotPoweredOff() throws Exception {
        FoundCibs cib = FoundCibs.lostNode().withDeviceForRemote().with("name=\"pcmk_host_list\" value=\"node2\"",
                "name=\"pcmk_host_list\" value=\"node1\"");

        assertThat(cib.found().fencing()).hasSize(2).noneMatch(each -> each.canSucceed());
        assertThat(steps(cib)).anyMatch(step -> step.contains("Power off node2 manually"));
    }

    @Test
    void aCleanupThatCancelsNoFencingHasNoCondition() throws Exception {
        assertThat(steps(FoundCibs.lostNode().withNode2Online().withFailed("monitor", 10_000))).singleElement().asString()
                .startsWith("Find out why app failed");
    }

    @Test
    void aRecoveryIsLeftToPacemakerUnlessItsFencingFails() throws Exception {
        assertThat(steps(withoutBans())).satisfiesExactly(
                step -> assertThat(step).isEqualTo("Let Pacemaker fence cedar, and check 'pcs status --full'."),
                step -> assertThat(step).contains("fails, repair the fence device", "pcs stonith fence cedar"),
                step -> assertThat(step).startsWith("Last resort").contains("Power off cedar", "pcs stonith confirm cedar"),
                step -> assertThat(step).startsWith("Bring cedar back").contains("one more failure"));
        assertThat(steps(FoundCibs.lostNode().withNode2Online())).isEmpty();
    }

    @Test
    void aPromotionIsNotForced() throws Exception {
        FoundCibs cib = new FoundCibs(Files.readString(BANNED.resolveSibling("no-primary.xml"))).with("<constraints>", """
                <constraints><rsc_location id='never' rsc='db-clone'><rule id='r' role='Promoted' score='-INFINITY'>
                <expression id='e' attribute='#uname' operation='defined'/></rule></rsc_location>""");

        assertThat(steps(cib)).singleElement().asString().contains("why db has no primary", "Do not force a promotion");
    }

    @Test
    void theCommandPrintsTheSameSteps() throws Exception {
        assertThat(Answer.to("simulate", BANNED.toString(), "--now").out().replaceAll("\\s+", " ")).contains(steps(banned()));
    }

    /// Uses the scheduler's test CIBs in a folder (`-Dquorate.corpus=FOLDER`).
    @Test
    @Tag("corpus")
    void eachNodeThatACommandIsSaidToSpareIsSpared() throws IOException {
        String corpus = System.getProperty("quorate.corpus");
        assumeTrue(corpus != null, "no folder of CIBs is given with -Dquorate.corpus");
        // A sample of the corpus may have no such recovery.
        List<Path> files = new ArrayList<>(List.of(BANNED.toAbsolutePath()));
        try (Stream<Path> all = Files.walk(Path.of(corpus))) {
            all.filter(file -> file.toString().endsWith(".xml") && file.getParent().endsWith("scheduler/xml")).sorted().forEach(files::add);
        }
        int confirmed = 0;
        for (Path file : files) {
            FoundCibs cib = new FoundCibs(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
            List<String> steps = stepsIfUsable(cib);
            if (!steps.isEmpty() && steps.getFirst().startsWith("Run ") && steps.getFirst().contains(" no fencing.")) {
                String spared = steps.getFirst().replaceFirst(".*Simulated result: (.*) needs? no fencing.*", "$1");
                List<String> fenced = fenced(obeyed(cib, steps.getFirst()));
                assertThat(fenced).as(file.toString()).isSubsetOf(fenced(file)).doesNotContain(spared.split(", | and ", -1));
                confirmed++;
            }
        }
        System.out.printf("%d recoveries confirmed%n", confirmed);
        assertThat(confirmed).isPositive();
    }

    private static List<String> stepsIfUsable(FoundCibs cib) {
        try {
            Facts facts = cib.facts();
            return facts.observed().isPresent() ? RecoverySteps.of(facts) : List.of();
        } catch (UnusableFileException refused) {
            return List.of();
        }
    }
}
