/// The window around the canvas and the panels: regions, tabs, toolbar, status bar. It knows panels and views by the
/// interfaces [Panel] and [DesignView] only.
@NullMarked
package org.quorate.app.shell;

import org.jspecify.annotations.NullMarked;
