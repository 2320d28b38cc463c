package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.quorate.designfile.DesignText;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.rules.catalogue.RuleCatalogue;

class PageSectionTest {

    private static final String PAGE = """
            # ABC-01 Title

            - Severity: warning
            - Kind: house rule

            Summary.

            ## Why

            General.

            - **Clone:** Of a clone. <!-- case: clone -->\n\

            ## Fix

            - **Clone:** First. <!-- case: clone, bundle -->\n\
            - **Group:** Second. <!-- case: group -->\n\

            ## When to ignore

            Never.

            ## Examples

            - Bad: a
            - Good: b

            ## Source

            None.
            """;

    private final RulePage page = RulePage.parse(PAGE);

    private static Finding finding(Problem problem) {
        return problem.finding(RuleCatalogue.standard().checks().getFirst(), Severity.WARNING);
    }

    @Test
    void theCaseSelectsTheItem() {
        assertThat(page.fix(finding(Problem.of("group").withCase("bundle")))).isEqualTo("First.");
        assertThat(page.fix(finding(Problem.of("clone").withCase("group")))).isEqualTo("Second.");
    }

    @Test
    void withoutAnItemTheTextOutsideTheListApplies() {
        assertThat(page.why(finding(Problem.of("clone")))).isEqualTo("General.");
        assertThat(page.why(finding(Problem.of("clone").withCase("group")))).isEqualTo("General.");
    }

    @Test
    void readersSeeNoCaseIds() {
        assertThat(page.markdown() + page.fix() + page.fix(finding(Problem.of("other")))).contains("**Clone:** First.\n")
                .doesNotContain("bundle");
    }

    @Test
    void theNameOfAResourceDoesNotChangeTheFix() throws IOException, UnusableFileException {
        assertThat(fixFor("warehouses")).isEqualTo(fixFor("shop")).contains("symmetrical=false");
    }

    private static String fixFor(String name) throws IOException, UnusableFileException {
        Rules rules = RuleCatalogue.standard();
        String text = Files.readString(Path.of("src/test/resources/rules", name + ".yaml"));
        Finding found = new Checker(rules).check(DesignText.parse(name, text).design()).findings().stream()
                .filter(finding -> finding.rule().equals("RES-47")).findFirst().orElseThrow();
        return rules.page("RES-47").orElseThrow().fix(found);
    }
}
