/// The dependency graph of the Services view, and its layout: boxes, edges, folds, columns and lanes.
@NullMarked
package org.quorate.layout.services;

import org.jspecify.annotations.NullMarked;
