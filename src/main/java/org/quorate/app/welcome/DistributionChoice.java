package org.quorate.app.welcome;

import org.quorate.app.widget.control.LabelledChoice;
import org.quorate.blueprint.Distributions;
import org.quorate.model.DistributionDefaults;

/// Creates the list in which the user chooses the distribution of a new design.
final class DistributionChoice {

    private DistributionChoice() {
    }

    static LabelledChoice of(String id) {
        LabelledChoice choice = new LabelledChoice(id, Distributions.titles(), true);
        choice.setValue(DistributionDefaults.defaultId());
        return choice;
    }
}
