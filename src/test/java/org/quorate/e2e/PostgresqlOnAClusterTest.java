package org.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.analysis.replicas.RecordedReplicas;
import org.quorate.cli.Answer;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.export.ExportOptions;
import org.quorate.export.pcs.PcsExporter;
import org.quorate.model.Design;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.Play;
import org.quorate.simulate.whatif.Workloads;

/// Runs the export of the PostgreSQL example with the real PAF agent and streaming replication, and compares each step with its prediction.
@Tag("realcluster")
@Tag("full")
class PostgresqlOnAClusterTest {

    private static final String SPECIFICATION = """
            {"cluster_name": "postgres", "shim_fence": ["fence_ipmilan"], "token": 10000,
             "networks": [{"cidr": "10.77.1.0/24", "nic": "eth0"}],
             "nodes": [{"name": "pg1", "addrs": ["10.77.1.11"], "bmc": "10.77.9.11"},
                       {"name": "pg2", "addrs": ["10.77.1.12"], "bmc": "10.77.9.12"},
                       {"name": "pg3", "addrs": ["10.77.1.13"], "bmc": "10.77.9.13"}]}
            """;
    private static final String DATA = "/var/lib/postgresql/paf";
    private static final Pattern INSTANCE = Pattern.compile("<resource id=\"pgsqld\"[^>]* role=\"(\\w+)\"[^>]*>\\s*<node name=\"(\\w+)\"");

    /// A fenced node stays off, as in a prediction.
    private final Design design = Workloads.load("postgresql-paf", text -> text
            .replaceAll("pgdata=.*pghost=\\S+", "pgdata=" + DATA + " pghost=/tmp")
            .replace("192.0.2.", "10.77.1.").replace("203.0.113.", "10.77.9.")
            .replace("stonith-enabled=true", "stonith-enabled=true stonith-action=off"));
    private final Play play = Play.on(design);
    private RealCluster cluster;

    @Test
    void aStaleStandbyIsNotPromotedAndACurrentOneIs(@TempDir Path folder) throws IOException {
        assertThat(Path.of("/usr/lib/ocf/resource.d/heartbeat/pgsqlms")).as("resource-agents-paf").exists();
        try (RealCluster started = RealCluster.up(folder, SPECIFICATION)) {
            cluster = started;
            createDatabases();
            deploy("pg1", design);
            awaitPrediction("pg1");
            awaitStreaming();
            staleStandby();
            failover();
            redeploy(folder);
        }
    }

    private void staleStandby() {
        standby("pg2", "on");
        standby("pg3", "on");
        awaitPrediction("pg1", "standby:pg2", "standby:pg3");
        sql("pg1", "create table orders as select 42");
        cluster.until("the primary has noticed", () -> score("pg2") < 0 && score("pg3") < 0, Boolean::booleanValue);
        cluster.kill("pg1");
        awaitPrediction("", "pg1");
        standby("pg2", "off");
        awaitPrediction("", "unstandby:pg2");
        assertThat(sql("pg2", "select pg_is_in_recovery(), to_regclass('orders') is null")).isEqualTo("t|t");

        cluster.power("pg1");
        awaitPrediction("pg1", "return:pg1");
        standby("pg3", "off");
        awaitPrediction("pg1", "unstandby:pg3");
    }

    private void failover() {
        awaitStreaming();
        cluster.kill("pg1");
        awaitPrediction("pg2", "pg1");
        assertThat(sql("pg2", "select pg_is_in_recovery(), * from orders")).isEqualTo("f|42");
    }

    /// The design still has the scores from before the failover, as an import by release 0.2.0 has.
    private void redeploy(Path folder) throws IOException {
        Map<String, String> roles = observed(cluster.status());
        String started = sql("pg2", "select pg_postmaster_start_time()");
        Design clean = RecordedReplicas.withoutState(design);
        for (String node : List.of("pg2", "pg3")) {
            run(node, "crm_attribute", "--node", node, "--name", "standby", "--delete");
        }
        for (Design each : List.of(design, clean)) {
            // A manual change makes the script push.
            run("pg2", "crm_attribute", "--node", "pg2", "--name", "note", "--update", "manual");
            assertThat(deploy("pg2", each)).contains("- note: manual").doesNotContain("master-pgsqld");

            assertThat(observed(cluster.status())).isEqualTo(roles);
            assertThat(sql("pg2", "select pg_postmaster_start_time()")).as("a demotion restarts PostgreSQL").isEqualTo(started);
            Path cib = Files.writeString(folder.resolve("live.xml"), run("pg2", "cibadmin", "--query"));
            Path file = Files.writeString(folder.resolve("design.yaml"), DesignText.print(each, Comments.NONE));
            Answer diff = Answer.to("diff", cib.toString(), file.toString());
            assertThat(diff.code()).as(diff.out() + diff.err()).isZero();
        }
    }

    private String deploy(String node, Design deployed) {
        cluster.write(node, "/root/deploy.bash", new PcsExporter().export(deployed, ExportOptions.DEFAULT).text());
        return run(node, "bash", "/root/deploy.bash", "--phase", "configure", "--replace");
    }

    private void createDatabases() {
        postgres("pg1", """
                initdb --auth=trust --locale=C --wal-segsize=1
                printf '%s\\n' "listen_addresses='*'" "unix_socket_directories='/tmp'" wal_keep_size=32 >> $PGDATA/postgresql.conf
                echo 'host replication postgres 10.77.1.0/24 trust' >> $PGDATA/pg_hba.conf
                pg_ctl -l /tmp/postgresql.log start
                """);
        List.of("pg2", "pg3").forEach(node -> postgres(node, "pg_basebackup -h pg1 -c fast -D $PGDATA; touch $PGDATA/standby.signal"));
        postgres("pg1", "pg_ctl stop");
        List.of("pg1", "pg2", "pg3").forEach(node -> postgres(node, """
                echo "primary_conninfo='host=10.77.1.100 application_name=%s'" >> $PGDATA/postgresql.conf
                sed -i '1i host replication postgres samehost reject' $PGDATA/pg_hba.conf
                """.formatted(node)));
    }

    /// With equal lag, PAF ranks standbys by name, as the prediction does.
    private void awaitStreaming() {
        cluster.until("both standbys have caught up",
                () -> sql("pg1", "select count(*) from pg_stat_replication where replay_lsn = pg_current_wal_lsn()").equals("2")
                        && score("pg2") > score("pg3") && score("pg3") > 0, Boolean::booleanValue);
    }

    private void awaitPrediction(String primary, String... events) {
        Outcome outcome = play.then(events);
        assertThat(Workloads.primary(outcome)).isEqualTo(primary);
        Map<String, String> predicted = new HashMap<>();
        outcome.fates().stream().filter(fate -> fate.resource().equals("pgsqld"))
                .forEach(fate -> fate.to().ifPresent(node -> predicted.put(node, fate.role().after() ? "Promoted" : "Unpromoted")));
        predicted.put("pg-ip", outcome.after().placement().getOrDefault("pg-ip", ""));

        cluster.until(List.of(events) + " leads to " + predicted, cluster::status, status -> observed(status).equals(predicted));
        run("pg2", "crm_resource", "--wait", "--timeout=120s");
        assertThat(observed(cluster.status())).as("the stable state").isEqualTo(predicted);
    }

    private static Map<String, String> observed(String status) {
        Map<String, String> observed = new HashMap<>();
        INSTANCE.matcher(status).results().forEach(each -> observed.put(each.group(2), each.group(1)));
        observed.put("pg-ip", ClusterStatus.running(status).getOrDefault("pg-ip", ""));
        return observed;
    }

    private void standby(String node, String value) {
        run(node, "crm_attribute", "--node", node, "--name", "standby", "--update", value);
    }

    private int score(String node) {
        return Integer.parseInt(run(node, "crm_attribute", "--node", node, "--name", "master-pgsqld", "--query", "--quiet"));
    }

    private String sql(String node, String statement) {
        return postgres(node, "psql -h /tmp -Atc \"%s\"".formatted(statement));
    }

    private String postgres(String node, String script) {
        return run(node, "runuser", "-u", "postgres", "--", "sh", "-ec",
                "cd /; export PATH=/usr/lib/postgresql/15/bin:$PATH PGDATA=%s; %s".formatted(DATA, script));
    }

    private String run(String node, String... command) {
        var result = cluster.run(node, Map.of(), command);
        assertThat(result.exit()).as(result.said()).isZero();
        return result.output().strip();
    }
}
