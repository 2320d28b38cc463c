package org.quorate.advice.cure;

/// A cure that an expert would propose as a whole, such as a second feed with its PDUs and power supplies. Each candidate is complete. The
/// advisor tries it before it combines several purchases of its own.
public interface StandardDesign extends Cure {}
