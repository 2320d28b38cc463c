package org.quorate.analysis.effective;

/// How the running cluster of a topology was seen to stand. No rule judges by it, and only the scheduler can read it.
public interface Observed {
}
