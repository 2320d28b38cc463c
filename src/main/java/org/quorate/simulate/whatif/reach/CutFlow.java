package org.quorate.simulate.whatif.reach;

import org.quorate.analysis.paths.Route;

/// A flow that has no path left.
///
/// @param user   the resource or node that needs it
/// @param reason the chain from the user to the failed part
public record CutFlow(String user, Route route, Route.State state, String reason) {}
