package org.quorate.compose.services;

import java.util.Optional;
import org.quorate.model.edit.Edit;

/// A warning below a control of the resource inspector.
///
/// @param text whole sentences
/// @param fix  its label is the text of a button
public record Advice(String text, Optional<Edit> fix) {}
