package org.quorate.importing.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.Listings;
import org.quorate.ProofSize;
import org.quorate.RandomShop;
import org.quorate.RealTool;
import org.quorate.cli.Answer;
import org.quorate.export.ExportOptions;
import org.quorate.export.cib.CibExporter;
import org.quorate.export.corosync.CorosyncExporter;
import org.quorate.export.crmsh.CrmshExporter;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.pcs.FormLawTest;
import org.quorate.model.Design;
import org.quorate.model.Topology;
import org.quorate.model.edit.AssumeNothingElse;

/// A damaged text gives the same design, or a message that names a damaged line without `--verbose`.
class DamageLawTest {

    private static final Pattern NAMED_LINE = Pattern.compile("standard input:(\\d+)");

    enum Original { PCS_COMMANDS, CRM_COMMANDS, PCS_LISTING, CRM_LISTING, COROSYNC_CONF }

    private enum Result { SAME, NAMED, REFUSED_WITHOUT_THE_LINE, MISREAD }

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource
    void aDamagedTextIsReadOrNamed(Original original) throws IOException {
        check(original, 1, 2);
    }

    @Tag("full")
    @ParameterizedTest
    @EnumSource
    void manyDamagedTextsAreReadOrNamed(Original original) throws IOException {
        check(original, 3, 2 + ProofSize.CURRENT.of(16));
    }

    private void check(Original original, int firstSeed, int lastSeed) throws IOException {
        Map<Result, Integer> counts = new EnumMap<>(Result.class);
        List<String> violations = new ArrayList<>();
        for (int seed = firstSeed; seed <= lastSeed; seed++) {
            Random random = new Random(seed * 7919L);
            List<String> lines = text(original, seed, random).lines().toList();
            Topology expected = imported(lines);
            for (int round = 0; round < 2 * Damage.values().length; round++) {
                // The second half of the rounds has another damage on top.
                List<Damage> kinds = List.of(Damage.values());
                List<Damage> damages = new ArrayList<>(List.of(kinds.get(round % kinds.size())));
                if (round >= Damage.values().length) {
                    damages.addFirst(Damage.WRAPPED_LINE);
                }
                List<String> damaged = lines;
                for (Damage damage : damages) {
                    damaged = damage.of(damaged, random);
                }
                Result result = result(expected, lines, damaged);
                counts.merge(result, 1, Integer::sum);
                if (result != Result.SAME && result != Result.NAMED) {
                    Path file = Path.of("target", "damaged-%s-%d-%d.txt".formatted(original, seed, round));
                    Files.write(file, damaged);
                    violations.add("%s %s %s %s".formatted(result, damages, file,
                            damaged.stream().filter(line -> !lines.contains(line)).limit(3).toList()));
                }
            }
        }
        System.out.println(original + ": " + counts);
        assertThat(violations).withFailMessage("%s%n%s", counts, String.join("\n", violations)).isEmpty();
    }

    private static Result result(Topology expected, List<String> original, List<String> damaged) throws IOException {
        Result violation = Result.MISREAD;
        try {
            if (read(damaged).equals(expected)) {
                return Result.SAME;
            }
        } catch (UnusableFileException refused) {
            if (refused.problems().stream().anyMatch(each -> each.severity() == Severity.ERROR && isDamaged(each.line(), original,
                    damaged))) {
                return Result.NAMED;
            }
            violation = Result.REFUSED_WITHOUT_THE_LINE;
        }
        String messages = Answer.typing(String.join("\n", damaged) + "\n", "check", "-").err();
        return NAMED_LINE.matcher(messages).results().anyMatch(line -> isDamaged(Integer.parseInt(line.group(1)), original, damaged))
                ? Result.NAMED : violation;
    }

    /// Whether the statement that starts in a line has a line that the original lacks, or is cut off from its indentation or
    /// from the backslash above it.
    private static boolean isDamaged(int line, List<String> original, List<String> damaged) {
        Set<String> intact = Set.copyOf(original);
        for (int index = line - 1; index >= 0 && index < damaged.size(); index++) {
            String above = damaged.subList(0, index).reversed().stream().filter(each -> !each.isEmpty()).findFirst().orElse("first");
            boolean isCutOff = above.isBlank() ? !intact.contains(above) : above.endsWith("\\") && damaged.get(index - 1).isEmpty();
            if (!intact.contains(damaged.get(index)) || isCutOff) {
                return true;
            } else if (!damaged.get(index).endsWith("\\")) {
                break;
            }
        }
        return false;
    }

    private static Topology imported(List<String> lines) throws IOException {
        try {
            return read(lines);
        } catch (UnusableFileException refused) {
            throw new AssertionError(refused.problems() + "\n" + String.join("\n", lines), refused);
        }
    }

    private static Topology read(List<String> lines) throws IOException, UnusableFileException {
        byte[] bytes = (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8);
        Topology topology = Importer.read(Source.read("text", new ByteArrayInputStream(bytes)).files(), true).design().topology();
        // The layout of corosync.conf records its indentation and comments.
        return topology.withCluster(topology.cluster().withCorosync(topology.cluster().corosync().withLayout("")));
    }

    private String text(Original original, int seed, Random random) throws IOException {
        Design design = RandomShop.of(seed);
        return switch (original) {
            case PCS_COMMANDS -> script(random);
            case CRM_COMMANDS -> statements(design).replaceAll("\\s*\\\\\n\\s*", " ").replaceAll("(?m)^(xml|acl_target|do-not-load) .*\n",
                    "")
                    .replaceAll("\".*\"", "\"'two words'\"")
                    .replaceAll("[$#<>()]", "\\\\$0").replaceAll("(?m)^", "crm configure ");
            case CRM_LISTING -> statements(design);
            case COROSYNC_CONF -> withoutComments(new CorosyncExporter().export(design, ExportOptions.DEFAULT).text());
            case PCS_LISTING -> {
                // pcs cannot print the templates of the shop
                Design scripted = AssumeNothingElse.none(Listings.text(script(random)));
                Files.writeString(folder.resolve("cib.xml"), new CibExporter().export(scripted, ExportOptions.DEFAULT).text());
                Files.writeString(folder.resolve("corosync.conf"), text(Original.COROSYNC_CONF, seed, random));
                RealTool.Outcome printed = RealTool.require("pcs").run(folder, "-f", "cib.xml", "--corosync_conf", "corosync.conf",
                        "config");
                assertThat(printed.exit()).as(printed.said()).isZero();
                yield printed.output();
            }
        };
    }

    /// Some random scripts have a command that pcs refuses.
    private static String script(Random random) throws IOException {
        while (true) {
            String script = withoutComments(FormLawTest.script(random));
            if (Answer.typing(script, "import", "-", "-o", "-").code() == 0) {
                return script;
            }
        }
    }

    private static String statements(Design design) {
        return withoutComments(new CrmshExporter().export(design, ExportOptions.DEFAULT).text());
    }

    private static String withoutComments(String text) {
        return text.replaceAll("(?m)^(?:#.*)?\n", "");
    }
}
