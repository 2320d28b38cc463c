/// IP addresses and subnets. Names are never looked up.
@NullMarked
package org.quorate.address;

import org.jspecify.annotations.NullMarked;
