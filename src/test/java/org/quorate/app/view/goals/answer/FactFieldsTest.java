package org.quorate.app.view.goals.answer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.hardware.SharedVolume;
import org.quorate.analysis.paths.StorageUse;
import org.quorate.analysis.storage.UnknownDisks;
import org.quorate.app.panel.inspector.form.Forms;
import org.quorate.app.view.goals.answer.NewAnswers.Creation;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Primitive;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.MissingFact;
import org.quorate.simulate.goal.search.GoalSearch;
import org.quorate.simulate.goal.search.WeakDesigns;

class FactFieldsTest {

    private static FactField field(Design design, MissingFact fact, Part part) {
        return new FactFields(new Forms(), design.topology(), Facts.of(design.topology())).of(new Question(fact, part, List.of()))
                .getFirst();
    }

    private static ElementId id(Design design, String name) {
        return design.topology().elements().stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow().id();
    }

    private static Design withNewObject(Design design, FactField field) {
        Creation creation = new NewAnswers(design, Facts.of(design.topology())).of(field).getFirst();
        return creation.edit().then(field.edit().apply(creation.usedIn(field.field().component(), field.value()))).apply(design);
    }

    @ParameterizedTest
    @CsvSource({"PLACE, dc-sw1, WHOLE, 0, place", "PLACE, r1, WHOLE, 0, site", "PLACE, r1-pdu-a, WHOLE, 0, rack",
            "PLACE, dc-feed-a, WHOLE, 0, site", "FEED, r1-pdu-a, WHOLE, 0, feed", "SUPPLY, dc-sw1, WHOLE, 0, supplies",
            "SUPPLY, dc-sw1, SUPPLY, 2, source", "SWITCH, r1-pdu-a, WHOLE, 0, through", "SWITCH, nfs1, CONTROLLER, 0, through",
            "SWITCH, nfs1, PORT, 3, through"})
    void aNewObjectBecomesTheAnswer(MissingFact fact, String name, Part.Aspect aspect, int number, String component) throws Exception {
        Design design = AnswersTest.design("file-server");
        Part part = new Part(id(design, name), aspect, number);
        FactField field = field(design, fact, part);

        assertThat(field.field().component()).isEqualTo(component);
        assertThat(field(withNewObject(design, field), fact, part).value()).isNotEqualTo(field.value());
    }

    @Test
    void theSwitchOfOnePortLeavesTheOtherPortsAlone() throws Exception {
        Design complete = AnswersTest.design("file-server");
        Design design = AnswersTest.design("file-server", "through: dc-sw1, address: 172.20.20.11", "address: 172.20.20.11");
        FactField field = field(design, MissingFact.SWITCH, Part.port(id(design, "nfs1"), 3));

        Design answered = field.edit().apply(Optional.of(id(design, "dc-sw1"))).apply(design);

        assertThat(answered.topology().all(Host.class)).containsExactlyElementsOf(complete.topology().all(Host.class).toList());
    }

    @Test
    void aMissedTimeLimitAsksForTheTimesOfItsDatabase() throws Exception {
        Design design = AnswersTest.design("two-rooms", "[host, site]", "[site], within: 300", "name: qnetd,", "name: qnetd, place: east,",
                "apache', parameters: {configfile: /etc/httpd/conf/httpd.conf}", "pgsql'");
        Facts facts = Facts.of(design.topology());
        List<GoalCell> cells = GoalSearch.of(facts).required(design, LocalDate.EPOCH).required();

        assertThat(new UnstatedFacts(facts).of(cells))
                .containsExactly(new Question(MissingFact.TIMES, Part.of(id(design, "httpd")), List.of()));
    }

    @Test
    void theMemoryOfHostsAndVmsIsAskedFor() {
        Design design = WeakDesigns.read("two-buildings", " +memory: 65536\n", "", "memory: 32768, ", "");

        assertThat(new UnstatedFacts(Facts.of(design.topology())).capacities()).hasSize(5)
                .allSatisfy(question -> assertThat(field(design, question.fact(), question.part()).component()).isEqualTo("memory"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ocf:heartbeat:ZFS", parameters: {pool: tank}
            ocf:heartbeat:LVM-activate", parameters: {vgname: vg0}
            ocf:heartbeat:VirtualDomain", parameters: {config: /etc/libvirt/qemu/a.xml}
            """)
    void aStorageAnswersForAPoolOrAVmWithoutAMachine(String agent) throws Exception {
        Design design =
                AnswersTest.design("two-rooms", "  resources:\n", "  resources:\n    - {primitive: data, agent: \"" + agent + "}\n");
        Design answered = withNewObject(design, field(design, MissingFact.VOLUME, Part.of(id(design, "data"))));

        assertThat(UnknownDisks.of(Facts.of(design.topology())).resources()).hasSize(1);
        assertThat(UnknownDisks.of(Facts.of(answered.topology())).resources()).isEmpty();
    }

    @Test
    void noFieldOfAServiceStatesWhereItsDataIs() throws Exception {
        Design design = AnswersTest.design("two-rooms", "apache', parameters: {configfile: /etc/httpd/conf/httpd.conf}", "pgsql'");
        FactFields fields = new FactFields(new Forms(), design.topology(), Facts.of(design.topology()));

        assertThat(fields.of(new Question(MissingFact.VOLUME, Part.of(id(design, "httpd")), List.of()))).isEmpty();
    }

    @Test
    void aNewSiteHoldsTheWitness() throws Exception {
        Design design = AnswersTest.design("../cases/conditions/complete", ", witness: lobby", "");
        Design answered = withNewObject(design, field(design, MissingFact.WITNESS, Part.of(id(design, "array1"))));

        assertThat(SharedVolume.in(answered.topology()).getFirst().lun().witness()).isPresent();
    }

    @Test
    void aStorageGetsAVolumeForTheDevice() throws Exception {
        Design design = AnswersTest.design("file-server", "/dev/drbd0", "/dev/mapper/share");
        Design answered = withNewObject(design, field(design, MissingFact.VOLUME, Part.of(id(design, "fs"))));

        Primitive mount = answered.topology().named(Primitive.class, "fs").orElseThrow();
        assertThat(StorageUse.of(Facts.of(answered.topology())).volume(mount)).isPresent();
    }
}
