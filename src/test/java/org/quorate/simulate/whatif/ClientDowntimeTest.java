package org.quorate.simulate.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.simulate.whatif.impact.ImpactStage;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.impact.ServiceImpact;
import org.quorate.simulate.whatif.timeline.TimelineStep;

class ClientDowntimeTest {

    private static Design design(int format, String resources) throws UnusableFileException {
        return DesignText.parse("design", """
                quorate: %d
                cluster:
                  name: c
                  nodes: [{node: n1, platform: RHEL 9}, {node: n2, platform: RHEL 9}, {node: n3, platform: RHEL 9}]
                  properties: {stonith-enabled: 'false'}
                  resources: [%s]
                  constraints: [{location: home, resource: it, node: n1, score: 100}]
                """.formatted(format, resources)).design();
    }

    /// Returns the seconds by which the longest downtime outlasts the cluster's recovery.
    private static long beyondRecovery(Design design) {
        Outcome outcome = Play.on(design).then("n1");
        return (ServiceImpact.of(Play.engine(design), outcome).longest().orElseThrow().typical() - outcome.settled()) / 1000;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            Dummy         | ""                                                | 0
            VirtualDomain | ""                                                | 35
            VirtualDomain | times: {boot: 120}                                | 120
            VirtualDomain | times: {boot: 0}                                  | 0
            VirtualDomain | parameters: {monitor_scripts: /usr/local/bin/up}  | 0
            nfsserver     | ""                                                | 90
            nfsserver     | times: {grace: 15}                                | 15
            nfsserver     | parameters: {nfsd_args: -G 20 -L 10}              | 20
            nfsserver     | parameters: {nfsd_args: -N 3 --grace-time=25}     | 25
            nfsserver     | parameters: {nfsd_args: -N 3}                     | 90
            Lustre        | ""                                                | 300
            """)
    void clientsWaitAfterTheStart(String agent, String settings, long seconds) throws UnusableFileException {
        assertThat(beyondRecovery(design(5, "{primitive: it, agent: 'ocf:heartbeat:%s', %s}".formatted(agent, settings))))
                .isEqualTo(seconds);
    }

    @Test
    void laterMembersStartDuringTheGracePeriod() throws UnusableFileException {
        assertThat(beyondRecovery(design(4, """
                {primitive: nfsd, agent: 'ocf:heartbeat:nfsserver'}, {primitive: export, agent: 'ocf:heartbeat:exportfs'},
                    {group: it, members: [nfsd, export]}"""))).isEqualTo(88);
    }

    private static Design withConstraints(String resources, String constraints) throws UnusableFileException {
        return DesignText.parse("design", """
                quorate: 5
                cluster:
                  name: c
                  nodes: [{node: n1}, {node: n2}, {node: n3}]
                  properties: {stonith-enabled: 'false'}
                  resources: [%s]
                  constraints: [%s]
                """.formatted(resources, constraints)).design();
    }

    /// Returns the seconds by which the downtime of the service `app` outlasts the cluster's recovery.
    private static long appBeyondRecovery(Design design, String event) {
        Outcome outcome = Play.on(design).then(event);
        ImpactStage results = ImpactStage.after(Play.engine(design), outcome);
        ServiceEffect app = results.effect(results.units().stream().filter(each -> each.name().equals("app")).findFirst().orElseThrow());
        return (app.downtime().orElseThrow().typical() - outcome.settled()) / 1000;
    }

    @ParameterizedTest
    @CsvSource({"Mandatory, 96", "Optional, 0"})
    void aServiceWaitsForTheBootOfAVmThatItNeeds(String kind, long seconds) throws UnusableFileException {
        Design design = withConstraints("""
                {primitive: vm, agent: 'ocf:heartbeat:VirtualDomain', times: {boot: 100}},
                    {primitive: proxy, agent: 'systemd:proxy'}, {primitive: app, agent: 'systemd:app'}""",
                "{order: a, first: vm, then: proxy, kind: %s}, {order: b, first: proxy, then: app}".formatted(kind));
        assertThat(appBeyondRecovery(design, "cold-start")).isEqualTo(seconds);
        assertThat(Play.on(design).then("cold-start").downtimes().get("app").clientWait()).isEqualTo(seconds * 1000);
    }

    @ParameterizedTest
    @CsvSource({"cold-start, 88", "n1, 0"})
    void aServiceWaitsForTheGracePeriodOfACloneOnlyIfThatStarts(String event, long seconds) throws UnusableFileException {
        Design design = withConstraints("""
                {primitive: nfsd, agent: 'ocf:heartbeat:nfsserver'}, {clone: servers, of: nfsd}, {primitive: app, agent: 'systemd:app'}""",
                "{order: a, first: servers, then: app}, {location: home, resource: app, node: n1, score: 100}");
        assertThat(appBeyondRecovery(design, event)).isEqualTo(seconds);
    }

    @ParameterizedTest
    @CsvSource({"'nfsd, vip', 88", "'vip, nfsd', 90"})
    void aServiceThatKeepsRunningWaitsForTheGracePeriodOfItsStorage(String members, long seconds) throws UnusableFileException {
        Design design = withConstraints("""
                {primitive: nfsd, agent: 'ocf:heartbeat:nfsserver'}, {group: share, members: [%s]},
                    {primitive: vip, agent: 'ocf:heartbeat:IPaddr2', parameters: {ip: 10.7.0.80}}, {primitive: app, agent: 'systemd:app'},
                    {primitive: mnt, agent: 'ocf:heartbeat:Filesystem', parameters: {device: '10.7.0.80:/d', directory: /d, fstype: nfs}}
                """.formatted(members).strip(), """
                {order: a, first: mnt, then: app}, {location: l1, resource: share, node: n1, score: 100},
                    {location: l2, resource: mnt, node: n2, score: 100}, {location: l3, resource: app, node: n2, score: 100}""");
        assertThat(appBeyondRecovery(design, "n1")).isEqualTo(seconds);
    }

    @Test
    void theServiceOfABundleWaitsForItsContainer() throws UnusableFileException {
        Outcome outcome = Play.on(design(4, """
                {primitive: web, agent: 'ocf:heartbeat:apache'},
                    {bundle: it, of: web, container: {engine: podman, options: {image: web}}, network: {options: {control-port: 3124}}}"""))
                .then("standby:n1");
        assertThat(outcome.timeline()).filteredOn(step -> step.begin() > 0).map(step -> step.typical() + " " + step.text())
                .containsExactly("2500 web:0 stops on it-0.", "4500 it-podman-0 stops on n1.", "6500 it-podman-0 is running on n2.",
                        "8500 web:0 is running on it-0.");
    }

    @Test
    void aGuestNodeBootsOnce() {
        Design design = Designs.cluster().nodes(3).fenceEach().guest("vm", "guest").location("vm", "node1", "100").resource("web")
                .confine("web", "guest").design();
        Outcome outcome = Play.on(design).then("node1");
        assertThat(outcome.timeline()).noneMatch(step -> step.kind() == TimelineStep.Kind.CLIENTS);
        assertThat(outcome.downtimes().get("web").typical() - outcome.downtimes().get("vm").typical()).isEqualTo(37_000);
    }

    @Test
    void aLiveMigrationNeedsNoBoot() throws UnusableFileException {
        Design design = design(4, "{primitive: it, agent: 'ocf:heartbeat:VirtualDomain', meta: {allow-migrate: 'true'}}");
        Outcome outcome = Play.on(design).then("standby:n1");
        assertThat(outcome.fate("it").flatMap(outcome::downtime)).isEqualTo(Optional.empty());
        assertThat(outcome.ended().typical()).isEqualTo(outcome.settled());
    }
}
