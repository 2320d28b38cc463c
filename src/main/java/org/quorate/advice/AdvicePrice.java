package org.quorate.advice;

import java.util.List;
import java.util.Optional;
import org.quorate.advice.cure.Note;
import org.quorate.simulate.safety.Price;

/// Everything that advice costs.
///
/// @param purchases     phrases such as `1 switch`
/// @param interruptions sentences on what the change does to a running cluster
/// @param drawbacks     the reasons why it is unsafe, and what it means for other goals and scenarios
/// @param remainingHarm what the same failure still does
public record AdvicePrice(List<String> purchases, List<String> interruptions, List<Note> notes, List<Price> drawbacks,
        Optional<String> remainingHarm) {}
