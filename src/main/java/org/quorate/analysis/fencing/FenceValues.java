package org.quorate.analysis.fencing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.address.IpAddress;
import org.quorate.agents.AgentCatalogue;
import org.quorate.model.CibBoolean;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;

/// Values with which a fence agent never gets as far as its device.
///
/// Source: fence-agents lib/fencing.py.py (`process_input`, `validate_input`, `run_delay`)
public final class FenceValues {

    private static final String HOST_ARGUMENT = "pcmk_host_argument";
    private static final String LIST_ACTION = "pcmk_list_action";
    private static final String PORT_AS_IP = "port_as_ip";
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
    public enum Kind { NOT_A_NUMBER, UNKNOWN_WORD, URL, UNUSABLE }

    public static Stream<Refusal> refused(FenceTimeouts timeouts, FenceDevice device) {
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
        return Stream.of(numbers, words, urls, unusable(device), unknownAction(timeouts, device).stream()).flatMap(each -> each);
    }

    /// Returns the values that the agent accepts, but with which it cannot fence.
    private static Stream<Refusal> unusable(FenceDevice device) {
        Primitive primitive = device.primitive();
        Stream.Builder<Refusal> found = Stream.builder();
        if (read(primitive, "privlvl").filter(level -> level.matches("(?i)callback|user")).isPresent()) {
            found.add(unusable(device, "privlvl", "power control needs operator or administrator"));
        }
        if (read(primitive, "inet6_only").filter(CibBoolean::isTrue).isPresent() && device.address().flatMap(IpAddress::parseV4)
                .isPresent()) {
            found.add(unusable(device, "inet6_only", "its address is an IPv4 address"));
        }
        if (primitive.parameter(HOST_ARGUMENT).filter("none"::equalsIgnoreCase).isPresent() && lacksPlug(device)) {
            found.add(unusable(device, HOST_ARGUMENT, "the agent must be told its target"));
        }
        if (takesNodeForAddress(device)) {
            found.add(unusable(device, PORT_AS_IP, "this parameter replaces the address of the device with the name of the target"));
        }
        if (device.hostCheck().equals("dynamic-list") && primitive.parameter(LIST_ACTION).filter("monitor"::equals).isPresent()) {
            found.add(unusable(device, LIST_ACTION, "that action lists no targets"));
        }
        return found.build();
    }

    private static Refusal unusable(FenceDevice device, String parameter, String reason) {
        String value = device.primitive().parameter(parameter).orElseThrow();
        return new Refusal(Kind.UNUSABLE, parameter, "%s has %s=%s, but %s".formatted(device.name(), parameter, value, reason));
    }

    /// Pacemaker passes the target as the plug, and the agent tests only whether `port_as_ip` is present.
    private static boolean takesNodeForAddress(FenceDevice device) {
        boolean receivesPlug = device.primitive().parameter(HOST_ARGUMENT).map(name -> name.matches("port|plug")).orElse(true);
        return read(device.primitive(), PORT_AS_IP).filter(value -> value.matches("(?i)1|yes|on|true|0|no|off|false")).isPresent()
                && device.address().isPresent() && receivesPlug
                && !device.targets().isEmpty() && device.targets().stream().allMatch(device::receivesNameOf);
    }

    private static boolean lacksPlug(FenceDevice device) {
        // Pacemaker always passes the parameter nodename, which fence_scsi takes for its plug. Only that agent has key_value.
        boolean needsPlug = device.agent() != FenceAgent.CONTROLLER && !device.agent().isLastResort()
                && isLibraryParameter(device.primitive(), "plug") && !isLibraryParameter(device.primitive(), "key_value");
        return needsPlug && Stream.of("plug", "port", "key", "uuid").noneMatch(name -> NvSet.names(device.primitive().instanceAttributes(),
                name));
    }

    private static Optional<Refusal> unknownAction(FenceTimeouts timeouts, FenceDevice device) {
        return FenceActions.substitution(device, timeouts.action(device))
                .filter(replaced -> isLibraryParameter(device.primitive(), "action") && !FenceActions.isKnown(replaced.executed()))
                .map(replaced -> new Refusal(Kind.UNKNOWN_WORD, replaced.parameter(),
                        "%s has an invalid %s; expected off or reboot".formatted(device.name(), replaced.parameter())));
    }

    /// Whether the words of a parameter are among what [#refused] looks at.
    public static boolean judges(String parameter) {
        return WORDS.stream().anyMatch(option -> option.getKey().equals(parameter));
    }

    /// A value that the agent hands to the library of fence-agents. All that are built on it have `shell_timeout`.
    private static Optional<String> read(Primitive device, String name) {
        return device.parameter(name).map(String::strip).filter(value -> !value.isEmpty() && isLibraryParameter(device, name));
    }

    private static boolean isLibraryParameter(Primitive device, String name) {
        return Stream.of(name, "shell_timeout").allMatch(each -> AgentCatalogue.bundled().hasParameter(device.agent(), each));
    }
}
