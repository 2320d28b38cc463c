package org.quorate.app.view.goals.answer;

import java.util.List;
import org.quorate.analysis.hardware.Part;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.MissingFact;

/// A fact of one object that the user can state.
///
/// @param assumptions the conditions that it decides; none: without the fact, there is no verdict
record Question(MissingFact fact, Part part, List<Assumption> assumptions) {
}
