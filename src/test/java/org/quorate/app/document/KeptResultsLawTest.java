package org.quorate.app.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.InstantSource;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.Unreachable;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.FailureKind;
import org.quorate.model.Host;
import org.quorate.model.Note;
import org.quorate.model.Pdu;
import org.quorate.model.Primitive;
import org.quorate.model.Rack;
import org.quorate.model.Switch;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.cause.CauseChain;
import org.quorate.simulate.goal.search.GoalSearch;
import org.quorate.simulate.goal.search.WeakDesigns;
import org.quorate.simulate.sweep.SingleFailures;
import org.quorate.simulate.whatif.Predictions;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;

/// After random edits, the results from a session's kept predictions equal fresh ones, including their sentences.
class KeptResultsLawTest {

    private static final List<String> DESIGNS = List.of("rack-not-required", "client-switch", "san-one-switch");
    private static final int STEPS = 5;

    static IntStream seeds() {
        return IntStream.range(0, DESIGNS.size());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void keptResultsEqualFreshOnes(int seed) {
        Random random = new Random(seed * 7919L);
        DesignSession session = open(WeakDesigns.read(DESIGNS.get(seed % DESIGNS.size())));
        session.commit(renameAllHardware(session.design(), random));
        assertFresh(session);
        for (int step = 0; step < STEPS; step++) {
            switch (random.nextInt(8)) {
                case 0, 1 -> session.undo();
                case 2 -> session.redo();
                case 3 -> session.commit(ordinaryEdit(session.design(), random));
                case 4 -> session.commit(Edit.put("Add a note", new Note(ElementId.of("note" + step), name(session.design(), random), "")));
                default -> session.commit(Edit.rename(any(hardware(session.design()), random).id(), name(session.design(), random)));
            }
            assertFresh(session);
        }
    }

    @Test
    void theNameOfAPduCanBeAnAddress() {
        DesignSession session = open(WeakDesigns.read("gateway", "host_list: 192.0.2.254", "host_list: PDU1", "  switches:",
                "  pdus: [{name: pdu1, feed: feed-a, port: {network: public, through: sw-public}}]\n  switches:"));
        session.commit(Edit.rename(session.design().topology().named(Pdu.class, "pdu1").orElseThrow().id(), "pdu2"));
        assertFresh(session);
    }

    @Test
    void aScenarioCanUseTheNameOfASwitchAsAnAddress() {
        DesignSession session = open(WeakDesigns.read("gateway", "host_list: 192.0.2.254", "host_list: router"));
        ElementId device = session.design().topology().named(Switch.class, "sw-public").orElseThrow().id();
        session.commit(Edit.rename(device, "router"));
        WhatIf whatIf = WhatIf.of(session.facts());
        List<List<Event>> steps = List.of(List.of(new Event.Reachability(new Unreachable("router", Optional.empty()), true)),
                List.of(new Event.Return(Part.of(device))));
        assertThat(Predictions.of(whatIf).play(steps).getLast().placement()).isEqualTo(whatIf.play(steps).getLast().placement());
    }

    private static DesignSession open(Design design) {
        DesignSession session =
                new DesignSession(WeakDesigns.requiring(design, FailureKind.OF_GOALS.toArray(FailureKind[]::new)), InstantSource.system());
        results(session.design(), session.facts());
        return session;
    }

    private static void assertFresh(DesignSession session) {
        Design design = session.design();
        assertThat(results(design, session.facts())).as("after %s", session.steps())
                .containsExactlyElementsOf(results(design, Facts.of(design.topology())));
    }

    private static List<Object> results(Design design, Facts facts) {
        GoalSearch search = GoalSearch.of(facts);
        GoalMatrix matrix = search.required(design, LocalDate.EPOCH);
        List<Object> results = new ArrayList<>(matrix.cells());
        Stream.of(matrix.columns(), matrix.scenarios(), matrix.assumptions(), SingleFailures.of(facts).all()).forEach(results::addAll);
        matrix.misses().forEach(miss -> results.add(CauseChain.of(search.whatIf(), miss)));
        matrix.cells().forEach(cell -> cell.worst().ifPresent(trial -> results.add(CauseChain.of(search.whatIf(), trial))));
        return results;
    }

    /// The new names have another order.
    private static Edit renameAllHardware(Design design, Random random) {
        return hardware(design).stream().map(each -> Edit.rename(each.id(), "hw" + random.nextInt(1000))).reduce(Edit::then).orElseThrow();
    }

    private static Edit ordinaryEdit(Design design, Random random) {
        Equipment equipment = any(design.topology().all(Equipment.class).toList(), random);
        return switch (random.nextInt(4)) {
            case 0 -> Edit.rename(any(design.topology().all(ClusterNode.class).toList(), random).id(), "a" + random.nextInt(1000));
            case 1 -> Edit.put("Keep one power cord", equipment.withSupplies(equipment.supplies().stream().limit(1).toList()));
            case 2 -> Edit.put("Move", equipment.withPlace(any(design.topology().all(Host.class).toList(), random).place()));
            default -> Edit.remove("Remove", List.of(any(design.topology().all(Primitive.class).toList(), random).id()));
        };
    }

    /// Every second name is ambiguous.
    private static String name(Design design, Random random) {
        return random.nextBoolean() ? "hw" + random.nextInt(1000) : any(design.topology().elements().stream().toList(), random).name();
    }

    private static List<Element> hardware(Design design) {
        return Stream.of(Switch.class, Rack.class, Pdu.class).<Element>flatMap(design.topology()::all).toList();
    }

    private static <T> T any(List<T> all, Random random) {
        return all.get(random.nextInt(all.size()));
    }
}
