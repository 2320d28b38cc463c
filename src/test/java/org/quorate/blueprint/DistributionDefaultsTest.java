package org.quorate.blueprint;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.Distribution;
import org.quorate.model.DistributionDefaults;
import org.quorate.model.Primitive;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.template.ShippedGoalsTest;
import org.quorate.template.Template;
import org.quorate.template.Templates;

class DistributionDefaultsTest {

    private static final String SHOP = """
            blueprint: workload
            design:
              cluster:
                resources: [{primitive: web, agent: "systemd:$(apache-unit)"}]
            """;

    @TempDir
    Path folder;

    private static Design template(String name, String distribution) {
        return Templates.named(name).orElseThrow().create(Map.of(), Distributions.defaults(distribution));
    }

    private static Primitive resource(Design design, String name) {
        return design.topology().named(Primitive.class, name).orElseThrow();
    }

    private Design own(String text, Map<String, String> values) throws IOException {
        Files.writeString(folder.resolve("shop.yaml"), text);
        Blueprints all = Blueprints.load(List.of(folder));
        return all.combine(all.named(Blueprint.Kind.WORKLOAD, "shop"), Optional.empty()).create(values).design();
    }

    @Test
    void eachListedReleaseHasEveryValue() {
        for (Distribution release : Distribution.all()) {
            DistributionDefaults defaults = new DistributionDefaults(Optional.of(release));
            assertThat(defaults.definitions().keySet()).as("distribution-defaults.txt for " + release.title())
                    .containsExactlyInAnyOrderElementsOf(DistributionDefaults.UNSPECIFIED.definitions().keySet());
            assertThat(defaults.definitions().keySet()).map(defaults::value).noneMatch(value -> value.contains("$("));
        }
    }

    @ParameterizedTest
    @MethodSource("org.quorate.template.Templates#all")
    void aTemplatePassesTheCheckOnTheDefaultDistribution(Template template) throws Exception {
        Design design = template(template.name(), DistributionDefaults.defaultId());

        assertThat(new Checker(RuleCatalogue.standard()).check(design).findings()).allMatch(finding -> finding.severity() == Severity.INFO);
        assertThat(design.info().tasks()).isNotEmpty();
        ShippedGoalsTest.assertGoalsHold(design);
    }

    @ParameterizedTest
    @MethodSource("org.quorate.template.Templates#all")
    void aTemplateWithoutADistributionIsItsSample(Template template) {
        assertThat(template(template.name(), "")).isEqualTo(template.create(Map.of()));
    }

    @ParameterizedTest
    @CsvSource({"debian-13, 7000", "debian-unstable,"})
    void theIpcLimitIsRaisedWhereItExists(String distribution, String limit) {
        assertThat(template("scale-out-16-64-64", distribution).topology().cluster().property("cluster-ipc-limit"))
                .isEqualTo(Optional.ofNullable(limit));
    }

    @ParameterizedTest
    @CsvSource({"debian-12, /usr/lib/postgresql/15/bin/pg_ctl", "debian-13, /usr/lib/postgresql/17/bin/pg_ctl",
            "debian-unstable, /usr/lib/postgresql/18/bin/pg_ctl", "rhel-9,", "sles-16,"})
    void pgsqlGetsItsProgramsAndKeepsItsOwnDataFolder(String distribution, String program) {
        Primitive database = resource(template("two-node-qdevice", distribution), "db1");

        assertThat(database.parameter("pgctl")).isEqualTo(Optional.ofNullable(program));
        assertThat(database.parameter("pgdata")).contains("/srv/db1/data");
        assertThat(database.parameter("config")).isEmpty();
    }

    @Test
    void pgsqlWithoutADataFolderUsesTheInstanceOfThePackage() {
        Primitive database = resource(template("three-node-remotes-guests", "debian-13"), "db-3");

        assertThat(database.parameter("pgdata")).contains("/var/lib/postgresql/17/main");
        assertThat(database.parameter("config")).contains("/etc/postgresql/17/main/postgresql.conf");
        assertThat(database.parameter("socketdir")).contains("/var/run/postgresql");
    }

    @ParameterizedTest
    @CsvSource({"debian-13, /etc/apache2/web1.conf", "rhel-9, /etc/httpd/conf/web1.conf"})
    void apacheGetsItsConfigurationFolder(String distribution, String file) {
        assertThat(resource(template("stretched-two-site", distribution), "web1").parameter("configfile")).contains(file);
    }

    @ParameterizedTest
    @CsvSource({"distribution, debian-12, /usr/lib/postgresql/15/bin, /etc/postgresql/15/main",
            "distribution, debian-13, /usr/lib/postgresql/17/bin, /etc/postgresql/17/main",
            "distribution, rhel-10, /usr/pgsql-16/bin, /var/lib/pgsql/16/data",
            "distribution, sles-15, /usr/lib/postgresql15/bin, /var/lib/pgsql/data",
            "distribution, '', /usr/pgsql-15/bin, /var/lib/pgsql/15/data",
            "version, 16, /usr/lib/postgresql/16/bin, /etc/postgresql/16/main"})
    void pafFollowsTheDistributionAndTheVersion(String parameter, String value, String programs, String configuration) {
        Design design = BundledBlueprintsTest.combination("postgresql-paf", "bare-metal").create(Map.of(parameter, value)).design();

        assertThat(resource(design, "pgsqld").parameter("bindir")).contains(programs);
        assertThat(resource(design, "pgsqld").parameter("pgdata")).contains(configuration);
    }

    @Test
    void anOwnBlueprintUsesAndOverridesTheValues() throws IOException {
        assertThat(resource(own(SHOP, Map.of()), "web").agent().type()).isEqualTo("apache2");
        assertThat(resource(own(SHOP + "values: {default-distribution: rhel-10}", Map.of()), "web").agent().type()).isEqualTo("httpd");
        assertThat(resource(own(SHOP + "values: {apache-unit: shop}", Map.of()), "web").agent().type()).isEqualTo("shop");
    }

    @Test
    void anOwnBlueprintKeepsTheVersionsThatItStates() throws IOException {
        String stated = SHOP + "newCluster: {design: {pacemaker: 2.1.7}}";

        assertThat(own(stated, Map.of()).info().pacemaker()).contains("2.1.7");
        assertThat(Distributions.of(own(stated, Map.of()))).isEmpty();
        assertThat(own(stated, Map.of("distribution", "debian-12")).info().pacemaker()).contains("2.1.5");
    }
}
