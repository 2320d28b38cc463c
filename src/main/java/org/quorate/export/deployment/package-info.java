/// The steps from freshly installed machines to a running cluster, and the files that they use.
@NullMarked
package org.quorate.export.deployment;

import org.jspecify.annotations.NullMarked;
