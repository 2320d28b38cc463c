package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.rules.goals.CauseCase;

/// Nothing is forgotten when a rule is written: catalogue, page, test.
class RulesTest {

    private static final Rules RULES = RuleCatalogue.standard();

    static Stream<String> ids() {
        return RULES.ids().stream();
    }

    static Stream<Rule> checks() {
        return RULES.checks().stream();
    }

    @Test
    void idsAreUnique() {
        assertThat(RULES.ids()).doesNotHaveDuplicates();
    }

    @Test
    void everyRuleClassIsInACatalogue() {
        Set<String> written = new ClassFileImporter().withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages("org.quorate.rules").stream()
                .filter(each -> each.isAssignableTo(Rule.class) && !each.getModifiers().contains(JavaModifier.ABSTRACT))
                .map(JavaClass::getName).collect(Collectors.toCollection(TreeSet::new));
        assertThat(RULES.checks()).extracting(rule -> rule.getClass().getName()).containsExactlyInAnyOrderElementsOf(written);
    }

    @ParameterizedTest
    @MethodSource("checks")
    void aClassIsNamedAfterItsId(Rule rule) {
        assertThat(rule.getClass().getSimpleName().toUpperCase(java.util.Locale.ROOT)).startsWith(rule.id().replace("-", ""));
    }

    @ParameterizedTest
    @MethodSource("checks")
    void everyRuleHasATest(Rule rule) throws ClassNotFoundException {
        assertThat(Class.forName(rule.getClass().getName() + "Test")).isNotNull();
    }

    @ParameterizedTest
    @MethodSource("ids")
    void everyRuleHasAPage(String id) {
        RulePage page = RULES.page(id).orElseThrow();
        assertThat(page.id()).isEqualTo(id);
        assertThat(List.of(page.title(), page.summary(), page.why(), page.fix(), page.whenToIgnore(), page.bad(), page.good(), page.source()))
                .noneMatch(String::isBlank);
        assertThat(page.why() + " " + page.source()).as("example names, which a finding would show beside the design's own")
                .doesNotContainPattern("\\b(node|guest|remote|host|vm|[ngr])\\d\\b");
        assertThat(page.harm()).as("harm").isPresent();
        assertThat(page.markdown()).as("tone").doesNotContain("please", "!", "TODO");
    }

    @ParameterizedTest
    @MethodSource("checks")
    void itemsOfAPageAreSelectedByCasesOfItsRule(Rule rule) throws IOException {
        Class<?> selector = rule.id().equals("GOAL-01") ? CauseCase.class : rule.getClass();
        String source = sourceWithoutDeclaration(selector);
        assertThat(rule.page().markdown()).doesNotContain("\n- \"", "<!--");
        assertThat(rule.page().sections().values().stream().flatMap(section -> new PageSection(section).caseIds().stream()))
                .allSatisfy(id -> assertThat(source).as("case %s", id).contains('"' + id + '"'));
    }

    @ParameterizedTest
    @MethodSource("checks")
    void declaredCasesExist(Rule rule) throws IOException {
        String source = sourceWithoutDeclaration(rule.getClass());
        assertThat(rule.declaration().caseImpacts.keySet()).allSatisfy(id -> assertThat(source).as("case %s", id).contains('"' + id + '"'));
    }

    private static String sourceWithoutDeclaration(Class<?> type) throws IOException {
        String source = Files.readString(Path.of("src/main/java", type.getName().replace('.', '/') + ".java"));
        return source.replaceFirst("super\\(declare\\([^;]*;", "");
    }

    @Test
    void everyPageBelongsToARule() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/main/resources/rules"))) {
            assertThat(files.map(file -> file.getFileName().toString().replace(".md", "")))
                    .containsExactlyInAnyOrderElementsOf(RULES.ids());
        }
    }

    @Test
    void checksAndOnlyTheyArePagesOfChecks() {
        assertThat(RULES.pages().stream().filter(page -> page.kind() == RulePage.Kind.CHECK).map(RulePage::id))
                .containsExactlyElementsOf(RULES.checks().stream().map(Rule::id).toList());
    }

    @Test
    void pagesAreFoundInLowerCaseToo() {
        assertThat(RULES.page("quo-01")).map(RulePage::id).contains("QUO-01");
        assertThat(RULES.page("XYZ-99")).isEmpty();
    }
}
