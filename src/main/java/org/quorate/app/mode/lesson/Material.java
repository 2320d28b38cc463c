package org.quorate.app.mode.lesson;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.finding.UnusableFileException;
import org.quorate.lesson.Lesson;
import org.quorate.lesson.LessonFolder;
import org.quorate.lesson.Objection;
import org.quorate.lesson.Prediction;
import org.quorate.lesson.Question;
import org.quorate.lesson.Step;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Names;
import org.quorate.model.Network;
import org.quorate.model.Primitive;
import org.quorate.model.Scenario;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.EventWords;
import org.quorate.simulate.whatif.event.UnclearEventException;

/// What a lesson is made of, read and played before it is shown.
///
/// @param start the design that learners begin with
/// @param posed its questions, in their order
/// @param isAboutNetworks whether one of its scenarios splits the network, or fails a part of it
record Material(LessonFolder folder, Lesson lesson, Design start, List<Posed> posed, boolean isAboutNetworks) {

    Material {
        posed = List.copyOf(posed);
    }

    /// A question with what comes after it.
    ///
    /// @param then what is said once it is answered
    record Posed(Step.Ask ask, Question question, Objection objection, String then, List<Clues.Topic> clues) {}

    /// The elements that are to stay as they are.
    Set<ElementId> locked() {
        return start.topology().elements().stream().filter(element -> lesson.lock().contains(element.name())).flatMap(Material::boxes)
                .collect(Collectors.toUnmodifiableSet());
    }

    /// A resource that runs a machine is drawn as that machine.
    private static Stream<ElementId> boxes(Element element) {
        return Stream.concat(Stream.of(element.id()),
                element instanceof Primitive primitive ? primitive.machine().stream() : Stream.empty());
    }

    /// Takes a while for a large design.
    ///
    /// @throws UnusableFileException if the lesson or its design has mistakes
    /// @throws UnclearEventException if a question speaks of something that the design does not have
    static Material of(LessonFolder folder) throws UnusableFileException, UnclearEventException {
        Lesson lesson = folder.lesson();
        Design start = folder.start();
        List<Posed> posed = new ArrayList<>();
        for (Step.Ask ask : lesson.questions()) {
            Prediction prediction = lesson.played(ask, start);
            posed.add(new Posed(ask, Question.of(ask.answer(), prediction), new Objection(ask.answer(), prediction), ask.then(prediction),
                    Clues.of(ask.answer(), prediction)));
        }
        return new Material(folder, lesson, start, posed, isAboutNetworks(lesson, start));
    }

    private static boolean isAboutNetworks(Lesson lesson, Design start) {
        EventWords words = new EventWords(Facts.of(start.topology()), Names.of(start.topology().elements()));
        for (Scenario scenario : lesson.scenarios()) {
            try {
                if (words.instants(scenario.steps()).stream().flatMap(List::stream).anyMatch(event -> isOfNetwork(event, start))) {
                    return true;
                }
            } catch (UnclearEventException notYetThere) {
                // A scenario may name what the learner has yet to add.
            }
        }
        return false;
    }

    private static boolean isOfNetwork(Event event, Design design) {
        if (event instanceof Event.Fail(Part part)) {
            return part.aspect() == Part.Aspect.PORT || design.topology().find(part.element())
                    .filter(failed -> failed instanceof Switch || failed instanceof Network || failed instanceof SiteLink).isPresent();
        }
        return event instanceof Event.Split;
    }
}
