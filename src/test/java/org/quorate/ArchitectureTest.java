package org.quorate;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.Facts;
import org.quorate.analysis.software.ClusterSoftware;
import org.quorate.analysis.software.PacemakerVersion;
import org.quorate.model.AgentKind;
import org.quorate.model.AgentName;
import org.quorate.model.Design;
import org.quorate.model.FencingLevel;
import org.quorate.model.Info;
import org.quorate.model.Intentions;
import org.quorate.model.Primitive;
import org.quorate.model.Sbd;
import org.quorate.model.TargetVersions;
import org.quorate.model.Topology;
import org.quorate.profile.Profiles;
import org.quorate.rules.Checker;

/// The shape of the code, as docs/architecture.md draws it.
@AnalyzeClasses(packages = "org.quorate", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

    /// Each other top-level package is a layer of its own.
    private static final Map<String, String> LAYER_OF_PACKAGE = Map.of("platform", "text", "address", "text",
            "cib", "formats", "corosync", "formats", "designfile", "formats", "importing", "formats");

    /// The layers that each layer may use. `cli` and `app` may use all of these.
    private static final Map<String, Set<String>> LAYERS = Map.ofEntries(
            entry("text", Set.of()),
            entry("model", Set.of("text")),
            entry("finding", Set.of("text", "model")),
            entry("agents", Set.of("text", "model")),
            entry("fencing", Set.of("text", "model", "agents")),
            entry("formats", Set.of("text", "model", "fencing", "finding", "agents")),
            entry("analysis", Set.of("text", "model", "fencing", "finding", "agents")),
            entry("simulate", Set.of("text", "model", "fencing", "finding", "agents", "analysis", "formats")),
            entry("compose", Set.of("text", "model", "fencing", "finding", "agents", "analysis", "simulate")),
            entry("spreadsheet", Set.of("text", "model", "fencing", "finding", "agents", "formats", "analysis", "compose")),
            entry("template", Set.of("text", "model", "fencing", "agents")),
            entry("blueprint", Set.of("text", "model", "fencing", "finding", "formats", "analysis", "simulate")),
            entry("rules", Set.of("text", "model", "fencing", "finding", "agents", "analysis", "simulate", "compose")),
            entry("profile", Set.of("text", "model", "fencing", "finding", "agents", "formats", "analysis", "rules")),
            entry("layout", Set.of("text", "model", "fencing", "finding", "analysis", "simulate")),
            entry("drawing", Set.of("text", "model", "fencing", "finding", "agents", "analysis", "simulate", "layout")),
            entry("export", Set.of("text", "model", "fencing", "finding", "agents", "formats", "analysis", "simulate", "layout",
                    "drawing", "spreadsheet")),
            entry("diff", Set.of("text", "model", "fencing", "finding", "agents", "formats", "analysis", "simulate", "rules", "export")),
            entry("advice", Set.of("text", "model", "fencing", "finding", "agents", "analysis", "simulate", "compose", "rules", "export",
                    "diff")),
            entry("report", Set.of("text", "model", "fencing", "finding", "agents", "analysis", "simulate", "rules", "export", "diff",
                    "advice")),
            entry("lesson", Set.of("text", "model", "fencing", "finding", "agents", "formats", "analysis", "simulate", "template",
                    "rules", "profile")),
            entry("lab", Set.of("text", "model", "fencing", "finding", "agents", "formats", "analysis", "simulate", "export")));

    /// ArchUnit's `layeredArchitecture` says the same, but matches each dependency against the patterns of all layers, which takes a minute.
    @ArchTest
    static void eachLayerUsesOnlyThoseBelowIt(JavaClasses classes) {
        Set<String> forbidden = new TreeSet<>();
        for (JavaClass user : classes) {
            String layer = layerOf(user);
            for (Dependency dependency : user.getDirectDependenciesFromSelf()) {
                JavaClass used = dependency.getTargetClass().getBaseComponentType();
                if (used.getName().startsWith("org.quorate.") && !mayUseLayer(layer, layerOf(used))) {
                    forbidden.add(dependency.getDescription());
                }
            }
        }
        assertThat(forbidden).as("uses that LAYERS does not allow").isEmpty();
    }

    private static String layerOf(JavaClass type) {
        String[] parts = type.getPackageName().split("\\.");
        return parts.length == 2 ? "start" : LAYER_OF_PACKAGE.getOrDefault(parts[2], parts[2]);
    }

    private static boolean mayUseLayer(String user, String used) {
        return user.equals(used) || switch (user) {
            case "start" -> !used.equals("app");
            case "cli", "app" -> LAYERS.containsKey(used);
            default -> LAYERS.getOrDefault(user, Set.of()).contains(used);
        };
    }

    @ArchTest
    static final ArchRule THE_LAB_READS_NO_PREDICTION = noClasses().that().resideInAPackage("org.quorate.lab")
            .should().dependOnClassesThat().haveNameMatching("org\\.quorate\\.(lab\\.compare|simulate(?!\\.whatif\\.event\\.Event\\b)).*");

    /// The other packages in this list read fencing from input, or translate it for output.
    @ArchTest
    static final ArchRule ONE_BUILDER_OF_FENCING = noClasses().that()
            .resideOutsideOfPackages("org.quorate.fencing", "org.quorate.model", "org.quorate.agents", "org.quorate.analysis..",
                    "org.quorate.cib", "org.quorate.importing..", "org.quorate.export..", "org.quorate.lab")
            .and().doNotHaveSimpleName("PlannedLevel")
            .should().accessTargetWhere(target(name("<init>")).and(target(owner(assignableTo(FencingLevel.class).or(assignableTo(Sbd.class))))))
            .orShould().accessTargetWhere(target(name("stonith")).and(target(owner(assignableTo(AgentName.class)))));

    /// The agent of a stored primitive can be in its template, so its topology says what it is. The exceptions model what pcs sees, or
    /// need the whole agent of a resolved primitive.
    @ArchTest
    static void onlyATopologyTellsWhatAPrimitiveIs(JavaClasses classes) {
        Set<String> askers = new TreeSet<>();
        for (JavaMethodCall call : classes.get(AgentKind.class).getMethodCallsToSelf()) {
            boolean readsAgent = call.getOrigin().getMethodCallsFromSelf().stream()
                    .filter(other -> other.getLineNumber() == call.getLineNumber())
                    .anyMatch(other -> other.getName().equals("agent") && other.getTargetOwner().isEquivalentTo(Primitive.class));
            if (readsAgent) {
                askers.add(call.getOriginOwner().getSimpleName());
            }
        }
        assertThat(askers).containsExactly("Actions", "AgentChange", "ParameterSpelling", "PcsKind", "Topology");
    }

    @ArchTest
    static final ArchRule RULES_USE_ONLY_THE_PATH_OF_EDITS = noClasses().that().resideInAPackage("org.quorate.rules..")
            .should().dependOnClassesThat().haveNameMatching("org\\.quorate\\.compose\\.(?!consequences\\.(Consequences|RefusedEdit)$).*");

    @ArchTest
    static final ArchRule ONLY_PROFILES_CREATES_CHECKERS = noClasses().that().doNotBelongToAnyOf(Profiles.class, Checker.class)
            .should().accessTargetWhere(target(name("<init>")).and(target(owner(assignableTo(Checker.class)))));

    @ArchTest
    static final ArchRule RULES_READ_REQUIREMENTS = noClasses().that()
            .resideInAnyPackage("org.quorate.rules..", "org.quorate.simulate.headroom", "org.quorate.simulate.whatif..")
            .should().accessTargetWhere(target(name("survive").or(name("failOver")).or(name("siteFailOver")))
                    .and(target(owner(assignableTo(Intentions.class)))))
            .because("Requirements also knows the goals");

    @ArchTest
    static final ArchRule ONE_READER_OF_TARGET_VERSIONS = noClasses().that()
            .resideOutsideOfPackages("org.quorate.model", "org.quorate.importing")
            .and().doNotBelongToAnyOf(ClusterSoftware.class, PacemakerVersion.class)
            .should().accessTargetWhere(target(name("pacemaker").or(name("pcs")))
                    .and(target(owner(assignableTo(Info.class).or(assignableTo(TargetVersions.class))))))
            .because("Facts.software() also reads dc-version and the platforms");

    @ArchTest
    static final ArchRule TRIALS_KEEP_THE_VERSION = noClasses().that()
            .resideInAnyPackage("org.quorate.analysis..", "org.quorate.simulate..", "org.quorate.rules..", "org.quorate.diff..",
                    "org.quorate.report..", "org.quorate.export..")
            .should().accessField(Design.class, "EMPTY").orShould().accessField(Topology.class, "EMPTY")
            .orShould().callConstructorWhere(target(owner(assignableTo(Topology.class).or(assignableTo(Design.class)))))
            .because("only Design.of and the with methods keep the target versions");

    /// Quorate itself, the JDK and the null annotations
    private static final Pattern FREE_FOR_ALL = Pattern.compile("(org\\.quorate|javax?|org\\.w3c|org\\.xml|org\\.jspecify)(\\..*)?");

    /// The packages that may use each library. `..` includes the sub-packages.
    private static final Map<String, List<String>> USERS_OF_LIBRARIES = Map.ofEntries(
            entry("javafx", List.of("app..")),
            entry("com.sun.glass", List.of("app")),
            entry("atlantafx", List.of("app..")),
            entry("org.controlsfx", List.of("app..")),
            entry("impl.org.controlsfx", List.of("app.widget.control")),
            entry("org.kordamp.ikonli", List.of("app..")),
            entry("org.fxmisc", List.of("app.mode.compare", "app.panel.preview")),
            entry("org.reactfx", List.of("app.mode.compare", "app.panel.preview")),
            entry("picocli", List.of("cli", "cli.output")),
            entry("jakarta.xml.bind", List.of("cib")),
            entry("tools.jackson", List.of("agents", "cli", "cli.output", "designfile", "importing.pcs")),
            entry("org.yaml.snakeyaml", List.of("designfile.yaml", "importing.ansible")),
            entry("org.jgrapht", List.of("analysis..", "layout.services", "rules.resources", "simulate.goal.search", "simulate.schedule")),
            entry("org.eclipse.elk", List.of("layout", "layout.services")),
            entry("org.eclipse.emf", List.of("layout", "layout.services")),
            entry("com.google.common", List.of("address", "designfile..", "export.pcs", "importing.source", "report")),
            entry("org.apache.commons.compress", List.of("importing.source", "spreadsheet")),
            entry("org.apache.commons.csv", List.of("cli.output", "spreadsheet")),
            entry("org.apache.commons.io", List.of("importing.ansible", "spreadsheet")),
            entry("org.dhatim.fastexcel", List.of("spreadsheet")),
            entry("com.openhtmltopdf", List.of("export.picture")),
            entry("org.apache.pdfbox", List.of("export.picture")),
            entry("org.apache.fontbox", List.of("export.picture")),
            entry("de.rototor.pdfbox", List.of("export.picture")));

    @ArchTest
    static void eachLibraryIsUsedOnlyByItsPackages(JavaClasses classes) {
        Set<String> forbidden = new TreeSet<>();
        for (JavaClass user : classes) {
            for (Dependency dependency : user.getDirectDependenciesFromSelf()) {
                String used = dependency.getTargetClass().getBaseComponentType().getPackageName();
                if (!FREE_FOR_ALL.matcher(used).matches() && !mayUse(user, used)) {
                    forbidden.add(user.getName() + " uses " + used);
                }
            }
        }
        assertThat(forbidden).as("uses that USERS_OF_LIBRARIES does not list").isEmpty();
    }

    private static boolean mayUse(JavaClass user, String used) {
        for (Map.Entry<String, List<String>> library : USERS_OF_LIBRARIES.entrySet()) {
            if ((used + ".").startsWith(library.getKey() + ".")) {
                return library.getValue().stream().anyMatch(allowed -> resideInAPackage("org.quorate." + allowed).test(user));
            }
        }
        return false;
    }

    @ArchTest
    static final ArchRule NO_CYCLES_AT_THE_TOP = slices().matching("org.quorate.(*)..").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule NO_CYCLES = slices().matching("org.quorate.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule FACTS_ARE_DIVIDED_BY_SUBJECT = noClasses().that().doNotBelongToAnyOf(Facts.class)
            .and().doNotHaveSimpleName("package-info").should().resideInAPackage("org.quorate.analysis");

    @ArchTest
    static final ArchRule ONE_TYPE_OF_ADDRESS = noClasses().that().resideOutsideOfPackage("org.quorate.address")
            .should().dependOnClassesThat().areAssignableTo(InetAddress.class);

    @ArchTest
    static final ArchRule MODEL_NEEDS_ONLY_THE_JDK = noClasses().that().resideInAPackage("org.quorate.model..")
            .should().dependOnClassesThat().resideOutsideOfPackages("org.quorate.model..", "org.quorate.text..", "org.quorate.address..",
                    "java..", "org.jspecify..")
            .because("everything else depends on it");

    @ArchTest
    static final ArchRule ONLY_COMMANDS_PRINT = noClasses().that().resideOutsideOfPackage("org.quorate.cli..").and().haveNameNotMatching("org.quorate.app.Screenshot.*")
            .should().accessField(System.class, "out").orShould().accessField(System.class, "err");

    @ArchTest
    static final ArchRule IMPORTS_NAME_FILES_WITH_SLASHES = noClasses().that().resideInAPackage("org.quorate.importing..")
            .should().accessTargetWhere(target(owner(assignableTo(Path.class))).and(target(name("toString"))))
            .because("patterns expect the slashes of FileNames.of");

    @ArchTest
    static final ArchRule NAMES_OF_INPUTS_ARE_NO_PATHS = noClasses().that()
            .resideInAnyPackage("org.quorate.importing..", "org.quorate.spreadsheet..", "org.quorate.report..", "org.quorate.cli.output")
            .and().doNotHaveSimpleName("Source").should().accessTargetWhere(target(owner(assignableTo(Path.class))).and(target(name("of"))))
            .because("Windows refuses ssh:node1 and many names in archives; use FileNames.path");

    @ArchTest
    static final ArchRule XML_USES_THE_PARSERS_OF_THE_JDK = noClasses().should()
            .accessTargetWhere(target(owner(resideInAPackage("javax.xml.."))).and(target(name("newInstance").or(name("newFactory")))))
            .because("the workbook reader registers another parser, with other limits and messages; use newDefaultFactory");

    @ArchTest
    static final ArchRule LINES_END_WITH_LF = noClasses().that().haveNameNotMatching(".*[.](LfPrintStream|LabSocket|LabServer)")
            .should().callMethod(System.class, "lineSeparator").orShould().callMethod(BufferedWriter.class, "newLine")
            .orShould().callConstructorWhere(target(owner(name(PrintStream.class.getName()))));

    @ArchTest
    static final ArchRule ONE_CLASS_REPLACES_FILES = noClasses().that().doNotHaveSimpleName("AtomicWrite")
            .should().accessField(StandardCopyOption.class, "ATOMIC_MOVE").because("AtomicWrite keeps permissions and removes leftovers");

    @ArchTest
    static final ArchRule NO_MUTABLE_STATICS = fields().that().areStatic().should().beFinal()
            .because("state belongs to objects");

    @ArchTest
    static final ArchRule NO_THREADS_OF_ONES_OWN = noClasses().that().resideOutsideOfPackage("org.quorate.app..")
            .should().callConstructorWhere(target(owner(assignableTo(Thread.class)))).because("the window owns the background work");

    @ArchTest
    static final ArchRule NO_ANIMATION_AS_A_TIMER = noClasses().that().resideOutsideOfPackage("org.quorate.app.mode.whatif.timeline")
            .should().callMethodWhere(target(name("setCycleCount"))).because("an endless animation wakes JavaFX sixty times a second");

    @ArchTest
    static final ArchRule NO_DRAWERS_FOR_LEFTOVERS = noClasses().should().resideInAnyPackage("..util..", "..common..", "..helper..", "..misc..")
            .orShould().haveSimpleNameEndingWith("Util").orShould().haveSimpleNameEndingWith("Utils").orShould().haveSimpleNameEndingWith("Helper")
            .orShould().haveSimpleNameEndingWith("Manager").allowEmptyShould(true);

    @Test
    void onlyHelpTextsHaveTheLineEndsOfTheSystem() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).filter(each -> !each.endsWith("cli/Commands.java")).toList()) {
                assertThat(Files.readString(file).replace("MIGRATION_TARGET = \"%n\"", "").contains("%n")).as(file.toString()).isFalse();
            }
        }
    }

    /// With a new seed in each run, a law fails by chance, in a change that has nothing to do with it.
    @Test
    void everyRandomLawHasASeed() throws IOException {
        Pattern unseeded = Pattern.compile("(?m)^ *@Property\\b(?!.*(seed = |EXHAUSTIVE))");
        try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(unseeded.matcher(Files.readString(file)).find()).as(file.toString()).isFalse();
            }
        }
    }

    @Test
    void editorsSpellNoFencingSetting() throws IOException {
        String setting = "\"(pcmk_host_(list|map)|pcmk_delay_(base|max)|stonith-watchdog-timeout|SBD_WATCHDOG_TIMEOUT|SBD_DELAY_START|stonith:\\w+)\"";
        for (String editors : List.of("compose", "template", "blueprint", "designfile", "spreadsheet", "advice", "rules")) {
            try (Stream<Path> files = Files.walk(Path.of("src/main/java/org/quorate", editors))) {
                // An assumption describes the cluster as it is.
                assertThat(files.filter(Files::isRegularFile).filter(file -> !file.endsWith("Assumption.java")))
                        .allSatisfy(file -> assertThat(Pattern.compile(setting).matcher(Files.readString(file)).find()).as("%s", file).isFalse());
            }
        }
    }

    @Test
    void everyPackageSaysWhatItIsFor() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            List<Path> packages = files.filter(file -> file.toString().endsWith(".java")).map(Path::getParent).distinct().toList();
            assertThat(packages).isNotEmpty().allSatisfy(folder -> assertThat(folder.resolve("package-info.java")).exists());
        }
    }

    /// The empty name is the package that runs the stages.
    @ArchTest
    static final ArchRule NO_STAGE_USES_THE_PIPELINE = noClasses().that().resideInAPackage("org.quorate.simulate.whatif.*..")
            .should().dependOnClassesThat().haveFullyQualifiedName("org.quorate.simulate.whatif.WhatIf")
            .because("a stage reads the Baseline and the results of earlier stages");

    @ArchTest
    static void aPredictionStageUsesOnlyEarlierStages(JavaClasses classes) {
        usesOnlyEarlier(classes, "simulate.whatif",
                ".event", ".state", ".outage", ".membership", ".reach", ".fencing", ".placement", ".timeline", "", ".impact", ".playback");
    }

    @ArchTest
    static void aPackageOfTheDrawingUsesOnlyEarlierOnes(JavaClasses classes) {
        usesOnlyEarlier(classes, "drawing", ".shape", ".state", ".scene", ".look", ".link", "");
    }

    @ArchTest
    static void theResultsOfGoalsUseNeitherTheSearchNorTheCauses(JavaClasses classes) {
        usesOnlyEarlier(classes, "simulate.goal", "", ".search", ".cause");
    }

    private static void usesOnlyEarlier(JavaClasses classes, String parent, String... suffixes) {
        List<String> packages = Stream.of(suffixes).map(("org.quorate." + parent)::concat).toList();
        for (int next = 1; next < packages.size(); next++) {
            noClasses().that().resideInAPackage(packages.get(next - 1)).should().dependOnClassesThat()
                    .resideInAnyPackage(packages.subList(next, packages.size()).toArray(String[]::new)).check(classes);
        }
    }
}
