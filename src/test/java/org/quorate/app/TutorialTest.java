package org.quorate.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.ButtonBase;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.analysis.Facts;
import org.quorate.app.action.Command;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.sweep.Assurance;
import org.quorate.simulate.sweep.Fenceability;

/// Performs the numbered steps of `docs/tutorial.md` in the real window. Each step begins with one of these sentences:
///
/// - ``Click **BUTTON**.``, ``Choose **MENU > ITEM**.``, each optionally with ``and name the file `NAME` ``
/// - ``Click **ENTRY** in the palette.``, optionally with `three times`
/// - ``Click **ENTRY** in the status bar.``, ``Click **ENTRY** in the menu.``
/// - ``Type `TEXT` in **FIELD**.``, optionally with `and press Enter`
/// - ``Type `TEXT` and press Enter.``, `Press Enter.`: both go to whatever has the focus
/// - ``Select **ITEM** in **LIST**.``
/// - ``Click `OBJECT` on the canvas.``, or the same with `Shift+click`
///
/// A step must answer a menu that has opened. All other bold text must be visible in the window at that point, on a laptop's screen.
/// `-Dtutorial.pictures=true` also writes the page's pictures.
@ExtendWith(WindowExtension.class)
class TutorialTest {

    private static final Path PAGE = Path.of("docs/tutorial.md");
    /// A screen of 1366 x 768 without a title bar.
    private static final double WIDTH = 1366;
    private static final double HEIGHT = 740;
    private static final String BOLD = "\\*\\*([^*]+)\\*\\*";
    private static final String CODE = "`([^`]+)`";
    private static final String FILE = "(?: and name the file " + CODE + ")?";
    private static final Pattern STEP_NUMBER = Pattern.compile("^\\d+\\. ");
    private static final Pattern PICTURE = Pattern.compile("!\\[.*]\\((.+)\\)");

    private static final Map<String, Step> STEPS = Map.of(
            "Click " + BOLD + FILE, (user, words) -> user.click(words.group(1), words.group(2)),
            "Choose " + BOLD + FILE, (user, words) -> user.choose(List.of(words.group(1).split(" > ")), words.group(2)),
            "Type " + CODE + " in " + BOLD + "( and press Enter)?",
            (user, words) -> user.type(words.group(1), words.group(2), words.group(3) != null),
            "Type " + CODE + " and press Enter", (user, words) -> new TrialUser(user).type(KeyCode.ENTER, words.group(1)),
            "Press Enter", (user, _) -> new TrialUser(user).press("Enter"),
            "Click " + BOLD + " in the palette( three times)?",
            (user, words) -> user.clickInPalette(words.group(1), words.group(2) == null ? 1 : 3),
            "Click " + BOLD + " in the status bar", (user, words) -> user.clickInStatusBar(words.group(1)),
            "Click " + BOLD + " in the menu", (user, words) -> new TrialUser(user).chooseOffer(words.group(1)),
            "Select " + BOLD + " in " + BOLD, (user, words) -> user.select(words.group(1), words.group(2)),
            "(Click|Shift\\+click) " + CODE + " on the canvas",
            (user, words) -> user.clickOnCanvas(words.group(2), words.group(1).startsWith("Shift")));

    private interface Step {
        void perform(TutorialUser user, MatchResult words) throws Exception;
    }

    @Test
    void leadsFromTheWelcomePageToAScriptForAClusterWithoutFindings(TestWindow window) throws Exception {
        try (TutorialUser user = new TutorialUser(window)) {
            Frames.after(() -> {
                user.front().getWindow().setWidth(WIDTH);
                user.front().getWindow().setHeight(HEIGHT);
            });
            for (String line : Files.readAllLines(PAGE)) {
                Matcher number = STEP_NUMBER.matcher(line);
                boolean isStep = number.find();
                if (isStep && !user.openMenu().isEmpty()) {
                    assertThat(line).as("the step after %s has opened", user.openMenu()).contains(" in the menu.");
                }
                String rest = isStep ? perform(user, line.substring(number.end())) : line;
                for (MatchResult shown : Pattern.compile(BOLD).matcher(rest).results().toList()) {
                    user.read(shown.group(1));
                }
                Matcher picture = PICTURE.matcher(line);
                if (picture.find() && Boolean.getBoolean("tutorial.pictures")) {
                    user.awaitEndOfNotes();
                    user.takePicture(PAGE.resolveSibling(picture.group(1)));
                }
            }
            assertThat(user.statusBar()).extracting(ButtonBase::getAccessibleText).filteredOn(entry -> !entry.matches("\\w+, complete: .*"))
                    .satisfiesExactly(fencing -> assertThat(fencing).startsWith("Fencing, open: 4 of 4 can be fenced"),
                            findings -> assertThat(findings).matches("Findings, open: \\d+ rules skipped"));
        }

        Design saved = TestWindow.read(window.home().resolve("shop.yaml"));
        assertThat(new Checker(RuleCatalogue.standard()).check(saved).findings()).isEmpty();
        Fenceability fenceability = Fenceability.of(Facts.of(saved.topology()));
        assertThat(fenceability.assurance()).as("open only for lack of data").contains(Assurance.HAS_DEVICE);
        assertThat(fenceability.missingFact()).get().asString().contains("power").doesNotContain("cabl");
        GoalMatrix goals = DesignCheck.of(new Checker(RuleCatalogue.standard()), saved).goals();
        assertThat(goals.verdict()).contains(GoalVerdict.MET);
        assertThat(saved.topology().all(ColocationConstraint.class)).singleElement()
                .extracting(ColocationConstraint::resource, ColocationConstraint::with).containsExactly("ip1", "nginx");
        assertThat(window.home().resolve("shop.sh")).isExecutable().content()
                .contains("cluster setup shop", "ocf:heartbeat:nginx", "ip=10.0.2.200", "fence-archive", "ip=10.0.9.14",
                        "add-guest guest1");
    }

    @Test
    void aStepEndsAfterThePreviewHasUpdated(TestWindow window) throws Exception {
        try (TutorialUser user = new TutorialUser(window)) {
            user.click(Command.NEW.text(), null);
            user.click(Command.PLAN.text(), null);
            Parent verdict = (Parent) user.find("plan-verdict");
            Callable<Optional<Node>> line = () -> verdict.getChildrenUnmodifiable().stream().findFirst();
            Node before = user.await("verdict", line);
            user.type("64", "Guest nodes", false);
            Node after = user.await("verdict", line);
            user.click("Create", null);

            assertThat(after).isNotSameAs(before);
        }
    }

    /// Performs the first sentence of a step, and returns the remaining text.
    private static String perform(TutorialUser user, String step) throws Exception {
        for (Map.Entry<String, Step> form : STEPS.entrySet()) {
            Matcher sentence = Pattern.compile(form.getKey() + "\\.").matcher(step);
            if (sentence.lookingAt()) {
                form.getValue().perform(user, sentence);
                return step.substring(sentence.end());
            }
        }
        throw new AssertionError("The step begins with no known sentence form: " + step);
    }
}
