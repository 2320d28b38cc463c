package org.quorate.diff;

import java.util.List;

/// What a choice between two designs depends on: what each survives, and the equipment in which they differ.
///
/// @param goals     those with different verdicts first; empty: neither design has any
/// @param failures  one row for each kind of single failure that either design can have
/// @param equipment empty: both have the same
/// @param findings  the errors and warnings of the rules, without those about goals
public record VariantSummary(List<SummaryRow> goals, List<SummaryRow> failures, List<SummaryRow> equipment, SummaryRow findings) {
}
