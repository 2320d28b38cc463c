/// Lists the exporters of all formats.
@NullMarked
package org.quorate.export.formats;

import org.jspecify.annotations.NullMarked;
