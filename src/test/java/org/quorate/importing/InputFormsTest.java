package org.quorate.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Finding;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.source.Source;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.model.edit.AssumeNothingElse;
import org.quorate.rules.CheckResult;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

/// Scripts, playbooks and copied screens lose no rule that has its values.
class InputFormsTest {

    private static final String HOSTS = "[pair]\nalder\nbirch\n";
    private static final String SETUP = "pcs cluster setup pair alder birch\n";

    private static String sample(String name) throws IOException {
        return Files.readString(Path.of("src/test/resources/importing/forms", name));
    }

    private static Imported read(String... texts) throws IOException, UnusableFileException {
        List<NamedText> files = new ArrayList<>();
        for (String text : texts) {
            files.addAll(source("file" + files.size(), text).files());
        }
        return Importer.read(files, false);
    }

    private static Source source(String name, String text) throws IOException, UnusableFileException {
        return Source.read(name, new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    }

    private static CheckResult check(String... texts) throws Exception {
        return new Checker(RuleCatalogue.standard()).forCluster().check(AssumeNothingElse.none(read(texts).design()));
    }

    private static List<String> skippedForInput(CheckResult result) {
        return result.unjudged().stream().filter(CheckResult.Unjudged::ofFile).map(CheckResult.Unjudged::rule).toList();
    }

    @Test
    void unknownOperationsSkipNoRuleThatDoesNotReadThem() throws Exception {
        CheckResult result = check(sample("script-short-timeout.sh"));

        assertThat(result.findings()).extracting(Finding::rule).filteredOn("FEN-55"::equals).hasSize(2);
        assertThat(skippedForInput(result)).isEmpty();
    }

    @Test
    void aRuleIsSkippedIfAnOperationOfTheAgentDecides() throws Exception {
        String create = SETUP + "pcs resource create web ocf:heartbeat:apache %s meta failure-timeout=30s\n";

        CheckResult open = check(create.formatted(""));
        assertThat(skippedForInput(open)).containsExactly("RES-14");
        assertThat(open.findings()).extracting(Finding::rule).doesNotContain("RES-14");

        CheckResult stated = check(create.formatted("op stop timeout=5min"));
        assertThat(skippedForInput(stated)).isEmpty();
        assertThat(stated.findings()).extracting(Finding::rule).contains("RES-14");
    }

    @Test
    void onlyAStatedMonitorShowsThatThePromotedRoleHasNone() throws Exception {
        String create = SETUP + "pcs resource create db ocf:pacemaker:Stateful %s promotable\n";

        assertThat(check(create.formatted("")).findings()).extracting(Finding::rule).doesNotContain("RES-24");
        assertThat(check(create.formatted("op monitor interval=10s")).findings()).extracting(Finding::rule).contains("RES-24");
    }

    @Test
    void aPlaybookGetsTheDefaultsOfTheRole() throws Exception {
        String playbook = sample("playbook-defaults.yml").replace("    ha_cluster_cluster_name: pair\n", "");
        CheckResult result = check(playbook, HOSTS);

        assertThat(result.findings()).extracting(Finding::rule).contains("FEN-28");
        assertThat(skippedForInput(result)).isEmpty();
        assertThat(read(playbook, HOSTS).design().topology().cluster().name()).isEqualTo("my-cluster");
    }

    @ParameterizedTest
    @ValueSource(strings = {"%s", "[root@alder ~]# cat site.yml\n%s[root@alder ~]#\n", "Our playbook:\n\n```yaml\n%s```\n",
            "%s        cat <<EOF\n        totem {\n        }\n        <cib>\n        </cib>\n        EOF\n"})
    void aPlaybookWithACommandKeepsItsVariables(String frame) throws Exception {
        Imported imported = read(frame.formatted(sample("playbook-plain-task.yml")), HOSTS);

        assertThat(imported.design().topology().all(Primitive.class)).extracting(Primitive::name).containsExactly("fence-all");
        assertThat(imported.problems()).extracting(FileProblem::message).anyMatch(message -> message.contains("runs a cluster command"));
    }

    @Test
    void templatesInTasksAreNoShellSyntax() throws Exception {
        assertThat(read(sample("playbook-with-pcs-task.yml")).design().topology().cluster().name()).isEqualTo("pair");
    }

    @Test
    void withoutVariablesAPlaybookGivesItsCommandsOrYieldsToOtherFiles() throws Exception {
        String play = "- hosts: pair\n  roles:\n    - rhel-system-roles.ha_cluster\n";
        String command = "pcs resource create vip ocf:heartbeat:IPaddr2 ip=192.0.2.5\n";
        Source withTask = source("site.yml", play + "  tasks:\n    - shell: |\n        " + command);

        for (List<Source> sources : List.of(List.of(withTask), List.of(source("site.yml", play), source("vip.sh", command)))) {
            Source all = Source.together(sources);

            assertThat(Importer.read(all.files(), false).design().topology().all(Primitive.class)).extracting(Primitive::name)
                    .containsExactly("vip");
            assertThat(all.told()).extracting(FileProblem::message).anyMatch(message -> message.contains("role ha_cluster"));
        }
        Source withVariables = Source.together(List.of(withTask, source("all.yml", "ha_cluster_cluster_name: shop\n")));
        assertThat(withVariables.files()).containsAll(withTask.files());
    }

    @Test
    void aPlaybookNeedsTheFileWithItsVariables() throws Exception {
        String playbook = sample("playbook-with-pcs-task.yml").replaceAll("(?m)^ +(vars|ha_cluster_\\w+):.*\n", "");

        assertThatThrownBy(() -> read(playbook, HOSTS)).isInstanceOf(UnusableFileException.class);
        assertThat(read(playbook, HOSTS, "ha_cluster_cluster_name: shop\n").design().topology().cluster().name()).isEqualTo("shop");
    }

    @ParameterizedTest
    @ValueSource(strings = {"(END)", "~\n~\n(END)", "lines 1-34/34 (END)", "cib.txt (END)"})
    void theEndMarkOfAPagerIsSkipped(String mark) throws Exception {
        String screen = sample("pager-end.crm").replace("(END)", mark);
        Design design = read(screen).design();

        assertThat(design.topology().cluster().unknown()).isEmpty();
        assertThat(source("screen", screen).told()).extracting(FileProblem::message).anyMatch(message -> message.contains("pager"));
    }

    @Test
    void aPagerThatHasMoreToShowIsAnError() throws Exception {
        String screen = sample("pager-end.crm").replace("(END)", "--More--(45%)");

        assertThatThrownBy(() -> read(screen)).isInstanceOf(UnusableFileException.class);
    }
}
