package org.quorate.cli.output;

import org.quorate.finding.Severity;

/// A message from a real tool that checked a design's export.
///
/// @param tool the name of the tool's command
public record ToolVerdict(String tool, Severity severity, String message) {
}
