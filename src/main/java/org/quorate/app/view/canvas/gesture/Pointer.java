package org.quorate.app.view.canvas.gesture;

/// Where the pointer is on the canvas' screen, in pixels, and what is held with it.
///
/// @param control Ctrl, or Cmd on macOS
/// @param millis  when, on any clock
public record Pointer(double x, double y, boolean shift, boolean control, boolean alt, long millis) {
}
