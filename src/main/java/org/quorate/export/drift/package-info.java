/// Imports the drift of a cluster into its design. This needs the comparison of `export.change`, which `importing` cannot use.
@NullMarked
package org.quorate.export.drift;

import org.jspecify.annotations.NullMarked;
