/// The list of what each machine needs before and after the deployment.
@NullMarked
package org.quorate.analysis.preparation;

import org.jspecify.annotations.NullMarked;
