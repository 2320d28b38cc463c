package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.cli.Answer;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.finding.Finding;
import org.quorate.finding.Fix;
import org.quorate.finding.SourceEntry;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Imported;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Unmodelled;
import org.quorate.model.edit.Edit;
import org.quorate.rules.catalogue.RuleCatalogue;

/// Checks that renaming every object changes no finding's rule, case, option, fix or line.
class RenamingLawTest {

    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());
    private static final Pattern NEUTRAL = Pattern.compile("zq(\\d+)qz");
    /// words of messages, rule pages and configuration files
    private static final List<String> WORDS = List.of("warehouses", "symmetrical", "token", "stonith-enabled", "maintenance", "timeout",
            "interval", "promoted", "loopback", "totem", "quorum", "monitored", "standby", "no-quorum-policy", "target-role", "lanplus",
            "unmounted", "advised", "pcmk_host_list", "DHCP", "Galera", "promoted-max", "interrupted", "node_list");

    @ParameterizedTest
    @MethodSource("org.quorate.rules.RemedyLawTest#clusters")
    void inADesignAndInItsCib(Path cluster) throws IOException, UnusableFileException {
        Optional<Design> design = RemedyLawTest.read(cluster);
        if (design.isEmpty()) {
            return;
        }
        String text = DesignText.write(withNeutralNames(design.get()), Comments.NONE);
        assertThat(ofDesign(renamed(text, cluster))).containsExactlyInAnyOrderElementsOf(ofDesign(text));

        Answer cib = Answer.typing(text, "export", "--format", "cib", "-");
        if (cib.code() == 0) {
            assertThat(ofCib(renamed(cib.out(), cluster))).containsExactlyInAnyOrderElementsOf(ofCib(cib.out()));
        }
    }

    /// Gives names that can be replaced in a text without moving any line.
    private static Design withNeutralNames(Design design) {
        Design renamed = design;
        int number = 0;
        for (Element element : design.topology().elements().stream().filter(each -> !(each instanceof Unmodelled)).toList()) {
            renamed = Edit.rename(element.id(), "zq%dqz".formatted(number++)).apply(renamed);
        }
        return renamed;
    }

    private static String renamed(String text, Path seed) {
        List<String> words = new ArrayList<>(WORDS);
        Collections.shuffle(words, new Random(seed.getFileName().toString().hashCode()));
        return NEUTRAL.matcher(text).replaceAll(name -> {
            int number = Integer.parseInt(name.group(1));
            return words.get(number % words.size()) + (number < words.size() ? "" : "-" + number);
        });
    }

    private static List<String> ofDesign(String text) throws UnusableFileException {
        DesignText.Parsed parsed = DesignText.parse("design.yaml", text);
        return described(parsed.design(), finding -> parsed.places().of(finding).line());
    }

    private static List<String> ofCib(String text) throws UnusableFileException {
        Imported imported = Importer.read(List.of(new NamedText("cib.xml", text)), false);
        return described(imported.design(), finding -> imported.positions().of(finding).map(SourceEntry::line).orElse(0));
    }

    private static List<String> described(Design design, Function<Finding, Integer> line) {
        return CHECKER.check(design).findings().stream().map(finding -> {
            RulePage page = CHECKER.rules().page(finding.rule()).orElseThrow();
            return List.of(finding.rule(), finding.caseId(), finding.target().option(), line.apply(finding), page.why(finding),
                    page.fix(finding), finding.fixes().stream().map(Fix::choice).toList()).toString();
        }).toList();
    }
}
