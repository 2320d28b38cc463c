package org.quorate.diff;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.compose.drop.RoleChange;
import org.quorate.designfile.DesignText;
import org.quorate.export.change.ObjectChange;
import org.quorate.model.Design;
import org.quorate.model.Machine;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

/// A new name or role is one change, although it is listed as a removal and an addition.
class ChangesOfMindTest {

    private static final String MAIL_ORDER = "src/test/resources/cases/brevity/mail-order.yaml";

    private static Design design(String file, String old, String now) throws Exception {
        return DesignText.parse(file, Files.readString(Path.of(file)).replaceAll(old, now)).design();
    }

    private static Design design(String file) throws Exception {
        return design(file, "^", "");
    }

    private static Comparison compared(Design before, Design after) {
        return Comparison.of(before, after, Optional.empty(), new Checker(RuleCatalogue.standard()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"node1", "ipmi-head1", "worker1"})
    void aRenameThatBreaksTiesDifferentlyIsNotWorse(String name) throws Exception {
        Design before = design("src/test/resources/cases/drafts/render-farm.yaml");
        Design after = Edit.rename(before.topology().named(Primitive.class, name).orElseThrow().id(), name + "x").apply(before);

        assertThat(compared(before, after).consequences()).isEmpty();
    }

    @Test
    void aServiceThatIsRenamedInTheFileIsNotWorse() throws Exception {
        Comparison comparison = compared(design(MAIL_ORDER), design(MAIL_ORDER, "(?<![\\w/.-])orders(?![\\w.:-])", "shop"));

        assertThat(comparison.isSame()).isFalse();
        assertThat(comparison.consequences()).isEmpty();
    }

    @Test
    void aRenameThatMissesAReferenceIsWorse() throws Exception {
        String file = "samples/three-roles-of-a-vm.yaml";

        Comparison comparison = compared(design(file), design(file, "(?<![\\w/.-])node3(?![\\w.:-])", "node9"));

        assertThat(comparison.consequences()).filteredOn(Consequence::isRegression).map(Consequence::topic).contains("FEN-09");
    }

    @ParameterizedTest
    @CsvSource({"remote1, MEMBER, node remote1, resource remote1", "node3, REMOTE, node node3, resource node3",
            "guest1, REMOTE, resource guest1, resource vm-guest1"})
    void aCauseHasBothHalvesOfANewRole(String name, MachineRole role, String one, String other) throws Exception {
        Design before = design("samples/three-node-remotes-guests.yaml");
        List<Machine> machines = List.of(before.topology().named(Machine.class, name).orElseThrow());
        Design after = RoleChange.of(before, Facts.of(before.topology()), machines, role).choices().getFirst().edit().apply(before);

        assertThat(compared(before, after).causes(() -> false).values()).isNotEmpty()
                .allSatisfy(causes -> assertThat(causes).map(ObjectChange::title).contains(one, other));
    }
}
