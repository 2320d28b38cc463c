package org.quorate.importing.ansible;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.RealTool;
import org.quorate.cib.SecretPlaceholder;
import org.quorate.cib.XmlText;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.importing.draft.CibDraft;
import org.quorate.importing.pcs.PcsCommands;
import org.quorate.model.ClusterPart;

class HaClusterVariablesTest {

    private static final String WEB = "ha_cluster_resource_primitives: [{id: web, agent: 'ocf:heartbeat:Dummy'}]\n";

    /// Like the importer, treats each line that the reader does not account for as an error.
    private static CibDraft read(String text) {
        CibDraft draft = HaClusterVariables.read(text);
        draft.lines().close(text.lines().toList());
        return draft;
    }

    private static void assertBuilds(String playbook, String commands) {
        CibDraft draft = read(playbook);
        assertThat(draft.problems()).isEmpty();
        assertThat(draft.cib(Map.of())).isEqualTo(PcsCommands.read(commands).cib(Map.of()));
    }

    private static List<String> values(CibDraft draft) {
        return draft.cib(Map.of()).all().filter(element -> element.name().equals("nvpair"))
                .map(pair -> pair.attribute("value").orElseThrow()).toList();
    }

    @Test
    void operationsAgentsAndConstraintsAreCompletedAsPcsDoes() {
        assertBuilds("""
                - hosts: all
                  vars:
                    ha_cluster_resource_primitives:
                      - id: web
                        agent: IPaddr2
                        operations:
                          - action: start
                            attrs: [{name: timeout, value: 30s}]
                      - {id: db, agent: "ocf:pacemaker:Stateful"}
                    ha_cluster_resource_clones: [{resource_id: db, promotable: yes}]
                    ha_cluster_constraints_colocation: [{resource_follower: {id: web}, resource_leader: {id: db-clone, role: promoted}}]
                    ha_cluster_constraints_order: [{resource_first: {id: db-clone, action: promote}, resource_then: {id: web}}]
                    ha_cluster_constraints_location:
                      - {resource: {id: web}, node: n1}
                      - {resource: {id: web}, node: n1, options: [{name: score, value: 5}]}
                  roles: [linux-system-roles.ha_cluster]
                """, """
                pcs resource create web ocf:heartbeat:IPaddr2 op start interval=0s timeout=30s
                pcs resource create db ocf:pacemaker:Stateful promotable
                pcs constraint location web prefers n1=5
                pcs constraint colocation add Started web with Promoted db-clone INFINITY
                pcs constraint order promote db-clone then start web
                """);
    }

    @Test
    void mergeKeysAndAliasesAreResolved() {
        assertBuilds("""
                ---
                # shared settings
                slow: &slow
                  agent: systemd:other
                  operations: [
                    {action: stop, attrs: [{name: timeout, value: 9m}]}
                  ]
                ha_cluster_resource_primitives:
                  - &base {id: web1, agent: "ocf:heartbeat:Dummy"}
                  - <<: *base
                    id: web2
                  - id: web3
                    <<:
                      - *base
                      - *slow
                """, """
                pcs resource create web1 ocf:heartbeat:Dummy
                pcs resource create web2 ocf:heartbeat:Dummy
                pcs resource create web3 ocf:heartbeat:Dummy op stop timeout=9m
                """);
    }

    @Test
    void variablesOfThePlayAreSubstituted() {
        CibDraft draft = read("""
                - hosts: all
                  vars:
                    service_name: shop7
                    services: [{id: "{{ service_name }}-web", agent: "ocf:heartbeat:Dummy"}]
                    ha_cluster_cluster_name: "{{ service_name }}"
                    ha_cluster_resource_primitives: "{{ services }}"
                """);

        assertThat(draft.problems()).isEmpty();
        assertThat(draft.name()).isEqualTo("shop7");
        assertThat(XmlText.of(draft.cib(Map.of()))).contains("id=\"shop7-web\"");
    }

    @Test
    void valuesAreThoseThatAnsiblePassesToACommand(@TempDir Path folder) throws IOException {
        List<String> written = List.of("00", "010", "08", "0x1F", "1_000", "+5", "1:30", "1.10", "1e3", "1.5e+3", "off", "On", "yes", "n",
                "true", "'off'", "~", "!!str 00", "2030-01-02", "2030-01-02T03:04:05", "!unsafe '{{ x }}'", "'{{ number }}'",
                "'a-{{ flag }}-{{ nested }}'", "\"{{ disks | join(',') }}\"", "\"{{ site['name'] | upper }}\"", "'{{ disks[1] }}'",
                "'{{ site.name | default(1) }}'");
        String pairs = IntStream.range(0, written.size())
                .mapToObj(i -> "              - name: p%d\n                value: %s\n".formatted(i, written.get(i)))
                .collect(Collectors.joining());
        String playbook = """
                - hosts: localhost
                  gather_facts: false
                  vars:
                    number: 010
                    flag: no
                    nested: "{{ number }}s"
                    disks: [/dev/a, /dev/b]
                    site: {name: east}
                    ha_cluster_resource_primitives:
                      - id: web
                        agent: ocf:heartbeat:Dummy
                        instance_attrs:
                          - attrs:
                %s
                  tasks:
                    - debug:
                        msg: >-
                          {%% for a in ha_cluster_resource_primitives[0].instance_attrs[0].attrs %%}<{{ a.value | quote }}>{%% endfor %%}
                """.formatted(pairs);
        Files.writeString(folder.resolve("play.yml"), playbook);
        RealTool.Outcome real = RealTool.require("ansible-playbook").run(folder, "play.yml");

        assertThat(real.exit()).as(real.said()).isZero();
        assertThat(values(read(playbook)))
                .isEqualTo(Pattern.compile("<'?(.*?)'?>").matcher(real.output()).results().map(match -> match.group(1)).toList());
    }

    @Test
    void passwordsAndUnknownValuesBecomeNamedSecrets() {
        CibDraft draft = read("""
                db_password: sesame
                login: "-p{{ db_password }}"
                ha_cluster_resource_primitives:
                  - id: db
                    agent: ocf:heartbeat:Dummy
                    instance_attrs:
                      - attrs:
                          - {name: a, value: "{{ login }}"}
                          - {name: b, value: "/srv/{{ elsewhere | default('x') }}"}
                          - name: c
                            value: !vault |
                              $ANSIBLE_VAULT;1.1;AES256
                              3132
                """);

        assertThat(draft.problems()).isEmpty();
        assertThat(values(draft)).map(value -> SecretPlaceholder.parse(value).orElseThrow().name())
                .containsExactly("login", "elsewhere", "db-c");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ha_cluster_resource_group: []                                                     | ha_cluster_resource_group is not imported
            ha_cluster_resource_clones: [{resource_id: web, promoteable: true}]               | ignores the key promoteable
            ha_cluster_cluster_properties: [{attrs: []}, {attrs: []}]                         | only the first entry
            ha_cluster_cluster_properties: [{attrs: [{name: stonith-action, value: off}]}]    | as the boolean False
            ha_cluster_totem: {options: [], options: []}                                      | options is repeated
            ha_cluster_constraints_location: [{resource: {id: web, role: Promoted}, node: a}] | ignores the key role
            ha_cluster_sbd_options: []                                                        | ha_cluster_sbd_options is not imported
            tasks: [{command: pcs resource delete web}]                                       | runs a cluster command
            """)
    void whatIsIgnoredOrChangedHasAWarning(String line, String warning) {
        assertThat(read(WEB + line).problems()).singleElement().satisfies(problem -> {
            assertThat(problem.severity()).isEqualTo(Severity.WARNING);
            assertThat(problem.line()).isEqualTo(2);
            assertThat(problem.message()).contains(warning);
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ha_cluster_node_options: [foo]                                            | expects a mapping     | NODES
            ha_cluster_resource_bundles: [{id: p}]                                    | has no container      | RESOURCES
            ha_cluster_resource_groups: [{id: g, resource_ids: [web, gone]}]          | creates gone          | RESOURCES
            ha_cluster_resource_clones: [{resource_id: gone}]                         | creates gone          | RESOURCES
            ha_cluster_resource_clones: [{resource_id: web, id: 1st}]                 | not a valid id        | RESOURCES
            ha_cluster_constraints_location: [{resource: {id: web}, node: "{{ n }}"}] | node is an Ansible template    | CONSTRAINTS
            ha_cluster_alerts: "{{ ha_cluster_alerts }}"                              | is an Ansible template         | ALERTS
            """)
    void unreadableEntryIsAnErrorAndTheRestStays(String line, String message, ClusterPart affected) {
        CibDraft draft = read(WEB + line);

        assertThat(draft.problems()).singleElement().satisfies(problem -> {
            assertThat(problem.severity()).isEqualTo(Severity.ERROR);
            assertThat(problem.line()).isEqualTo(2);
            assertThat(problem.message()).contains(message);
        });
        assertThat(draft.cib(Map.of())).isEqualTo(read(WEB).cib(Map.of()));
        assertThat(draft.lines().affected()).contains(affected).doesNotContain(ClusterPart.PROPERTIES);
    }

    @Test
    void linesOutsideTheRoleAreListedAsSkipped() {
        String text = """
                - hosts: all
                  vars:
                    unused: 1
                    cluster: shop
                    ha_cluster_cluster_name: "{{ cluster }}"
                    ha_cluster_manage_firewall: true
                """;

        assertThat(read(text).problems()).isEmpty();
        assertThat(read(text).lines().skippedLines(text.lines().toList(), 0)).singleElement().extracting(FileProblem::message).asString()
                .startsWith("Skipped lines 1-3, 6:");
    }

    @Test
    void sbdWithoutDisksGetsATieBreakerAndPcsAddressesAreTheDefault() {
        CibDraft draft = read("""
                ha_cluster_sbd_enabled: true
                ha_cluster_node_options: [{node_name: a, pcs_address: "192.0.2.1:2225"}, {node_name: b}]
                """);

        assertThat(draft.corosync()).contains("auto_tie_breaker: 1", "ring0_addr: 192.0.2.1\n", "ring0_addr: b").doesNotContain("two_node");
    }

    @Test
    void aliasesThatMultiplyAreRefused() {
        String text = "a0: &a0 [x, x]\n" + IntStream.range(1, 40).mapToObj(i -> "a%d: &a%d [*a%d, *a%d]\n".formatted(i, i, i - 1, i - 1))
                .collect(Collectors.joining());

        assertThat(read(text + WEB).problems()).singleElement().extracting(FileProblem::message).asString().contains("2 million values");
    }
}
