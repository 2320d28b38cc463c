package org.quorate.compose.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.blueprint.Distributions;
import org.quorate.compose.cabling.CablePattern;
import org.quorate.compose.cabling.CableRow;
import org.quorate.compose.cabling.CablingSetup;
import org.quorate.compose.cabling.SwitchFailures;
import org.quorate.compose.copying.Copying;
import org.quorate.compose.drop.Room;
import org.quorate.finding.Severity;
import org.quorate.model.ClusterNode;
import org.quorate.model.Constraint;
import org.quorate.model.Design;
import org.quorate.model.DistributionDefaults;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Pdu;
import org.quorate.model.Ports;
import org.quorate.model.PowerFeed;
import org.quorate.model.Primitive;
import org.quorate.model.Rack;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.rules.Checker;
import org.quorate.rules.ResourceRemedy;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.sweep.FailureList;
import org.quorate.simulate.sweep.SingleFailures;
import org.quorate.simulate.whatif.event.Event;

class PlannedClusterTest {

    private static Design planned(int racks, int nodes, int remotes, int guests, Plan.Service service, String floating) {
        return planned(0, racks, nodes, remotes, guests, service, floating, Infrastructure.NONE);
    }

    private static Design planned(int sites, int racks, int nodes, int remotes, int guests, Plan.Service service, String floating,
            Infrastructure infrastructure) {
        return PlannedCluster.of(new Plan("shop", sites, racks, 2, new Plan.Machines(nodes, "10.0.0.11"), Optional.of("10.0.1.11"),
                new Plan.Machines(remotes, "10.0.0.61"), new Plan.Machines(guests, "10.0.0.101"), Optional.of(service),
                Optional.of(floating), Optional.of("10.0.9.11"), "admin", true,
                Optional.of("10.0.5.1").filter(_ -> Plan.needsQuorumDevice(racks, nodes)), infrastructure));
    }

    @Test
    void theQuorumDeviceIsNamedAfterItsHostUnlessThatIsAnAddress() {
        Plan.Machines none = new Plan.Machines(0, "");
        Design named = PlannedCluster.of(new Plan("shop", 0, 2, 2, new Plan.Machines(2, "10.0.0.11"), Optional.empty(), none, none,
                Optional.empty(), Optional.empty(), Optional.of("10.0.9.11"), "admin", true, Optional.of("umpire.example.org"),
                Infrastructure.NONE));

        assertThat(named.topology().quorumDevice().orElseThrow().name()).isEqualTo("umpire");
        assertThat(named.topology().quorumDevice().orElseThrow().net()).containsEntry("host", "umpire.example.org");
        assertThat(planned(2, 2, 0, 0, Plan.Service.NGINX, "10.0.0.200").topology().quorumDevice().orElseThrow().name())
                .isEqualTo("qnetd1");
    }

    private static void assertSound(Design design) {
        assertThat(new Checker(RuleCatalogue.standard()).check(design).findings())
                .filteredOn(finding -> finding.severity() != Severity.INFO || finding.rule().equals("FEN-60"))
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(Plan.Service.class)
    void eachServiceSuitsTheDefaultDistribution(Plan.Service service) {
        Design design = Distributions.applied(planned(3, 3, 1, 2, service, "10.0.0.200"), DistributionDefaults.defaultId());

        assertSound(design);
        assertThat(design.topology().all(Primitive.class).anyMatch(each -> each.parameter("pgctl").isPresent()))
                .isEqualTo(service == Plan.Service.POSTGRESQL);
    }

    @Test
    void sitesShareTheRacksAndHaveTheirOwnFeeds() {
        Plan.Machines nothing = new Plan.Machines(0, "");
        Design design = PlannedCluster.of(new Plan("shop", 2, 4, 2, new Plan.Machines(4, "10.0.0.11"), Optional.empty(), nothing, nothing,
                Optional.empty(), Optional.empty(), Optional.empty(), "", false, Optional.empty(), Infrastructure.NONE));

        assertThat(design.topology().all(Rack.class)).extracting(rack -> rack.site().orElseThrow().value())
                .containsExactly("site1", "site2", "site1", "site2");
        assertThat(design.topology().all(PowerFeed.class)).extracting(feed -> feed.site().orElseThrow().value())
                .containsExactly("site1", "site1", "site2", "site2");
    }

    @Test
    void hasWhatWasAskedFor() {
        Design design = planned(2, 3, 1, 2, Plan.Service.NGINX, "10.0.0.12");
        assertThat(design.topology().cluster().name()).isEqualTo("shop");
        assertThat(design.topology().quorumDevice().orElseThrow().host()).contains("10.0.5.1");
        assertThat(Room.get(design, Primitive.class, "fence-node1").parameter("username")).contains("admin");
        assertThat(design.topology().all(PowerFeed.class)).hasSize(2);
        assertThat(design.topology().all(Pdu.class)).hasSize(4);
        assertThat(design.topology().all(Host.class)).hasSize(4).allMatch(host -> host.supplies().size() == 2);
        assertThat(Room.get(design, ClusterNode.class, "node2").addresses()).as("the floating address is left out")
                .containsExactly("10.0.0.13", "10.0.1.12");
        assertThat(Room.get(design, Primitive.class, "watchdog").parameter("pcmk_host_list")).contains("node1,node2,node3,remote1");
        assertThat(Room.get(design, Primitive.class, "web2").agent().type()).isEqualTo("nginx");
        assertThat(design.topology().all(Constraint.class))
                .anyMatch(each -> each.resources().contains("floating-ip") && each.resources().contains("web1"));
    }

    @ParameterizedTest
    @CsvSource({"2,3,1,2", "0,3,0,0", "2,2,0,0", "2,4,2,0", "3,3,0,4", "3,5,2,8", "4,16,4,16"})
    void theLikelyAnswersBringNoWarning(int racks, int nodes, int remotes, int guests) {
        assertSound(planned(racks, nodes, remotes, guests, Plan.Service.NGINX, "10.0.0.200"));
    }

    @ParameterizedTest
    @EnumSource
    void eachServiceNeedsNothingElse(Plan.Service service) {
        assertSound(planned(3, 3, 0, 2, service, "10.0.0.200"));
    }

    @ParameterizedTest
    @CsvSource({"TWO_SWITCHES,3,3,0,0", "TWO_SWITCHES,2,4,2,2", "TWO_SWITCHES,0,3,1,0", "TOP_OF_RACK,3,5,2,4"})
    void redundantCablingSurvivesEachSwitch(CablePattern pattern, int racks, int nodes, int remotes, int guests) {
        Design design = planned(0, racks, nodes, remotes, guests, Plan.Service.NGINX, "10.0.0.200",
                new Infrastructure(Optional.of(pattern), 0, Infrastructure.Storage.NONE, Infrastructure.QnetdLocation.UNSPECIFIED));

        assertSound(design);
        assertThat(SwitchFailures.of(Facts.of(design.topology()))).isEqualTo(new SwitchFailures(List.of(), List.of(), true));
    }

    @ParameterizedTest
    @CsvSource({"MIRRORED,OWN_SITE,true", "ONE_ARRAY,OWN_SITE,false", "MIRRORED,FIRST_SITE,false"})
    void aGuestSurvivesASiteOnlyWithAMirrorAndAThirdSite(Infrastructure.Storage storage, Infrastructure.QnetdLocation qnetd,
            boolean survives) {
        Design design = planned(2, 2, 4, 0, 1, Plan.Service.NGINX, "10.0.0.200",
                new Infrastructure(Optional.of(CablePattern.TWO_SWITCHES), 2, storage, qnetd));
        Facts facts = Facts.of(design.topology());
        SingleFailures singles = SingleFailures.of(facts);

        assertThat(singles.result(new Event.Fail(Part.of(ElementId.of("site1")))).isHarmless()).isEqualTo(survives);
        if (survives) {
            assertSound(design);
            assertThat(design.topology().all(SiteLink.class)).extracting(SiteLink::name)
                    .containsExactly("link-1", "link-2", "wan-1", "wan-2");
            assertThat(FailureList.parts(FailureList.of(facts).combinable(false)))
                    .filteredOn(part -> !singles.result(new Event.Fail(part)).isHarmless())
                    .containsExactly(Part.of(ElementId.of("guest1")));
        }
    }

    @Test
    void whatIsNoAddressIsRefused() {
        assertThatIllegalArgumentException().isThrownBy(() -> planned(3, 3, 0, 0, Plan.Service.NGINX, "10.0.300.1"))
                .withMessage("10.0.300.1 is not an IPv4 address. Enter an address such as 10.0.0.11.");
    }

    @ParameterizedTest
    @CsvSource({"10.0.5.991", "10.0.5.1/24", "the judge"})
    void aQuorumDeviceNeedsWhatCanBeAHost(String host) {
        Plan.Machines none = new Plan.Machines(0, "10.0.0.61");
        Plan plan = new Plan("shop", 0, 2, 2, new Plan.Machines(2, "10.0.0.11"), Optional.empty(), none, none, Optional.empty(),
                Optional.empty(), Optional.empty(), "admin", true, Optional.of(host), Infrastructure.NONE);
        assertThatIllegalArgumentException().isThrownBy(() -> PlannedCluster.of(plan))
                .withMessageStartingWith("Enter the name or address of the qnetd host");
    }

    @Test
    void aCopyOfAHostIsFencedByItsWatchdogToo() {
        Design design = planned(2, 3, 1, 2, Plan.Service.NGINX, "10.0.0.200");
        Design more =
                Copying.duplicate(design, List.of(Room.id(design, Host.class, "remote1")), Design.EMPTY).orElseThrow().edit().apply(design);
        assertThat(Room.get(more, Primitive.class, "watchdog").parameter("pcmk_host_list")).contains("node1,node2,node3,remote1,remote2");
        assertSound(ResourceRemedy.setParameter(Room.get(more, Primitive.class, "fence-remote2"), "ip", "10.0.9.99").apply(more));
    }

    private static Infrastructure cabled(CablePattern pattern) {
        return new Infrastructure(Optional.of(pattern), 1, Infrastructure.Storage.ONE_ARRAY, Infrastructure.QnetdLocation.UNSPECIFIED);
    }

    @ParameterizedTest
    @CsvSource({"0,1,1", "1,3,1", "2,2,2"})
    void oneSwitchInEachSiteCarriesEveryNetwork(int sites, int racks, int switches) {
        Design design = planned(sites, racks, 3, 1, 1, Plan.Service.NGINX, "10.0.0.200", cabled(CablePattern.EXISTING_SWITCH));

        assertThat(design.topology().all(Switch.class)).hasSize(switches).allMatch(device -> device.networks().size() == 4);
        assertThat(design.topology().all(Host.class).flatMap(host -> Ports.all(host).stream())).allMatch(port -> port.through()
                .isPresent());
    }

    @Test
    void aPduWithoutAnAddressGetsNoSwitchOfItsOwn() {
        Plan.Machines none = new Plan.Machines(0, "");
        Design design = PlannedCluster.of(new Plan("school", 1, 1, 1, new Plan.Machines(3, "10.0.0.11"), Optional.empty(), none,
                new Plan.Machines(2, "10.0.0.101"), Optional.empty(), Optional.empty(), Optional.of("10.0.0.21"), "admin", true,
                Optional.empty(), cabled(CablePattern.ONE_SWITCH)));

        assertThat(design.topology().all(Switch.class)).hasSize(1);
        CablingSetup again = new CablingSetup(design, Facts.of(design.topology()), List.of());
        assertThat(again.proposal()).filteredOn(again::isNew).isNotEmpty().noneMatch(CableRow::isWanted);
    }
}
