package org.quorate.analysis;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.Parameter;
import org.quorate.model.Primitive;

/// Values with which a fence agent never gets as far as its device.
///
/// Source: fence-agents lib/fencing.py.py (`validate_input`, `run_delay`)
public final class FenceValues {

    private static final List<String> NUMBERS =
            List.of("delay", "ipport", "login_timeout", "power_timeout", "power_wait", "retry_on", "shell_timeout");
    private static final List<Map.Entry<String, List<String>>> WORDS = List.of(Map.entry("method", List.of("onoff", "cycle")),
            Map.entry("privlvl", List.of("callback", "user", "operator", "administrator")),
            Map.entry("snmp_version", List.of("1", "2c", "3")));

    private FenceValues() {
    }

    /// Describes a refused value.
    ///
    /// @param text a sentence without its full stop
    public record Refusal(Kind kind, String parameter, String text) {
    }

    /// Distinguishes the reasons for a refusal.
    public enum Kind { NOT_A_NUMBER, UNKNOWN_WORD, URL }

    public static Stream<Refusal> refused(FenceDevice device) {
        Primitive primitive = device.primitive();
        Stream<Refusal> numbers = NUMBERS.stream()
                .filter(name -> read(primitive, name).filter(value -> !value.matches("[+-]?[\\d.]+")).isPresent())
                .map(name -> new Refusal(Kind.NOT_A_NUMBER, name, "%s needs a number without a unit for %s"
                        .formatted(device.name(), name)));
        Stream<Refusal> words = WORDS.stream().filter(option -> read(primitive, option.getKey())
                .filter(value -> option.getValue().stream().noneMatch(value::equalsIgnoreCase)).isPresent())
                .map(option -> new Refusal(Kind.UNKNOWN_WORD, option.getKey(),
                        "%s has an invalid %s; expected one of %s".formatted(device.name(), option.getKey(),
                                String.join(", ", option.getValue()))));
        Stream<Refusal> urls =
                Stream.of("ip", "ipaddr").filter(name -> read(primitive, name).filter(value -> value.contains("://")).isPresent())
                        .map(name -> new Refusal(Kind.URL, name,
                                "%s has a URL in %s; expected an IP address or host name".formatted(device.name(), name)));
        return Stream.of(numbers, words, urls).flatMap(each -> each);
    }

    /// Whether the words of a parameter are among what [#refused] looks at.
    static boolean judges(String parameter) {
        return WORDS.stream().anyMatch(option -> option.getKey().equals(parameter));
    }

    /// A value that the agent hands to the library of fence-agents. All that are built on it have `shell_timeout`.
    private static Optional<String> read(Primitive device, String name) {
        return device.parameter(name).map(String::strip).filter(value -> !value.isEmpty() && AgentCatalogue.bundled().find(device.agent())
                .filter(agent -> agent.parameters().stream().map(Parameter::name).toList().containsAll(List.of(name, "shell_timeout")))
                .isPresent());
    }
}
