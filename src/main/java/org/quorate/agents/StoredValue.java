package org.quorate.agents;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.model.AgentName;

/// A parameter, attribute or property of a configuration, with all that [Disclosure] needs to judge its text.
///
/// @param owner the name of the object that has it
/// @param agent of that object; empty: it has none
public record StoredValue(String owner, Optional<AgentName> agent, boolean isOfAlert, String name, String text) {

    /// A part of the text that is not known to be harmless.
    ///
    /// @param secretName the natural name of a secret that replaces it, which need not be valid or free
    /// @param isPassword whether its name or form says that it is a password; otherwise it only may be one
    public record Part(String secretName, int start, String text, boolean isPassword) {}

    Part part(OptionList.Option option, boolean isPassword) {
        String suffix = option.name().isEmpty() ? "" : "-" + option.name().replaceFirst("^-+", "");
        return new Part(owner + "-" + name + suffix, option.start(), text.substring(option.start(), option.end()), isPassword);
    }

    public Part whole(boolean isPassword) {
        return part(new OptionList.Option("", 0, text.length()), isPassword);
    }

    /// Returns the text with other texts in the place of some parts, which are in their order.
    public String replacing(List<Part> parts, Function<Part, String> replacement) {
        StringBuilder result = new StringBuilder();
        int end = 0;
        for (Part part : parts) {
            result.append(text, end, part.start()).append(replacement.apply(part));
            end = part.start() + part.text().length();
        }
        return result.append(text, end, text.length()).toString();
    }
}
