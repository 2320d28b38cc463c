package org.quorate.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.mode.Mode;
import org.quorate.app.shell.DesignView;
import org.quorate.app.shell.Panel;
import org.quorate.app.widget.theme.Theme;

/// No screen that [Screens] lists has text that is cut or covered, or a main button that needs scrolling, on a laptop or on a desktop.
///
/// - `-Dlegibility.designs=empty,sample,farm,long` walks only these designs.
/// - `-Dlegibility.areas=export,what-if` walks only these areas.
/// - `-Dlegibility.pictures=FOLDER` writes each screen as a PNG; with `-Dlegibility.small=true`, only at 1280 × 720.
/// - `-Dlegibility.theme=dark` uses that theme.
@ExtendWith(WindowExtension.class)
class LegibleWindowLawTest {

    private static final Optional<List<String>> AREAS =
            Optional.ofNullable(System.getProperty("legibility.areas")).map(names -> List.of(names.split(",")));

    @Test
    void emptyDesign(TestWindow window) throws Exception {
        ScreenWalk walk = begin(window, "empty");
        Screens screens = new Screens(window, walk);
        walkDesign(screens);
        walk("welcome", screens::welcome);
        assertLegible(walk);
    }

    @Test
    void mainSample(TestWindow window) throws Exception {
        ScreenWalk walk = begin(window, "sample");
        Screens screens = open(window, walk, "samples/three-node-remotes-guests.yaml");
        walkDesign(screens);
        walk("legends", screens::legends);
        walk("inspector", screens::inspector);
        walk("dialogs", screens::otherDialogs);
        walk("menus", screens::menus);
        walk("lesson", screens::lesson);
        assertLegible(walk);
        if (AREAS.isEmpty()) {
            assertThat(walk.seen()).as("the panels, views and modes that were walked").containsAll(screenClasses());
        }
    }

    @Test
    @Tag("full")
    void farm(TestWindow window) throws Exception {
        ScreenWalk walk = begin(window, "farm");
        walkDesign(open(window, walk, "src/test/resources/cases/canvas/farm.yaml"));
        assertLegible(walk);
    }

    @Test
    void longNames(TestWindow window) throws Exception {
        ScreenWalk walk = begin(window, "long");
        Screens screens = open(window, walk, "src/test/resources/cases/legibility/long-names.xml");
        walkDesign(screens);
        walk("inspector", screens::inspector);
        assertLegible(walk);
    }

    private static ScreenWalk begin(TestWindow window, String design) {
        assumeTrue(System.getProperty("legibility.designs", design).contains(design));
        Optional.ofNullable(System.getProperty("legibility.theme")).flatMap(Theme::parse)
                .ifPresent(theme -> Frames.after(() -> window.parts().program().themes().use(theme)));
        return new ScreenWalk(window, design);
    }

    private static Screens open(TestWindow window, ScreenWalk walk, String file) throws TimeoutException {
        window.open(Path.of(file));
        Frames.until(() -> window.design().topology().elements().size() > 0 && !window.designer().isOpening());
        walk.settle();
        return new Screens(window, walk);
    }

    private static void walkDesign(Screens screens) throws TimeoutException {
        screens.showRealDialogs();
        walk("views", screens::views);
        walk("panels", screens::panels);
        walk("findings", screens::findings);
        walk("export", screens::export);
        walk("table", screens::table);
        walk("goals", screens::goals);
        walk("dialogs", screens::designDialogs);
        walk("what-if", screens::whatIf);
        walk("present", screens::present);
        walk("compare", screens::compare);
    }

    private static void walk(String area, ScreenWalk.Steps steps) throws TimeoutException {
        if (AREAS.map(areas -> areas.contains(area)).orElse(true)) {
            steps.take();
        }
    }

    private static void assertLegible(ScreenWalk walk) {
        assertThat(walk.faults()).withFailMessage(() -> String.join("\n", walk.faults())).isEmpty();
    }

    /// Every panel, view and mode of the program.
    private static List<Class<?>> screenClasses() throws IOException, ClassNotFoundException {
        Path sources = Path.of("src/main/java");
        List<Class<?>> screens = new ArrayList<>();
        try (Stream<Path> files = Files.walk(sources.resolve("org/quorate/app"))) {
            for (Path file : files.filter(each -> Character.isUpperCase(each.getFileName().toString().charAt(0))).toList()) {
                String name = sources.relativize(file).toString().replace(".java", "").replace(File.separatorChar, '.');
                Stream.of(Class.forName(name, false, Panel.class.getClassLoader()).getNestMembers()).filter(LegibleWindowLawTest::isScreen)
                        .forEach(screens::add);
            }
        }
        return screens;
    }

    private static boolean isScreen(Class<?> type) {
        boolean isConcrete = !Modifier.isAbstract(type.getModifiers());
        return isConcrete && Stream.of(Panel.class, DesignView.class, Mode.class).anyMatch(kind -> kind.isAssignableFrom(type));
    }
}
