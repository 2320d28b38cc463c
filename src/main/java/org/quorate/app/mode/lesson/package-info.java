/// A lesson in the window: its panel beside the canvas, questions that are answered on the canvas, and goals.
@NullMarked
package org.quorate.app.mode.lesson;

import org.jspecify.annotations.NullMarked;
