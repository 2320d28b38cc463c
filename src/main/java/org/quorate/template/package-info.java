/// Templates: complete designs of usual shapes, with counts as parameters. The samples describe their defaults.
@NullMarked
package org.quorate.template;

import org.jspecify.annotations.NullMarked;
