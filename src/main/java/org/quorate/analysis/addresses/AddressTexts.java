package org.quorate.analysis.addresses;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.agents.SecretParameters;
import org.quorate.model.CibRule;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Note;
import org.quorate.model.Nv;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Value;

/// Visits and replaces each text of a model object that can contain an address. It omits labels, prose, secrets and version numbers.
public final class AddressTexts {

    private static final Set<String> NO_ADDRESS = Set.of("description", "platform", "xml", "outlet", "cibAttributes", "utilization");
    /// The names and values in these components are the administrator's own, so only a name shows that its value is an address.
    private static final Set<String> FREE_FORM = Set.of("attributes", "properties");
    private static final Set<String> OF_HARDWARE = Set.of("address", "subnet", "port", "ports", "controller", "hypervisor",
            "interfaces", "resolves", "luns", "disks");
    private static final Pattern ADDRESS_NAME =
            Pattern.compile("(?i)addr|host|server|gateway|subnet|uname|(?<![a-z])(?:v?ip|gw|bmc)(?![a-z])");
    private static final String VERSION = "version|release|revision|firmware|(?<![a-z])(?:ver|rev|oid|image|tag|build|serial)";
    private static final Pattern VERSION_NAME = Pattern.compile("(?i)(?:" + VERSION + ")(?![a-z])");
    /// A comment, a value that the layout of corosync.conf only implies, or a version among other options.
    private static final Pattern OMITTED = Pattern.compile("(?im)^\\h*(?:#|\\{[\\w.]+: ).*|(?:" + VERSION + ")[ =:\"']{1,3}[\\d.]+");

    private final UnaryOperator<String> change;

    public AddressTexts(UnaryOperator<String> change) {
        this.change = change;
    }

    /// Returns the same instance if no text changes.
    public <T> T in(T object, Class<T> type) {
        return type.cast(visit(object, false));
    }

    private Object visit(Object value, boolean isFreeForm) {
        return switch (value) {
            case String text -> text(text);
            case ElementId _, Note _, Value.Secret _, Value.Shared _ -> value;
            case Nv pair when pair.text().filter(AddressTexts::hasSeparators).isEmpty() || !mayBeAddress(pair.name(), isFreeForm) -> value;
            case CibRule.NodeExpression test when !mayBeAddress(test.attribute(), true) -> value;
            case FencingLevel.AttributeTarget target when !mayBeAddress(target.attribute(), true) -> value;
            case Optional<?> optional when optional.isPresent() -> optional(optional, isFreeForm);
            case List<?> list when !list.isEmpty() -> list(list, isFreeForm);
            case Map<?, ?> options when !options.isEmpty() -> options(options);
            case Record object -> Components.map(object,
                    (name, part) -> isVisited(object, name) ? visit(part, isFreeForm || FREE_FORM.contains(name)) : part);
            default -> value;
        };
    }

    private static boolean isVisited(Record object, String component) {
        if (object instanceof PhysicalElement) {
            return OF_HARDWARE.contains(component);
        }
        // Corosync resolves the name of a node that has no address.
        return component.equals("name") ? object instanceof ClusterNode : !NO_ADDRESS.contains(component);
    }

    private static boolean mayBeAddress(String option, boolean isFreeForm) {
        boolean isNamedSo = ADDRESS_NAME.matcher(option).find();
        return (isNamedSo || !isFreeForm) && !VERSION_NAME.matcher(option).find() && !SecretParameters.isSecret(option);
    }

    /// Rules out most texts without a regular expression.
    private static boolean hasSeparators(String text) {
        return text.indexOf('.') < text.lastIndexOf('.') || text.indexOf(':') < text.lastIndexOf(':');
    }

    private String text(String text) {
        if (!hasSeparators(text)) {
            return text;
        }
        StringBuilder changed = new StringBuilder();
        Matcher omitted = OMITTED.matcher(text);
        int from = 0;
        while (omitted.find()) {
            changed.append(change.apply(text.substring(from, omitted.start()))).append(omitted.group());
            from = omitted.end();
        }
        changed.append(change.apply(text.substring(from)));
        return text.contentEquals(changed) ? text : changed.toString();
    }

    private Optional<?> optional(Optional<?> optional, boolean isFreeForm) {
        Optional<?> changed = optional.map(content -> visit(content, isFreeForm));
        return changed.equals(optional) ? optional : changed;
    }

    private List<?> list(List<?> list, boolean isFreeForm) {
        List<Object> changed = new ArrayList<>();
        list.forEach(item -> changed.add(visit(item, isFreeForm)));
        return changed.equals(list) ? list : changed;
    }

    private Map<?, ?> options(Map<?, ?> options) {
        Map<Object, Object> changed = new LinkedHashMap<>();
        options.forEach((name, value) -> {
            boolean isVisited = hasSeparators(value.toString()) && mayBeAddress(name.toString(), false);
            changed.put(name, isVisited ? visit(value, false) : value);
        });
        return changed.equals(options) ? options : changed;
    }
}
