package org.quorate.simulate.sweep;

import java.util.List;

/// One part of a cluster's configuration or state, with the names of nodes and resources taken out.
///
/// @param form  the text, with a placeholder for each name
/// @param names in the order of their placeholders
record Statement(String form, List<String> names) {}
