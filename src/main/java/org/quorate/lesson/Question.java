package org.quorate.lesson;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.VirtualMachine;

/// A question with the answers that people can choose from. The program makes them, so no author can get one wrong.
///
/// @param choices in an order that says nothing of the right one
/// @param right   the choices that are right; for [Form#ORDER] all of them, in their order
/// @param isNamed whether the choices are names of things on the canvas, the last one apart, which stands for none of them
public record Question(Form form, List<String> choices, List<String> right, boolean isNamed) {

    private static final int NUMBERS = 4;

    /// How many of the choices make an answer.
    public enum Form {
        ONE,
        SEVERAL,
        /// all of them, one after the other
        ORDER
    }

    public Question {
        choices = List.copyOf(choices);
        right = List.copyOf(right);
    }

    public static Question of(Fact fact, Prediction prediction) {
        Facts facts = prediction.facts();
        List<String> answer = fact.answer(prediction);
        return switch (fact.kind()) {
            case QUORATE -> new Question(Form.ONE, List.of(Fact.YES, Fact.NO), answer, false);
            case VOTES, NEEDED -> new Question(Form.ONE, counts(answer), answer, false);
            case NOTICED, SETTLED -> new Question(Form.ONE, times(answer), answer, false);
            case ORDER -> new Question(Form.ORDER, answer.stream().sorted().toList(), answer, false);
            case GOES_ON -> named(Form.SEVERAL, facts.nodes().clusterNodes().stream().map(Node::name), "None of them", answer);
            case FENCED, UNFENCEABLE -> named(Form.SEVERAL,
                    facts.nodes().all().stream().filter(node -> node.kind() != Node.Kind.GUEST).map(Node::name), "None of them", answer);
            case RUNS -> named(answer.size() > 1 ? Form.SEVERAL : Form.ONE,
                    Stream.concat(facts.nodes().all().stream().map(Node::name), opaque(facts)), "Nowhere", answer);
        };
    }

    /// those who do not know the difference yet look for services in them
    private static Stream<String> opaque(Facts facts) {
        return facts.topology().all(VirtualMachine.class).filter(machine -> facts.nodes().role(machine.id()) == MachineRole.OPAQUE)
                .map(VirtualMachine::name);
    }

    private static Question named(Form form, Stream<String> names, String none, List<String> answer) {
        return new Question(form, Stream.concat(names.distinct(), Stream.of(none)).toList(), answer.isEmpty() ? List.of(none) : answer,
                true);
    }

    /// the right number is now the first, now the last
    private static int place(int number) {
        return Math.floorMod(number * 7, NUMBERS);
    }

    private static List<String> counts(List<String> answer) {
        return answer.stream().map(Integer::valueOf).flatMap(right -> {
            int first = Math.max(0, right - place(right));
            return IntStream.range(first, first + NUMBERS).mapToObj(Integer::toString);
        }).toList();
    }

    /// far enough apart that an estimate will do
    private static List<String> times(List<String> answer) {
        return answer.stream().map(Integer::valueOf).flatMap(right -> IntStream.range(0, NUMBERS)
                .mapToObj(i -> Long.toString(Math.round(right * Math.pow(2, i - place(right)))))).distinct().toList();
    }

    /// The digit that chooses each choice, or nothing where there are too many. A number of one digit is its own key, so that no key
    /// chooses another number than it says; the others take what is left.
    public List<String> keys() {
        Iterator<String> left =
                IntStream.rangeClosed(1, 9).mapToObj(Integer::toString).filter(digit -> !choices.contains(digit)).iterator();
        return choices.stream().map(choice -> choice.matches("[0-9]") ? choice : left.hasNext() ? left.next() : "").toList();
    }

    /// The answer after one more choice, or one that is taken back.
    public List<String> chosen(List<String> answer, String choice) {
        int at = answer.indexOf(choice);
        if (form == Form.ORDER && at >= 0) {
            return answer.subList(0, at);
        }
        if (form == Form.ONE || isNone(choice) || answer.stream().anyMatch(this::isNone)) {
            return List.of(choice);
        }
        List<String> next = new ArrayList<>(answer);
        if (!next.remove(choice)) {
            next.add(choice);
        }
        return List.copyOf(next);
    }

    private boolean isNone(String choice) {
        return isNamed && choice.equals(choices.getLast());
    }

    /// Whether there is an answer, be it right or wrong.
    public boolean isComplete(List<String> answer) {
        return form == Form.ORDER ? answer.size() == choices.size() : !answer.isEmpty();
    }

    public boolean isRight(List<String> answer) {
        return form == Form.ORDER ? answer.equals(right)
                : answer.size() == right.size() && answer.containsAll(right);
    }

    /// The choice that a name on the canvas stands for.
    public Optional<String> choice(String name) {
        return choices.stream().filter(choice -> isNamed && !isNone(choice) && choice.equals(name)).findFirst();
    }
}
