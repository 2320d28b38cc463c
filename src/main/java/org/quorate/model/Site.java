package org.quorate.model;

import java.util.Optional;

/// A data centre or another place with a fate of its own.
///
/// @param gateway whether clients and routed traffic reach it without its cables to other sites; empty: not known
public record Site(ElementId id, String name, Optional<Boolean> gateway) implements PhysicalElement {
}
