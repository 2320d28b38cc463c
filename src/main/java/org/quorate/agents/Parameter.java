package org.quorate.agents;

import java.util.List;
import java.util.Optional;
import org.quorate.model.OptionHistory;

/// Something that can be set: a parameter of an agent, a meta attribute, a cluster property.
///
/// @param choices    the values of a [ParameterType#SELECT]
/// @param preset     what holds when it is not set; empty: nothing, or it is not known
/// @param unique     whether no two resources of the agent may have the same value
/// @param reloadable whether Pacemaker applies a new value with a reload of the agent; false: with a restart, or it is not known
/// @param deprecated whether it should no longer be used
/// @param obsoletes  the older parameter in whose place it is
/// @param releases   which versions know it
/// @param text       what it means, one sentence; empty: not known
public record Parameter(String name, ParameterType type, List<String> choices, Optional<String> preset, boolean required, boolean unique,
                        boolean reloadable, boolean deprecated, Optional<String> obsoletes, Releases releases, String text) {

    public Parameter {
        choices = List.copyOf(choices);
    }

    /// Whether its value must not be shown.
    public boolean isSecret() {
        return SecretParameters.isSecret(name);
    }

    /// The version that brought it; empty: every version that is of concern has it.
    public Optional<String> since() {
        return releases.since();
    }

    /// The version that ignores it; empty: none.
    public Optional<String> removed() {
        return releases.removed();
    }

    /// Whether a Pacemaker version may act on it. The parameters of agents from other packages do not depend on that version.
    public boolean isKnownTo(OptionHistory.Version version) {
        return !releases.product().equals(Releases.PACEMAKER)
                || since().filter(version::isBefore).isEmpty() && removed().filter(version::isAtLeast).isEmpty();
    }

    /// The same where something cannot do without it, though its agent's metadata do not say so.
    public Parameter asRequired() {
        return new Parameter(name, type, choices, preset, true, unique, reloadable, deprecated, obsoletes, releases, text);
    }

    /// The same parameter where another one can take its place.
    public Parameter asOptional() {
        return new Parameter(name, type, choices, preset, false, unique, reloadable, deprecated, obsoletes, releases, text);
    }

    Parameter withText(String newText) {
        return new Parameter(name, type, choices, preset, required, unique, reloadable, deprecated, obsoletes, releases, newText);
    }

    /// These facts, with what only the catalogue can tell: the versions, and its text if it has one.
    Parameter explainedBy(Parameter known) {
        return new Parameter(name, type, choices, preset, required, unique, reloadable, deprecated, obsoletes, known.releases, known.text.isEmpty() ? text : known.text);
    }

    /// The same with the versions from the option history.
    Parameter withHistory(OptionHistory.Kind kind) {
        List<OptionHistory.Entry> entries = OptionHistory.entries(kind, name, "");
        if (entries.isEmpty()) {
            return this;
        }
        Releases known = new Releases(Releases.PACEMAKER, entries.getFirst().added(), Optional.empty(), entries.getLast().removed());
        return new Parameter(name, type, choices, preset, required, unique, reloadable, deprecated, obsoletes, known, text);
    }
}
