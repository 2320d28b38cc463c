package org.quorate.blueprint;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.address.IpAddress;
import org.quorate.address.PaddedAddress;
import org.quorate.address.Subnet;
import org.quorate.designfile.yaml.Node;
import org.quorate.designfile.yaml.Node.Scalar;
import org.quorate.designfile.yaml.Node.Sequence;
import org.quorate.designfile.yaml.Node.Style;
import org.quorate.model.Distribution;
import org.quorate.text.Count;
import org.quorate.text.NameRanges;

/// A value that the user of a blueprint can enter.
///
/// @param shape   a mask for the value: `A` is a capital letter, `9` a digit, `X` either
/// @param per     the name of a list that must have as many items
/// @param example whether the default is only a placeholder
/// @param onlyNew whether it applies only to a new cluster
public record Parameter(String name, String label, String section, Type type, Node byDefault, Map<String, String> choices, String shape,
        int least, int most, boolean pairs, Optional<String> per, boolean optional, boolean example, boolean onlyNew) {

    private static final Pattern NAME = Pattern.compile("(?!.*\\.\\.)[A-Za-z0-9][A-Za-z0-9._-]{0,99}");

    public enum Type {
        TEXT, NAME, NUMBER, PATH, ADDRESS, SUBNET, DISTRIBUTION, NAMES, NODES, REMOTES, GUESTS;

        boolean namesNodes() {
            return this == NODES || this == REMOTES || this == GUESTS;
        }
    }

    public Parameter {
        label = label.isBlank() ? name : label;
        choices = type == Type.DISTRIBUTION ? Distributions.titles() : choices;
    }

    /// Creates a parameter of the cluster that no blueprint declares. Only a distribution is optional.
    public static Parameter of(String name, String label, Type type, int least, int most) {
        return new Parameter(name, label, "Cluster", type, Scalar.text(""), Map.of(), "", least, most, false, Optional.empty(),
                type == Type.DISTRIBUTION, false, true);
    }

    /// @throws BlueprintException if the value is not a number within the limits
    public int number(String entered) {
        return Integer.parseInt(Expressions.text(read(entered)));
    }

    /// Validates a value, and splits it if it is a list.
    Node read(String entered) {
        String text = entered.strip();
        if (text.isEmpty() && !optional) {
            throw new BlueprintException(name, "%s (%s) is empty. Enter a value.".formatted(label, name));
        }
        if (type == Type.NAMES || type.namesNodes()) {
            return Sequence.of(items(text).stream().map(Scalar::text).toList(), Style.FLOW);
        }
        if (!text.isEmpty()) {
            validate(text);
        }
        return Scalar.text(type == Type.DISTRIBUTION ? Distribution.find(text).map(Distribution::id).orElse(text) : text);
    }

    static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }

    static List<String> split(String list) {
        return NameRanges.listOrItems(list);
    }

    List<String> expanded(String list) {
        try {
            return NameRanges.list(list);
        } catch (IllegalArgumentException invalid) {
            throw new BlueprintException(name, "%s (%s) is \"%s\". %s".formatted(label, name, list, invalid.getMessage()));
        }
    }

    private List<String> items(String text) {
        List<String> items = expanded(text);
        require(items.stream().allMatch(Parameter::isName), text, "names of letters, digits, '.', '_' and '-', separated by commas");
        require(Set.copyOf(items).size() == items.size(), text, "each name only once");
        require(text.isEmpty() || (items.size() >= least && items.size() <= most), text,
                least == most ? Count.of(least, "name") : "%d to %d names, separated by commas".formatted(least, most));
        require(!pairs || items.size() % 2 == 0, text, "an even number of names");
        return items;
    }

    private void validate(String text) {
        require(text.chars().noneMatch(Character::isISOControl), text, "one line of text");
        require(choices.isEmpty() || choices.containsKey(text) || (type == Type.DISTRIBUTION && Distribution.find(text).isPresent()), text,
                "one of: " + String.join(", ", choices.keySet()));
        require(shape.isEmpty() || text.matches(shape.chars().mapToObj(Parameter::pattern).collect(Collectors.joining())), text,
                "the form " + shape + " (A: capital letter, 9: digit, X: either)");
        require((type != Type.ADDRESS && type != Type.SUBNET) || !PaddedAddress.occursIn(text), text, "an address without leading zeros");
        switch (type) {
            case NAME -> require(isName(text), text, "a name of letters, digits, '.', '_' and '-'");
            case NUMBER -> require(text.matches("\\d{1,9}") && Integer.parseInt(text) >= least && Integer.parseInt(text) <= most, text,
                    "a number from %d to %d".formatted(least, most));
            case PATH -> require(text.startsWith("/"), text, "an absolute path");
            case ADDRESS -> require(IpAddress.parseV4(text).isPresent(), text, "an IPv4 address such as 10.0.0.100");
            case SUBNET -> require(Subnet.parseV4(text).isPresent(), text, "an IPv4 subnet such as 10.0.0.0/24");
            default -> {
                // Any text is valid.
            }
        }
    }

    private static String pattern(int mask) {
        return switch (mask) {
            case 'A' -> "[A-Z]";
            case '9' -> "[0-9]";
            case 'X' -> "[A-Z0-9]";
            default -> Pattern.quote(Character.toString(mask));
        };
    }

    void require(boolean valid, String text, String expected) {
        if (!valid) {
            throw new BlueprintException(name, "%s (%s) is \"%s\"; expected %s.".formatted(label, name, text, expected));
        }
    }
}
