package org.quorate.rules;

import java.util.List;
import java.util.function.Function;

/// Links problems of one rule that have the same cause. Each can be accepted by itself; the others are reported as one finding.
///
/// @param position of the problem among them
/// @param words    describes the problems at some positions; the same instance for all of them
public record SharedCause(int position, Function<List<Integer>, Problem> words) {
}
