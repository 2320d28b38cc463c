/// The plan form: creates a whole cluster from a few answers.
@NullMarked
package org.quorate.compose.plan;

import org.jspecify.annotations.NullMarked;
