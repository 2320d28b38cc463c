/// The stage that finds what can reach what, and the resources that run without serving.
@NullMarked
package org.quorate.simulate.whatif.reach;

import org.jspecify.annotations.NullMarked;
