/// What was tried and saved with the design, run as tests.
@NullMarked
package org.quorate.app.mode.whatif.scenarios;

import org.jspecify.annotations.NullMarked;
