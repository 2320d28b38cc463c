package org.quorate.drawing.link;

import org.quorate.drawing.scene.Link;
import org.quorate.layout.cables.CableLine;

/// A cable, trunk, uplink or half of a site link, with the link that shows it.
public record DrawnCable(CableLine line, Link link) {}
